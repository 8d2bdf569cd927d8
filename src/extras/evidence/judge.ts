import type { Case, Figure, Outcome, Tolerance } from './types.ts';

export type Judgement = 'pass' | 'fail' | 'unsupported';

/** Whether an outcome agrees with the reference, within the case's tolerance. */
export function judge(testCase: Case, outcome: Outcome | null): Judgement {
  if (outcome === null) return 'unsupported';
  return isWithinTolerance(testCase.expected, outcome.value, testCase.tol, outcome) ? 'pass' : 'fail';
}

/**
 * z standard errors of the difference between our mean of `reps` replicates, each with deviation `sd`, and a reference
 * with standard error `se_ref`, plus an allowance for bias.
 */
const statisticalMargin = (
  { sd, se_ref, z, bias }: Extract<Tolerance, { type: 'stat' }>,
  reps: number,
): number => z * Math.sqrt((sd * sd) / reps + se_ref * se_ref) + bias;

function isWithinTolerance(expected: Figure, value: Figure, tol: Tolerance, outcome: Outcome): boolean {
  // For a ranking, only the order matters.
  if (tol.type === 'order' && outcome.inOrder !== undefined) return outcome.inOrder;
  if (Array.isArray(expected)) {
    if (!Array.isArray(value) || value.length !== expected.length) return false;
    return expected.every((one, i) => isWithinTolerance(one, value[i], tol, outcome));
  }
  if (tol.type === 'exact' || tol.type === 'order') return value === expected;
  if (typeof value !== 'number' || typeof expected !== 'number' || !Number.isFinite(value)) return false;
  switch (tol.type) {
    case 'stat':
      return (
        outcome.reps >= tol.min_reps && Math.abs(value - expected) <= statisticalMargin(tol, outcome.reps)
      );
    case 'abs':
      return Math.abs(value - expected) <= tol.value;
    case 'rel':
      return Math.abs(value - expected) <= tol.value * Math.abs(expected);
    case 'band':
      return value >= tol.lo && value <= tol.hi;
    case 'le':
      return value <= (tol.value ?? expected);
    case 'ge':
      return value >= (tol.value ?? expected);
  }
}

/** What `judge` asks of an outcome. */
export interface Criterion {
  compares: 'value' | 'sign' | 'order' | 'part';
  text: string;
}

const round = (value: number, digits: number): number => Number(value.toPrecision(digits));

function describeTolerance(tol: Tolerance, reps: number): string {
  switch (tol.type) {
    case 'stat':
      return `Within ${round(statisticalMargin(tol, reps), 2)}`;
    case 'abs':
      return `Within ${round(tol.value, 3)}`;
    case 'rel':
      return `Within ${round(100 * tol.value, 3)}%`;
    case 'band':
      return `From ${round(tol.lo, 4)} to ${round(tol.hi, 4)}`;
    case 'le':
    case 'ge':
      return `At ${tol.type === 'le' ? 'most' : 'least'} ${tol.value === undefined ? 'the reference' : round(tol.value, 4)}`;
    case 'exact':
    case 'order':
      return 'Equal to the reference';
  }
}

export function criterionOf({ tol, expected }: Case, outcome: Outcome): Criterion {
  if (outcome.criteria) return { compares: 'part', text: 'As stated for each value' };
  // A yes or no states an order itself, and is compared as it stands.
  if (tol.type !== 'order' || outcome.inOrder === undefined || typeof expected === 'boolean')
    return { compares: 'value', text: describeTolerance(tol, outcome.reps) };
  return typeof expected === 'number'
    ? { compares: 'sign', text: 'Sign only; the size is not compared' }
    : { compares: 'order', text: 'Order only; sizes are not compared' };
}

/** The number of replicates that makes a case's interval narrower than its tolerance, times `scale`. */
export function repsFor({ tol }: Case, scale = 1): number {
  return Math.ceil((tol.type === 'stat' ? tol.min_reps : 400) * scale);
}
