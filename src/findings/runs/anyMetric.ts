/** The sentence for runs that have neither a curve nor words of their own. */
import type { Reading } from '../../content/examples/answer.ts';
import type { MetricInfo } from '../../engine/contract/frame.ts';
import type { Role } from '../../document/lineup.ts';
import { capitalize, formatReading } from '../../document/format.ts';
import { judgePoint } from '../judge.ts';
import { isMeasurePlural, lookAlike, nameMeasure } from '../phrases.ts';

type Metric = Pick<MetricInfo, 'id' | 'label' | 'unit' | 'better'>;

interface Basis {
  /** Names the playhead, if the runs are read there. */
  moment?: string;
  /** There are enough finished seeds to say who leads. */
  isJudged: boolean;
  roles: readonly Role[];
  /** The current run has no name of its own. */
  isUnnamed?: boolean;
  /** The number of running agents in each run, or NaN. */
  sizes: readonly number[];
}

type PlacedRun = Reading & { role?: Role };

function placeRun({ label, role }: PlacedRun): string {
  if (role === 'present') return 'here';
  return role === 'kept' ? 'in the earlier setup' : `for “${label}”`;
}

/** "the coverage is 80% here, against 60% in the earlier setup". */
function wordFigures(
  { id, label, unit, better }: Metric,
  runs: readonly PlacedRun[],
  isJudged: boolean,
): string {
  const measured = { label, format: (value: number): string => formatReading(value, unit) };
  const name = nameMeasure(measured);
  const subject = `${name} ${isMeasurePlural(measured) ? 'come to' : 'is'}`;
  const [first, second] = runs;
  const short = runs.find((run) => run.shortage(id));
  if (short) return `too little has completed${second ? ` ${placeRun(short)}` : ''} to measure ${name}`;
  if (runs.length === 1) return `${subject} ${first.text(id)}`;
  if (runs.every((run) => run.text(id) === first.text(id)))
    return `${subject} ${first.text(id)} in ${runs.length === 2 ? 'both' : 'all'} runs`;
  const quote = (run: PlacedRun): string => `${run.text(id)} ${placeRun(run)}`;
  if (runs.length === 2) return `${subject} ${quote(first)}, against ${quote(second)}`;
  const ranked = runs.toSorted((a, b) => a.value(id) - b.value(id));
  if (!better || !isJudged)
    return `${subject} ${quote(ranked[0])}, and up to ${quote(ranked[ranked.length - 1])}`;
  const results = runs.map((run) => ({ outcomes: run.bySeed(id), leftOut: run.leftOut(id) }));
  const verdict = judgePoint(results, { better, isPercent: unit === '%' });
  return verdict?.kind === 'winner'
    ? `judged by ${name}, “${runs[verdict.line].label}” does best`
    : `judged by ${name}, no run is clearly best`;
}

/** The size of a group can explain a gap by itself, and the names Current and Kept do not give it. */
function wordSizes(now: number, kept: number): string {
  if (Number.isNaN(now + kept) || lookAlike(now, kept)) return '';
  return ` They have ${formatReading(Math.round(now))} and ${formatReading(Math.round(kept))} running agents.`;
}

export function stateMetric(
  metric: Metric,
  runs: readonly Reading[],
  { moment, isJudged, sizes, roles, isUnnamed }: Basis,
): string {
  // The panes show the present run beside the kept one.
  const [present, kept] = [roles.indexOf('present'), roles.lastIndexOf('kept')];
  const pair = [present, kept].map((run) => ({ ...runs[run], role: roles[run] }));
  const all: readonly PlacedRun[] = isUnnamed ? [{ ...runs[0], role: 'present' }, ...runs.slice(1)] : runs;
  const figures = wordFigures(metric, kept > 0 ? pair : all, isJudged);
  const result = moment ? `At ${moment}, ${figures}.` : `${capitalize(figures)}.`;
  return kept > 0 ? result + wordSizes(sizes[present], sizes[kept]) : result;
}
