/** What a learner's work holds about a step's mystery, and whether it earns the mark. */
import { mysteries, type MysteryId } from '../../../content/mysteries/index.ts';
import { type Diagnosis, drawCase, isRightDiagnosis } from '../../../content/mysteries/mystery.ts';

export interface CaseWork {
  /** Picks the learner's case. Absent until they first open the step. */
  seed?: number;
  /** Their first answer. */
  first?: Diagnosis;
  /** One of their answers had the right cause, so the case stays revealed. It earns nothing. */
  isFound?: boolean;
}

/** Where a learner is in a step's mystery, apart from their answers. */
export interface Casebook {
  /** The seed of the case on screen, if that is not their graded one. */
  practiceSeed?: number;
  /** By the seed of a case, the numbers of agents that they have tried. */
  sizes?: Readonly<Record<number, readonly number[] | undefined>>;
}

export const drawSeed = (): number => crypto.getRandomValues(new Uint32Array(1))[0];

/** The causes are given by their ids, and are absent without an answer. */
export interface CaseMark {
  cause?: string;
  named?: string;
  /** The first answer has the right cause and the right agents. */
  isCorrect: boolean;
}

export function markCase(id: MysteryId, { seed, first }: CaseWork = {}): CaseMark {
  if (seed === undefined || !first) return { isCorrect: false };
  const drawn = drawCase(mysteries[id], seed);
  return { cause: drawn.cause.id, named: first.cause, isCorrect: isRightDiagnosis(drawn, first) };
}
