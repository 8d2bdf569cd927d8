import { errorText, type JsonObject } from '../../engine/contract/values.ts';
import { translators } from './cases/index.ts';
import { type Criterion, criterionOf, type Judgement, judge, repsFor } from './judge.ts';
import { type Origin, originOf } from './origin.ts';
import { findUnsupported } from './cases/support/check.ts';
import type { Case, Figure, Outcome } from './types.ts';

/** One row of the Evidence page. */
export interface Row {
  id: string;
  family: string;
  how: Case['how'];
  from: Origin;
  source: string;
  metric: string;
  parameters: JsonObject;
  expected: Figure;
  ours: Outcome | null;
  verdict: Judgement;
  criterion?: Criterion;
  note: string;
  error?: string;
}

/** Runs a case with the first translator that supports it. If that throws, the case fails with the error's text. */
export function runCase(testCase: Case, scale = 1, seed = 1): Row {
  const unsupported = findUnsupported(testCase);
  if (unsupported !== null) return { ...rowOf(testCase, null), note: unsupported };
  let ours: Outcome | null = null;
  let error: string | undefined;
  try {
    for (const translate of translators) {
      ours = translate(testCase, { reps: repsFor(testCase, scale), seed });
      if (ours !== null) break;
    }
  } catch (thrown) {
    error = errorText(thrown);
  }
  return rowOf(testCase, ours, error);
}

/** A row for a new or stored outcome. Its text and verdict always come from the current case. */
export function rowOf(testCase: Case, ours: Outcome | null, error?: string): Row {
  const row: Row = {
    id: testCase.id,
    family: testCase.family,
    how: testCase.how,
    from: originOf(testCase),
    source: testCase.source,
    metric: testCase.metric,
    parameters: testCase.scenario,
    expected: testCase.expected,
    ours,
    verdict: error === undefined ? judge(testCase, ours) : 'fail',
    ...(ours && { criterion: criterionOf(testCase, ours) }),
    note: testCase.note ?? '',
  };
  if (error !== undefined) row.error = error;
  return row;
}
