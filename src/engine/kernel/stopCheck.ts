/**
 * How often a stop condition must be tested among simultaneous messages:
 * - `message`: after each one, because it may depend on anything;
 * - `verdict`: only where the verdict may have changed, with the same result;
 * - `chunk`: after each chunk, because stopping a few messages later does no harm.
 */
export type StopCheck = 'message' | 'verdict' | 'chunk';
