/** The header of a compared run: its design's result in large type, and one live value under it. */
import { inSentence } from '../../../analysis/studies/sweep/format.ts';
import type { MetricInfo } from '../../../engine/contract/frame.ts';
import { hasAssumedKinds } from '../../../document/customWorkflow.ts';
import { mainFigureOf } from '../../../document/presentation.ts';
import { capitalize, isPlural } from '../../../document/format.ts';
import { missingMoment } from '../../../findings/moment.ts';
import type { Snapshot } from '../../../findings/runs/snapshot.ts';
import type { Scores } from '../../../findings/scores.ts';
import type { ShownScores } from '../headline/store/shownScores.ts';
import type { SharedMeasure } from '../../views/export/draw/header.ts';
import { describePaneFigure, nameMetric, type PaneFigure } from './paneFigure.ts';

/** A name as it follows its figure: "25 s until all know", "6% of requests missed", "90% of runs recover". */
function nameAfterFigure(label: string, unit: string): string {
  const name = inSentence(label).replace(/^(mean |average |time (?=until |to |per |in |without ))/, '');
  if (unit === 'B') return name.replace(/^bytes /, '');
  return unit === '%' && isPlural(name.split(' ')[0]) ? `of ${name.replace(' that ', ' ')}` : name;
}

/** A share keeps the short name that its live figure has. */
const labelScore = ({ label, unit, metric }: Scores, { document }: Snapshot, main: MetricInfo): string =>
  unit === '%' && metric === main.id ? nameMetric(document, main) : label;

/** The main figure of a race only counts up to its end, like a clock. A chart of its progress says more. */
function chooseLiveMetric({ document }: Snapshot, [main, ...others]: readonly MetricInfo[]): MetricInfo {
  const countsUp = ({ id, unit, cumulative }: MetricInfo): boolean =>
    Boolean(cumulative) || (id === mainFigureOf(document) && unit !== '%');
  return (countsUp(main) && others.find((metric) => !countsUp(metric))) || main;
}

/** "59% of agents reached now", if the main figure only counts up. */
export function describeProgress(
  snapshot: Snapshot,
  run: number,
  metrics: readonly MetricInfo[],
): string | undefined {
  const isOwn = chooseLiveMetric(snapshot, metrics) === metrics[0];
  return isOwn ? undefined : describeHeader(snapshot, run, metrics, { isStale: false }).live;
}

/** `metrics` are the main one, and then those of the charts. Without `shown`, the large figure is live. */
export function describeHeader(
  snapshot: Snapshot,
  run: number,
  metrics: readonly MetricInfo[],
  shown?: ShownScores,
): PaneFigure {
  const [main] = metrics;
  if (!shown) return describePaneFigure(snapshot, run, main);
  const { scores, isStale } = shown;
  const score = scores?.runs.at(run);
  const name = scores ? nameAfterFigure(labelScore(scores, snapshot, main), scores.unit) : '';
  const liveMetric = chooseLiveMetric(snapshot, metrics);
  const { value, absence, method, period } = describePaneFigure(snapshot, run, liveMetric);
  const liveName = nameAfterFigure(nameMetric(snapshot.document, liveMetric), liveMetric.unit);
  const isSameMeasure = liveName === name || (liveMetric.id === scores?.metric && liveMetric.unit !== '');
  const isPeak = metrics.some(({ peakMetric }) => peakMetric === liveMetric.id);
  const when = isPeak ? 'so far' : period || 'in this run';
  const live = absence ?? [value, !isSameMeasure && liveName, when].filter(Boolean).join(' ');
  const common = { live, liveMethod: method, liveMetric: liveMetric.id, isStale, hasBefore: false };
  if (!scores || !score)
    return { ...common, value: '–', measure: 'measuring…', title: 'Measuring…', method: '' };
  const { scenario } = snapshot.document.pinned[run - 1] ?? snapshot.document;
  // "276 steps per agent" needs its unit only once.
  const isUnitRepeated = scores.unit !== '' && name.startsWith(`${scores.unit} `) && !score.lack;
  const moment = missingMoment(name, scores.moment);
  const basis = moment ? `, mean ${moment}` : ', on average';
  const assumed = hasAssumedKinds(scenario) ? ' (assumed)' : '';
  // A figure with words of its own shares no heading with the others.
  const own = score.lack ?? (score.leftOut && `${name}${assumed}, but ${score.leftOut}`);
  return {
    ...common,
    title: own ? undefined : `${capitalize(labelScore(scores, snapshot, main))}${assumed}`,
    basis: own ? undefined : basis,
    value: isUnitRepeated ? score.figure.replace(` ${scores.unit}`, '') : score.figure,
    measure: own ?? `${name}${assumed}${basis}`,
    method: `${scores.label}, mean of ${scores.seeds} finished runs with these settings`,
    mark: isStale ? undefined : score.mark,
  };
}

/** The measure of all runs that have a figure, unless their words differ, as they do after a crash. */
export function findSharedMeasure(headers: readonly (PaneFigure | undefined)[]): SharedMeasure | undefined {
  const [first, ...others] = headers.filter((header) => header?.title !== undefined);
  if (first?.title === undefined || others.some((header) => header?.measure !== first.measure))
    return undefined;
  return { title: first.title, basis: first.basis ?? '', said: first.measure };
}

/** The header of a ticked run whose row has no figure. It has no live value, which would pass for a result. */
export function describeLack(lack: string): PaneFigure {
  return {
    value: '–',
    measure: lack,
    absence: lack,
    method: '',
    isStale: false,
    hasBefore: false,
    isLack: true,
  };
}
