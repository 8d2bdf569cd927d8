/** The wording of a workflow's measured rates, for the command line and the page. */
import { formatScore } from './describe.ts';
import type { MeasuredRate, MeasuredRates } from './rates.ts';

export const NO_RETRIES =
  'These attempts are no retries, so they give no rates for a workflow. In a log of retries, some tasks pass at once, at least three have further attempts, and those follow a wrong attempt, or a rejection in a column “verdict”.';

const formatFraction = (share: number): string => formatScore(100 * share);
const formatFactor = (factor: number): string => `${factor.toFixed(2)}×`;

/** Whether a log says more about a workflow than any evaluation does. */
export const hasReviews = (rates: MeasuredRates | null): boolean =>
  Boolean(rates?.mended ?? rates?.catches ?? rates?.falseRejections);

/** A header, and a row for each rate that was measured. */
export function tabulateRates({
  accuracy,
  retrySuccess,
  catches,
  falseRejections,
}: MeasuredRates): string[][] {
  const row = (
    label: string,
    rate: MeasuredRate | null,
    what: string,
    format = formatFraction,
  ): string[][] =>
    rate
      ? [
          [
            label,
            format(rate.value),
            `${format(rate.low)} to ${format(rate.high)}`,
            `${rate.count} of ${rate.total} ${what}`,
          ],
        ]
      : [];
  return [
    ['Rate', 'Measured', '95% interval', 'From'],
    ...row('Accuracy', accuracy, 'first attempts right'),
    ...row('Retry success', retrySuccess, 'wrong ones mended by a retry', formatFactor),
    ...row('Catches', catches, 'wrong ones rejected'),
    ...row('False rejections', falseRejections, 'right ones rejected'),
  ];
}

export const tabulateRetries = ({ curve }: MeasuredRates): string[][] => [
  ['Retries', 'Success, recorded', 'Success, predicted'],
  ...curve.map(({ retries, recorded, predicted }) => [
    String(retries),
    formatScore(recorded),
    formatScore(predicted),
  ]),
];

/** What retries achieve, and how well the rule follows them. Empty without a retry success. */
export function describeRetries({ mended, curve }: MeasuredRates): string {
  const last = curve.at(-1);
  if (!mended || !last) return '';
  const first = `A first retry mends ${formatFraction(mended.value)} of the wrong ones.`;
  if (last.retries === 1) return first;
  return `${first} After ${last.retries} retries, ${formatScore(last.recorded)} are right, where a workflow with these rates gets ${formatScore(last.predicted)}.`;
}

/** Why each missing rate is missing. */
export function describeMissingRates(rates: MeasuredRates): string[] {
  const { accuracy, mended, retrySuccess, catches, falseRejections } = rates;
  const lacks: string[] = [];
  if (!mended)
    lacks.push('Retry success needs wrong first attempts that were retried, each retry in a row of its own.');
  else if (!retrySuccess)
    lacks.push('Retry success is a multiple of the accuracy, so it needs a right first attempt.');
  if (!catches && !falseRejections)
    lacks.push('A reviewer’s rates need a column “verdict” that says approved or rejected.');
  else if (!catches || !falseRejections)
    lacks.push(
      `${catches ? 'False rejections' : 'Catches'} need a verdict on a ${catches ? 'right' : 'wrong'} first attempt.`,
    );
  else if (catches.count === catches.total && falseRejections.count === 0 && accuracy.total > 1)
    lacks.push(
      'Every verdict agrees with its mark. If the marks came from the reviewer, its errors are missing: mark approved work by tests or people too.',
    );
  return lacks;
}
