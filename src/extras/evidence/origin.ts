import type { Case } from './types.ts';

/**
 * Where a reference value comes from. Origins are counted separately, because our own simulation is only a
 * cross-check and not an independent result.
 */
export const origins = [
  'printed',
  'closed form',
  'recorded',
  'own simulation',
  'order only',
  'fitted',
] as const;
export type Origin = (typeof origins)[number];

/** A value that the model was fitted to does not test it, whatever its source. */
export function originOf({ kind, how }: Pick<Case, 'kind' | 'how'>): Origin {
  if (kind === 'fitted') return 'fitted';
  if (how === 'order' || kind === 'order') return 'order only';
  if (kind === 'recorded') return 'recorded';
  if (kind === 'sim') return 'own simulation';
  // Theorems, bounds and invariants count as closed forms.
  return kind.startsWith('published') ? 'printed' : 'closed form';
}
