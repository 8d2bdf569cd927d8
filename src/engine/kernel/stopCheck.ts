/**
 * How often a stop condition must be tested:
 * - `message`: after each message or other event, because it may depend on anything;
 * - `verdict`: only where the verdict may have changed, with the same result;
 * - `chunk`: every few events and when none remains, because stopping a little later does no harm.
 */
export type StopCheck = 'message' | 'verdict' | 'chunk';
