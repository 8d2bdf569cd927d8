/** The header of a compared run: its design's result in large type, and further means of the same runs. */
import type { MetricInfo } from '../../../engine/contract/frame.ts';
import { hasAssumedKinds } from '../../../document/customWorkflow.ts';
import { capitalize } from '../../../document/format.ts';
import { missingMoment } from '../../../findings/moment.ts';
import type { Snapshot } from '../../../findings/runs/snapshot.ts';
import type { Scores } from '../../../findings/scores.ts';
import type { ShownScores } from '../headline/store/shownScores.ts';
import type { SharedMeasure } from '../../views/export/draw/header.ts';
import { chooseLiveMetric } from './liveFigure.ts';
import {
  describeBeside,
  describePaneFigure,
  nameAfterFigure,
  nameMetric,
  type PaneFigure,
} from './paneFigure.ts';

/** A share keeps the short name that its live figure has. */
const labelScore = ({ label, unit, metric }: Scores, { document }: Snapshot, main: MetricInfo): string =>
  unit === '%' && metric === main.id ? nameMetric(document, main) : label;

/**
 * `metrics` are the main one, and then those of the charts. A header has one source: the means that are `shown`, or else
 * the run on screen. It leaves out any of the `further` metrics that its source lacks.
 */
export function describeHeader(
  snapshot: Snapshot,
  run: number,
  metrics: readonly MetricInfo[],
  shown?: ShownScores,
  further: readonly MetricInfo[] = [],
): PaneFigure {
  const [main] = metrics;
  if (!shown) return describePaneFigure(snapshot, run, main, further);
  const { scores, isStale } = shown;
  const score = scores?.runs.at(run);
  const name = scores ? nameAfterFigure(labelScore(scores, snapshot, main), scores.unit) : '';
  // The progress of a race is on the picture, and its mean at the end says nothing.
  const others = further.filter(({ id }) => id !== chooseLiveMetric(snapshot, metrics).id);
  const beside = describeBeside(snapshot.document, others, (id) => (score ? score.means?.[id] : NaN));
  const common = { beside, isResult: true, isStale, hasBefore: false };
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

/** The header of a ticked run whose row has no figure. */
export function describeLack(lack: string): PaneFigure {
  return {
    value: '–',
    measure: lack,
    absence: lack,
    method: '',
    isStale: false,
    hasBefore: false,
  };
}
