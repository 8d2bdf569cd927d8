import type { JsonObject } from '../../../engine/contract/values.ts';

// What the cases of averaging.ts and linearRounds.ts have in common.

export const LATENCY_SECONDS = 0.1;
/** A network in which every message arrives well within its round. */
export const network = { id: 'constant', meanSeconds: LATENCY_SECONDS };

/** Converts a case's description of the initial values, such as "x_i=i", to the `initial` parameter. */
export function parseInitialValues(text: string): JsonObject {
  if (/one ?hot/.test(text)) return { initial: 'one' };
  if (/random|uniform/.test(text)) return { initial: 'random' };
  if (text.includes('alternat')) return { initial: 'alternate' };
  if (/fiedler/i.test(text)) return { initial: 'slowest' };
  return { initial: 'index' };
}
