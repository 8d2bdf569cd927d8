/** Measures a workflow's rates from a log in which work was retried after it had failed or been rejected. */
import { count, max, range } from 'd3';
import { mendChance, spoilChance } from '../../engine/contract/retryRule.ts';
import type { Attempt } from '../../input/attempts/read.ts';
import { wilson } from '../statistics/interval.ts';

/** The curve ends here, however long a few tasks were retried. */
const MAX_RETRIES = 20;

/** An estimate with its 95% interval. It rests on `count` of `total` attempts. */
export interface MeasuredRate {
  value: number;
  low: number;
  high: number;
  count: number;
  total: number;
}

/** Fractions. Null where the log cannot tell. */
export interface MeasuredRates {
  /** Of first attempts, as are the reviewer's two rates. */
  accuracy: MeasuredRate;
  /** The share of retried wrong first attempts that the second mends. */
  mended: MeasuredRate | null;
  /** That share, divided by the accuracy. */
  retrySuccess: MeasuredRate | null;
  catches: MeasuredRate | null;
  falseRejections: MeasuredRate | null;
  /** The share of tasks that are right after at most so many retries, in percent. Empty without a retry success. */
  curve: { retries: number; recorded: number; predicted: number }[];
}

/** The attempts at one task, in order. */
type History = readonly Attempt[];

function measure(
  histories: readonly History[],
  holds: (history: History) => boolean | undefined,
): MeasuredRate | null {
  const total = count(histories, (history) => Number(holds(history)));
  if (total === 0) return null;
  const hits = histories.filter(holds).length;
  return { value: hits / total, ...wilson(hits / total, total), count: hits, total };
}

/** The interval combines the relative errors of both shares in quadrature. */
function divide(share: MeasuredRate, by: MeasuredRate): MeasuredRate {
  if (share.value === 0) return { ...share, high: share.high / by.low };
  const value = share.value / by.value;
  const factor = (a: number, b: number): number => Math.exp(Math.hypot(Math.log(a), Math.log(b)));
  return {
    ...share,
    value,
    low: value / factor(share.low / share.value, by.high / by.value),
    high: value * factor(share.high / share.value, by.low / by.value),
  };
}

/** One worker's success after 0 to `retries` retries, by the rule of workflows. Approved work is not judged again. */
export function predictSuccess(
  rates: Record<'accuracy' | 'retrySuccess' | 'catches' | 'falseRejections', number>,
  retries: number,
): number[] {
  const { accuracy, retrySuccess, catches, falseRejections } = rates;
  // The shares of all tasks that are yet to be judged, and that were right and approved.
  let [right, wrong, approved] = [accuracy, 1 - accuracy, 0];
  const success = [accuracy];
  for (let retry = 1; retry <= retries; retry++) {
    const [doubted, caught] = [right * falseRejections, wrong * catches];
    approved += right - doubted;
    right =
      doubted * (1 - spoilChance(accuracy, retrySuccess, retry)) +
      caught * mendChance(accuracy, retrySuccess, retry);
    wrong = doubted + caught - right;
    success.push(approved + right);
  }
  return success;
}

/** The prediction sends work back as often as the log did after first attempts, so it needs no verdicts. */
function compareWithRule(
  histories: readonly History[],
  accuracy: number,
  retrySuccess: number,
): MeasuredRates['curve'] {
  const [falseRejections, catches] = [true, false].map(
    (correct) =>
      measure(histories, ([first, second]) => (first.correct === correct ? Boolean(second) : undefined))
        ?.value ?? 0,
  );
  const most = Math.min(MAX_RETRIES, max(histories, ({ length }) => length - 1) ?? 0);
  const predicted = predictSuccess({ accuracy, retrySuccess, catches, falseRejections }, most);
  return range(most + 1).map((retries) => ({
    retries,
    recorded:
      (100 * histories.filter((all) => all[Math.min(retries, all.length - 1)].correct).length) /
      histories.length,
    predicted: 100 * predicted[retries],
  }));
}

/** Null without any task. */
export function measureRates(histories: readonly History[]): MeasuredRates | null {
  const accuracy = measure(histories, ([first]) => first.correct);
  if (!accuracy) return null;
  const [right, wrong] = [true, false].map((correct) =>
    histories.filter(([first]) => first.correct === correct),
  );
  const mended = measure(wrong, (history) => history.at(1)?.correct);
  const retrySuccess = mended && accuracy.value > 0 ? divide(mended, accuracy) : null;
  return {
    accuracy,
    mended,
    retrySuccess,
    catches: measure(wrong, ([first]) => first.isRejected),
    falseRejections: measure(right, ([first]) => first.isRejected),
    curve: retrySuccess ? compareWithRule(histories, accuracy.value, retrySuccess.value) : [],
  };
}
