/** A run's live figure, in words. The page and exported pictures share it. */
import { inSentence } from '../../../analysis/studies/sweep/format.ts';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import type { Command } from '../../../engine/contract/command.ts';
import { singularOf } from '../../../engine/contract/format.ts';
import type { MetricInfo } from '../../../engine/contract/frame.ts';
import { hasAssumedKinds } from '../../../document/customWorkflow.ts';
import { mainFigureOf, RATE_PREFIX } from '../../../document/presentation.ts';
import { findAction, nameAction } from '../../../document/settle.ts';
import { countedNoun } from '../../../findings/runs/chartMetric.ts';
import type { Figure } from '../../../findings/runs/figure.ts';
import { readFigureSet } from '../../../findings/runs/figureSet.ts';
import type { Snapshot } from '../../../findings/runs/snapshot.ts';
import { defaultWindow } from '../../../findings/runs/trailingWindow.ts';
import { capitalize, formatFigure, formatTime, isPlural } from '../../../document/format.ts';
import { formatQuantity } from '../../common/format.ts';
import { describeSpan } from '../../views/charts/draw/span.ts';
import type { HeaderFigure } from '../../views/drawing/LargeFigure.tsx';
import { markBound, noteLeftOut, readLeftOut } from '../../../analysis/statistics/leftOut.ts';

/** A figure has a trend if it moves one way between these shares of the time, by more than this share of itself. */
const TREND_TIMES = [0.6, 0.8, 1];
const MIN_TREND = 0.05;

export interface PaneFigure extends HeaderFigure {
  /** Whether `measure` ends with the value before the user's action. */
  hasBefore: boolean;
  /** When the value holds, as `measure` says it: "now" or "so far over 8 runs". Empty for a duration, which may be long over. */
  period?: string;
  /** The work that a live value leaves out, as `measure` says it: "79% of requests fail". */
  leftOut?: string;
  /** The measure as a heading, without its basis. Absent if `measure` says why there is no figure. */
  title?: string;
}

export const nameMetric = ({ display }: PlaygroundDocument, { id, short, label }: MetricInfo): string =>
  inSentence(display?.labels?.[id] ?? short ?? label);

/** A name as it follows its figure: "25 s until all know", "6% of requests missed", "90% of runs recover". */
export function nameAfterFigure(label: string, unit: string): string {
  const name = inSentence(label).replace(/^(mean |average |time (?=until |to |per |in |without ))/, '');
  if (unit === 'B') return name.replace(/^bytes /, '');
  return unit === '%' && isPlural(name.split(' ')[0]) ? `of ${name.replace(' that ', ' ')}` : name;
}

/** The small figures of a header. `read` has the runs and the period of the large one, and no value for a metric that lacks them. */
export const describeBeside = (
  { display }: PlaygroundDocument,
  metrics: readonly MetricInfo[],
  read: (id: string) => number | undefined,
): HeaderFigure['beside'] =>
  metrics.flatMap(({ id, label, unit, help, leavesOut }) => {
    const value = read(id);
    const leftOut = readLeftOut(leavesOut, read);
    return value === undefined
      ? []
      : {
          label: display?.labels?.[id] ?? label,
          value: markBound(formatQuantity(value, unit, 2), { leftOut }),
          help,
        };
  });

/** "1 entry lost", "1 committed command". A longer name stays as it is, since its verb may have to agree. */
function nameOne(name: string): string {
  const words = name.split(' ');
  return words.length > 2 ? name : words.map((word) => (isPlural(word) ? singularOf(word) : word)).join(' ');
}

/** The period in the unit of the charts' x-axis. That is time, or a counter such as episodes. */
function describePeriod(snapshot: Snapshot, run: number, { span }: Figure): string | undefined {
  const { time, horizon, document } = snapshot;
  const counter = snapshot.describe(run, document.view.xAxis ?? '');
  const x = counter ? snapshot.read(run, counter.id).value : time;
  // `describeSpan` takes chart lines, so the reading is passed as a line of one point.
  return describeSpan([{ x: [x], times: [time], span }], {
    horizon,
    counts: counter && countedNoun(counter),
  });
}

/** The same in a few words. A share or a total is "so far", and a level is "now". */
function namePeriod(
  { document, time, horizon }: Snapshot,
  { from, span, spansChange }: Figure,
  metric: MetricInfo,
  hasBefore: boolean,
): string {
  if (spansChange) return 'so far, also before the change';
  // “So far” would claim that such a mean includes the work that the picture is still drawing.
  if (metric.sinceStartOnly && metric.period) return `over ${metric.period}`;
  if (!span) {
    const isRate = metric.id.startsWith(RATE_PREFIX);
    const isTotal = metric.cumulative || (metric.id === mainFigureOf(document) && metric.unit !== '%');
    if (isRate || hasBefore) return 'now';
    if (isTotal || metric.countsToGoal) return 'so far';
    // A duration may be long over, like the time without a leader.
    return metric.unit === 's' || metric.unit === 'min' ? '' : 'now';
  }
  if (!span.seconds) return span.restarted ? 'since the change' : 'so far';
  if (hasBefore || span.restarted || document.view.xAxis) return 'now';
  if (span.seconds >= time) return 'so far';
  return `in the last ${formatTime(span.widened ? time - from : span.seconds, horizon, span.widened ? 2 : undefined).replace(' ', '\u00a0')}`;
}

/**
 * "94% before the crash", or empty if the figure had no value then. One that was on its way up or down says so, or else
 * the rest of that way would look like the action's effect.
 */
export function describeBefore(
  action: Command,
  readAt: (time: number) => number,
  unit: string,
  canTrend = true,
): string {
  const [early, late, value] = TREND_TIMES.map((share) => readAt(share * action.time));
  if (action.time === 0 || !Number.isFinite(value)) return '';
  const isMoving =
    (late - early) * (value - late) > 0 && Math.abs(value - early) > MIN_TREND * Math.abs(value);
  const trend = canTrend && isMoving ? ` and already ${value > early ? 'rising' : 'falling'}` : '';
  return `${formatFigure(value, unit)}${trend} before ${nameAction(action)}`;
}

/** The user's latest action that did something in a run. */
const findActionIn = ({ document, time, runs }: Snapshot, run: number): Command | undefined =>
  findAction(document, time, runs.at(run)?.failed, [document.pinned[run - 1] ?? document]);

/** "41% since the crash", if the figure is a mean since the start, which hardly shows what an action did. */
export function describeSinceAction(
  snapshot: Snapshot,
  run: number,
  { id, unit }: MetricInfo,
): { text: string; isEarly: boolean } | undefined {
  const action = findActionIn(snapshot, run);
  const { span } = snapshot.read(run, id);
  if (!action || !span || span.seconds) return undefined;
  const { value, spansChange } = snapshot.readSoFar(run, id, action.time);
  const isEarly = Number.isNaN(value);
  const figure = isEarly ? 'too few results' : formatFigure(value, unit);
  return spansChange ? undefined : { text: `${figure} since ${nameAction(action)}`, isEarly };
}

/** A card's curve measures whole runs, and so does its figure, until an action calls for a recent value. */
function readFigure(snapshot: Snapshot, run: number, { id }: MetricInfo): Figure {
  const { document } = snapshot;
  const recent = snapshot.read(run, id);
  const isOnCurve = document.display?.sliderStops && document.view.scaling?.measure === id;
  // An action in one run counts for all, so that their figures can still be compared.
  const hasActed = snapshot.runs.some((_, other) => findActionIn(snapshot, other));
  const coversRun = isOnCurve && recent.span?.seconds && !recent.isStale && !hasActed;
  return coversRun ? snapshot.readSoFar(run, id) : recent;
}

/**
 * Whether every agent is down, so that a figure would show the work from before the crashes. A mean since the start
 * stays true through a brief outage that the scenario itself causes.
 */
function isOutOfAction(snapshot: Snapshot, run: number, { id }: MetricInfo, { span }: Figure): boolean {
  if (snapshot.read(run, 'world.alive').value !== 0) return false;
  if (span?.seconds !== 0 || findActionIn(snapshot, run)) return true;
  const hasRecentResults =
    snapshot.readSoFar(run, id, snapshot.time - defaultWindow(snapshot.horizon)).count > 0;
  return !hasRecentResults;
}

/** A header of live figures: `metric` in large type, and the `further` ones beside it. `run` is 0 for the current run. */
export function describePaneFigure(
  snapshot: Snapshot,
  run: number,
  metric: MetricInfo,
  further: readonly MetricInfo[] = [],
  wanted = readFigure(snapshot, run, metric),
): PaneFigure {
  const { document } = snapshot;
  const { scenario } = document.pinned[run - 1] ?? document;
  const set = readFigureSet(snapshot, run, metric, wanted);
  const figure = set.main;
  const isDown = isOutOfAction(snapshot, run, metric, figure);
  const isCatchingUp = snapshot.runs.at(run)?.isRecomputing;
  // Such a time, as "Time to full coverage", has no period, and its earlier reading only says when the user acted.
  const isStopwatch =
    metric.id === mainFigureOf(document) && metric.unit === 's' && !metric.cumulative && !figure.span;
  const action = findActionIn(snapshot, run);
  const readAt = (time: number): number => snapshot.readEarlier(run, metric.id, time).value;
  // A running total can only rise, and a mean since the start drifts as it settles. Neither is a trend of the run.
  const isTotal = metric.cumulative && !metric.id.startsWith(RATE_PREFIX);
  const canTrend =
    !isTotal && (!figure.span || Boolean(figure.span.seconds) || scenario.learner !== undefined);
  const isLogarithm = metric.unit === 'log₁₀';
  const before =
    action && !isStopwatch ? describeBefore(action, readAt, isLogarithm ? '' : metric.unit, canTrend) : '';
  const hasBefore = before !== '';
  const name = nameMetric(document, metric);
  // "276 steps per agent" needs its unit only once.
  const unit = isLogarithm || name.split(' ')[0] === metric.unit ? '' : metric.unit;
  const moment = isStopwatch ? '' : namePeriod(snapshot, figure, metric, hasBefore);
  // Without this, a mean would be taken for the value of the run in the picture.
  const runs = figure.seeds > 1 ? `over ${figure.seeds}\u00a0runs` : '';
  const period = isCatchingUp ? '' : `${moment} ${runs}`.trim();
  const words = [
    figure.value === 1 && metric.unit === '' ? nameOne(name) : name,
    isLogarithm && '(logarithm)',
    period,
    hasAssumedKinds(scenario) && '(assumed)',
    hasBefore && `(${before})`,
  ];
  const method = [
    metric.label,
    describePeriod(snapshot, run, figure),
    figure.seeds > 1 ? `mean of ${figure.seeds} runs` : 'in this run',
  ];
  const isMissing = !isCatchingUp && (isDown || Number.isNaN(figure.value));
  const lack = figure.count > 0 ? 'too few results yet' : 'no result yet';
  const leftOut = noteLeftOut(set);
  const reason = isDown ? 'every agent is down' : leftOut ? `no result, since ${leftOut}` : lack;
  const measure = `${words.filter(Boolean).join(' ')}${leftOut ? `, but ${leftOut}` : ''}`;
  return {
    absence: isMissing ? `${name}: ${reason}${hasBefore ? ` (${before})` : ''}` : undefined,
    value:
      isMissing || isCatchingUp ? formatFigure(NaN, unit) : markBound(formatFigure(figure.value, unit), set),
    measure,
    title: isMissing || leftOut ? undefined : capitalize(measure),
    method: method.filter(Boolean).join(', '),
    isStale: figure.isStale || Boolean(snapshot.isProvisional),
    hasBefore,
    period,
    leftOut,
    beside: describeBeside(document, further, (id) => (isCatchingUp ? NaN : set.readBeside(id)?.value)),
  };
}
