/** The wording of a report on attempts, for the command line and the page. */
import { countOf } from '../../input/report.ts';
import { formatMoney, formatNumber, formatShare } from '../../engine/contract/format.ts';
import type { CurvePoint } from './curve.ts';
import type { ForecastValue } from './forecast.ts';
import { type ModelReport, TESTED_PILOT } from './report.ts';

/** A further gain is little if it is within the forecast's margin, clamped to this range of percentage points. */
const LITTLE_GAIN = { min: 1, max: 3 };
/** A recorded value is shown if it covers this share of the tasks, since the others may be easier or harder. */
const MIN_COVERAGE = 0.9;

export const FORECAST_LIMITS =
  'The forecast is for fresh attempts at these tasks, with the same prompt and temperature. On other tasks, use the wider interval: there the forecast of a vote was no better than assuming no change. Pass@n needs a perfect checker, and counts lucky guesses. Nothing here applies to orchestration or divided work.';

export const SUSPECT_KEYS_TITLE = 'Every attempt gave the same “wrong” answer, so check the key';

export const formatScore = (percent: number): string => `${percent.toFixed(1)}%`;

export const formatRange = ({ low, high }: ForecastValue['newTasks']): string =>
  `${formatScore(low)} to ${formatScore(high)}`;

/** How one answer is chosen from several attempts: the most frequent, or a correct one if there is any (pass@n). */
export type Selection = 'vote' | 'pass';

/** `checked` is for the user's imperfect checker, with which attempts go on until it accepts one. */
export type Curve = Selection | 'checked';

/**
 * Whether a curve's forecast is shown without a single figure. What a checker finds depends on how many tasks are
 * impossible, which the pilot leaves open. A vote fails on hard and impossible tasks alike.
 */
export const isRangeOnly = (kind: Curve): boolean => kind !== 'vote';

/** "62.0% (58.1–65.7)", or "58.1% to 65.7%". */
const formatForecast = (kind: Curve, forecast: ForecastValue): string =>
  isRangeOnly(kind)
    ? formatRange(forecast)
    : `${formatScore(forecast.value)} (${forecast.low.toFixed(1)}–${forecast.high.toFixed(1)})`;

export const nameSelection = (kind: Selection, attempts: number): string =>
  `${kind === 'vote' ? 'a vote' : 'the best'} of ${attempts}`;

/** The recorded points for 1, 2, 3… attempts, for as long as nearly all tasks have that many. */
export const representativeCurve = ({ curve, tasks }: ModelReport): CurvePoint[] =>
  curve.filter((point) => point.tasks >= MIN_COVERAGE * tasks);

const formatTokens = (tokens: number): string => formatNumber(Math.round(tokens));

/** The cost per task: " for $0.40", in tokens if no cost was recorded, or else nothing. */
export function describeCost({ cost, tokens }: ModelReport, attempts: number): string {
  if (cost) return ` for ${formatMoney(attempts * cost)}`;
  return tokens ? ` for ${formatTokens(attempts * tokens)} tokens` : '';
}

export const hasEnoughTasks = ({ tasks }: ModelReport): boolean => tasks >= TESTED_PILOT.tasks;

const nameCurve = (kind: Curve, attempts: number): string =>
  kind === 'checked' ? `a limit of ${attempts}` : nameSelection(kind, attempts);

/**
 * Says where more attempts stop paying. It compares recorded values if they reach the largest size, and otherwise only
 * forecasts, so that a forecast's error is not mistaken for a gain. `recorded[n - 1]` is the point for n attempts.
 */
function describeOutlook(report: ModelReport, kind: Curve, recorded: readonly CurvePoint[]): string {
  const forecast = report.forecast.flatMap(({ n, [kind]: value }) => (value ? { n, ...value } : []));
  const isRecorded = kind !== 'checked' && recorded.length >= forecast[forecast.length - 1].n;
  const points = forecast.map(({ n, value, low, high }) => ({
    n,
    low,
    high,
    value: isRecorded ? (recorded[n - 1][kind] ?? 0) : value,
    margin: isRecorded ? 0 : value - low,
  }));
  const last = points[points.length - 1];
  const littleGain = Math.min(LITTLE_GAIN.max, Math.max(LITTLE_GAIN.min, last.margin));
  const enough = points.find(({ value }) => value >= last.value - littleGain) ?? last;
  const resultOf = (point: typeof last): string =>
    (isRecorded || !isRangeOnly(kind) ? formatScore(point.value) : formatRange(point)) +
    (kind === 'checked' ? '' : describeCost(report, point.n));
  const outlook = `${nameCurve(kind, last.n)} ${isRecorded ? 'solves' : 'is forecast to solve'} ${resultOf(last)}`;
  // If the gain goes on to the end, the comparison is with the largest smaller size that was recorded.
  const lastRecorded = points.findLast(({ n }) => n <= recorded.length && n < last.n) ?? points[0];
  const keepsGaining = enough === last;
  const before = keepsGaining ? lastRecorded : enough;
  // The recorded value may differ from its own forecast, and would then hide the gain up to `before`.
  const bridges = !isRecorded && lastRecorded.n > 1 && before.n > lastRecorded.n;
  const baseline = (bridges ? [before, lastRecorded] : [before])
    .map((point) => `${resultOf(point)} with ${point.n}`)
    .join(' and ');
  const advice = keepsGaining ? 'More keep helping' : `Going beyond ${enough.n} gains little`;
  return `${advice}: ${outlook}, against ${isRecorded ? '' : 'a forecast of '}${baseline}.`;
}

/** The result in a few sentences: what was recorded, and then how many attempts are worth paying for. */
export function describeGains(report: ModelReport): string {
  const price = describeCost(report, 1);
  const single = `One attempt solves ${formatScore(100 * report.parameters.accuracy)} of tasks${price && `,${price} a task`}.`;
  const last = report.forecast.at(-1);
  if (!last || last.n === 1) return single;
  const recorded = representativeCurve(report).filter(({ n }) => n <= last.n);
  const { n, vote, pass } = recorded[recorded.length - 1];
  const cost = describeCost(report, n);
  // `vote` is null where the answers allow no vote. `pass` is the share of tasks with at least one correct attempt.
  const advice = hasEnoughTasks(report)
    ? describeOutlook(report, vote === null ? 'pass' : 'vote', recorded)
    : `Advice on the number of attempts needs at least ${TESTED_PILOT.tasks} tasks.`;
  if (n === 1) return `${single} ${advice}`;
  const best = `With a perfect checker, the best of ${n} solves ${formatScore(pass)}`;
  if (vote === null) return `${single} ${best}${cost}. ${advice}`;
  return `${single} A vote of ${n} solves ${formatScore(vote)}${cost}. ${advice} ${best}.`;
}

/** The result with the number of attempts that was asked for. Empty if none was. */
export function describeAskedSize(report: ModelReport): string {
  const point = report.forecast.find(({ n }) => n === report.at);
  if (!point) return '';
  const recorded = representativeCurve(report).at(point.n - 1);
  const subjects = { vote: 'a vote', pass: 'a perfect checker', checked: 'your checker' };
  const results = (['vote', 'pass', 'checked'] as const).flatMap((kind) => {
    const known = kind === 'checked' ? undefined : recorded?.[kind];
    const forecast = point[kind];
    if (typeof known === 'number') return `${subjects[kind]} solves ${formatScore(known)}`;
    return forecast ? `${subjects[kind]} is forecast to solve ${formatForecast(kind, forecast)}` : [];
  });
  return `With ${countOf(point.n, 'attempts')}${describeCost(report, point.n)}, ${results.join('; ')}.`;
}

/** How many attempts to allow the checker that the options describe. Empty without one, or with too few tasks. */
export function describeChecker(report: ModelReport): string {
  const { checker, forecast } = report;
  if (!checker || forecast.length < 2 || !hasEnoughTasks(report)) return '';
  const outlook = describeOutlook(report, 'checked', representativeCurve(report));
  return `Your checker rejects ${formatShare(checker.catches, 1)} of wrong attempts and ${formatShare(checker.alarms, 1)} of correct ones, and attempts go on until it accepts one. ${outlook} A checker that repeats its mistakes gains less.`;
}

/** How far the result may be off on other tasks. Empty without a forecast, or with too few tasks. */
export function describeNewTasks(report: ModelReport): string {
  const last = report.forecast.at(-1);
  if (!last || !hasEnoughTasks(report)) return '';
  const { low, high } = (last.vote ?? last.pass).newTasks;
  const subject = nameSelection(last.vote ? 'vote' : 'pass', last.n);
  return `This holds for these tasks only. On new ones, ${subject} may solve ${Math.round(low)}% to ${Math.round(high)}%.`;
}

/** The size of the pilot and the model's numbers, as pairs of label and value. */
export function listFigures({ tasks, attempts, parameters, tokens, cost }: ModelReport): [string, string][] {
  const { accuracy, correlation, sameError, noAnswer } = parameters;
  const share = (value: number | null): string | null => (value === null ? null : formatScore(100 * value));
  const figures = {
    Recorded: `${countOf(attempts, 'attempts')} at ${countOf(tasks, 'tasks')}`,
    Accuracy: share(accuracy),
    'Variation between tasks':
      correlation === null ? null : `${share(correlation)} (0% if all are equally hard)`,
    'Identical wrong answers': share(sameError),
    'Missing answers': noAnswer ? `${share(noAnswer)} of the wrong attempts` : null,
    'Tokens per attempt': tokens === null ? null : formatTokens(tokens),
    'Cost per attempt': cost === null ? null : formatMoney(cost),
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
  const header = kinds.flatMap((kind) => [
    `${names[kind]}, recorded`,
    `${names[kind]}, forecast (90%)`,
    `${names[kind]}, new tasks`,
  ]);
  const rows = report.forecast.map((point) => [
    String(point.n),
    ...(report.cost ? [formatMoney(point.n * report.cost)] : []),
    ...kinds.flatMap((kind) => {
      const recorded = curve.at(point.n - 1)?.[kind] ?? null;
      const forecast = point[kind];
      return [
        recorded === null ? '–' : formatScore(recorded),
        forecast ? formatForecast(kind, forecast) : '–',
        forecast ? formatRange(forecast.newTasks) : '–',
      ];
    }),
    ...(point.checked ? [formatForecast('checked', point.checked)] : []),
  ]);
  const checked = report.checker ? ['Your checker, forecast (90%)'] : [];
  return [['Attempts', ...(report.cost ? ['Cost per task'] : []), ...header, ...checked], ...rows];
}
