/** The wording of a report on attempts, for the command line and the page. */
import { countOf } from '../../input/report.ts';
import type { CurvePoint } from './curve.ts';
import type { ForecastValue } from './forecast.ts';
import type { ModelReport } from './report.ts';

/** More attempts are not worth having once they add fewer points than this. */
const NEGLIGIBLE_GAIN = 1;
/** A recorded value is shown if it covers this share of the tasks, since the others may be easier or harder. */
const MIN_COVERAGE = 0.9;

export const FORECAST_LIMITS =
  'The forecast is for fresh attempts at these tasks, with the same prompt and temperature. On other tasks, use the wider interval: there the forecast of a vote was no better than assuming no change. Pass@n needs a perfect checker, and counts lucky guesses. Nothing here applies to orchestration or divided work.';

export const SUSPECT_KEYS_TITLE = 'Every attempt gave the same “wrong” answer, so check the key';

const formatScore = (percent: number): string => `${percent.toFixed(1)}%`;

export const representativeCurve = ({ curve, tasks }: ModelReport): CurvePoint[] =>
  curve.filter((point) => point.tasks >= MIN_COVERAGE * tasks);

const formatDollars = (dollars: number): string =>
  `$${dollars.toLocaleString('en-US', dollars < 0.1 ? { maximumSignificantDigits: 2 } : { minimumFractionDigits: 2, maximumFractionDigits: 2 })}`;

const formatTokens = (tokens: number): string => Math.round(tokens).toLocaleString('en-US');

/** The cost per task: " for $0.40", in tokens if no cost was recorded, or else nothing. */
function describeCost({ cost, tokens }: ModelReport, attempts: number): string {
  if (cost) return ` for ${formatDollars(attempts * cost)}`;
  return tokens ? ` for ${formatTokens(attempts * tokens)} tokens` : '';
}

/** The result in a few sentences: from the records where they reach as far as the forecast. */
export function describeGains(report: ModelReport): string {
  const price = describeCost(report, 1);
  const single = `One attempt solves ${formatScore(100 * report.parameters.accuracy)} of tasks${price && `,${price} a task`}.`;
  const last = report.forecast.at(-1);
  if (!last || last.n === 1) return single;
  const recorded = representativeCurve(report).filter(({ n }) => n <= last.n);
  const isRecorded = recorded.length === last.n;
  const points = isRecorded
    ? recorded
    : report.forecast.map(({ n, vote, pass }) => ({ n, vote: vote?.value ?? null, pass: pass.value }));
  const describe = (kind: 'vote' | 'pass', subject: string): string[] => {
    const final = points.at(-1)?.[kind] ?? null;
    if (final === null) return [];
    const enough = points.find((point) => (point[kind] ?? 0) >= final - NEGLIGIBLE_GAIN)?.n ?? last.n;
    const saving =
      enough === 1
        ? 'one attempt does about as well'
        : `${enough} attempts come within a point of that${describeCost(report, enough)}`;
    const result = `${subject} ${isRecorded ? 'solves' : 'is forecast to solve'} ${formatScore(final)}${describeCost(report, last.n)}`;
    return [2 * enough <= last.n ? `${result}; ${saving}.` : `${result}.`];
  };
  return [
    single,
    ...describe('vote', `A vote of ${last.n}`),
    ...describe('pass', `The best of ${last.n}, with a perfect checker,`),
  ].join(' ');
}

/** How far the result may be off on other tasks. Empty without a forecast. */
export function describeNewTasks({ forecast }: ModelReport): string {
  const last = forecast.at(-1);
  if (!last) return '';
  const { low, high } = (last.vote ?? last.pass).newTasks;
  const subject = last.vote ? 'a vote' : 'the best';
  return `This holds for these tasks only. On new ones, ${subject} of ${last.n} may solve ${Math.round(low)}% to ${Math.round(high)}%.`;
}

/** The size of the pilot and the model's numbers, as pairs of label and value. */
export function listFigures({ tasks, attempts, parameters, tokens, cost }: ModelReport): [string, string][] {
  const { accuracy, correlation, sameError, noAnswer } = parameters;
  const share = (value: number | null): string | null => (value === null ? null : formatScore(100 * value));
  const figures = {
    Recorded: `${countOf(attempts, 'attempts')} at ${countOf(tasks, 'tasks')}`,
    Accuracy: share(accuracy),
    'Variation between tasks': share(correlation),
    'Identical wrong answers': share(sameError),
    'Missing answers': noAnswer ? share(noAnswer) : null,
    'Tokens per attempt': tokens === null ? null : formatTokens(tokens),
    'Cost per attempt': cost === null ? null : `$${Number(cost.toPrecision(3))}`,
  };
  return Object.entries(figures).flatMap(([label, value]): [string, string][] =>
    value ? [[label, value]] : [],
  );
}

/** A header, and a row for each size of the forecast. */
export function tabulateGains(report: ModelReport): string[][] {
  const curve = representativeCurve(report);
  const kinds = curve[0].vote === null ? (['pass'] as const) : (['vote', 'pass'] as const);
  const names = { vote: 'Vote', pass: 'Pass@n' };
  const span = ({ low, high }: ForecastValue['newTasks']): string => `${low.toFixed(1)}–${high.toFixed(1)}`;
  const header = kinds.flatMap((kind) => [
    `${names[kind]}, recorded`,
    `${names[kind]}, forecast (90%)`,
    `${names[kind]}, new tasks`,
  ]);
  const rows = report.forecast.map((point) => [
    String(point.n),
    ...kinds.flatMap((kind) => {
      const recorded = curve.at(point.n - 1)?.[kind] ?? null;
      const forecast = point[kind];
      return [
        recorded === null ? '–' : formatScore(recorded),
        forecast ? `${formatScore(forecast.value)} (${span(forecast)})` : '–',
        forecast ? span(forecast.newTasks) : '–',
      ];
    }),
  ]);
  return [['Attempts', ...header], ...rows];
}
