/** The curves of the examples at their defaults, which `npm run curves` computes in advance. */
import type { Sample } from '../../../../analysis/studies/sweep/sweep.ts';
import { cacheKey, hashText } from '../../../../content/documents/longTexts.ts';

/** A result is found by a hash of everything that was asked for, so one for other settings is never used. */
export interface ShippedCurves {
  /** By study. */
  samples: Record<string, readonly Sample[]>;
  /** By the arguments of the trial run that finds the level at which runs are done. */
  targets: Record<string, number | null>;
}

export const shippedKey = (request: unknown): string => hashText(cacheKey(request));
