/** The lines of a process against the number of agents. */
import { range, scalePow } from 'd3';
import type { System } from '../../content/yourSystem/starts.ts';
import { MAX_PROCESS_AGENTS } from '../../engine/contract/processSteps.ts';
import { growsStale, type ProcessFinding } from './teamSize.ts';
import { ceilingOf, handsOff, listLimits } from './limits.ts';
import { type Gauge, isCalculated, type Reading } from './points.ts';

const AXIS_ENDS = [8, 16, 32, 64, 120, 240, 500, MAX_PROCESS_AGENTS];
/** The axis reaches this far beyond the visitor's size, and beyond the size that the headline names. */
const ROOM = { own: 1.2, named: 1.6 };
/** Where no size is named, the axis shows at least this many agents. */
const MIN_PLAIN_END = 32;
/** A batch's time is too flat to read beyond this multiple of the visitor's size, even if the named size lies there. */
const BATCH_REACH = 3;
/** An axis gets shorter only if at most this share of it is needed, so that it seldom moves. */
const MIN_FILL = 0.25;
const CALCULATED_POINTS = 48;
const SIMULATED_POINTS = 8;
/** A simulated line has further points where it bends, at these multiples of the size that is named. */
const AROUND_BEND = [0.25, 0.5, 0.75, 1, 1.25];
const FIRST_SIZES = [1, 2, 4];
/** A batch's time falls steeply at first, so its sizes go on doubling until the evenly spaced ones begin. */
const BATCH_SIZES = [8, 16, 32, 64];

export interface Line {
  sizes: number[];
  /** A batch's seconds, or else tasks an hour. */
  values: number[];
  isCalculated: boolean;
  /** By size, the result of each run, for the points that were simulated. */
  outcomes: Readonly<Record<number, readonly number[] | undefined>>;
}

/** A point of the curve: a batch's seconds, or else the tasks finished in an hour, which cannot exceed the arrivals. */
export async function readCurvePoint(gauge: Gauge, { process, agents }: System): Promise<Reading> {
  const demand = process.arrivalsPerHour || Infinity;
  // After a hand-off, tasks that skip an overloaded step are still finished, so endless work says nothing about arrivals.
  const isOverloaded =
    demand < Infinity && handsOff(process) && ceilingOf(listLimits(process, agents)) <= demand;
  const reading = await (isOverloaded ? gauge.served(process, agents) : gauge.output(process, agents));
  const cap = (value: number): number => Math.min(value, demand);
  return { ...reading, mean: cap(reading.mean), outcomes: reading.outcomes.map(cap) };
}

/** The largest size on the axis. It keeps its `present` end where that will do. */
export function chooseAxisEnd(
  { size, work }: ProcessFinding,
  marked: readonly number[],
  present = 0,
): number {
  const own = Math.max(...marked);
  const reach = work === 'batch' ? Math.max(MIN_PLAIN_END, BATCH_REACH * own) : Infinity;
  const wanted = Math.max(
    ROOM.own * own,
    size < Infinity ? Math.min(reach, ROOM.named * size) : MIN_PLAIN_END,
  );
  const end = AXIS_ENDS.find((one) => one >= wanted) ?? MAX_PROCESS_AGENTS;
  return end <= present && end > MIN_FILL * present ? present : end;
}

/** A batch's time at every size. Between two points it is linear in each agent's share of the work, 1 / size. */
function fillBatchLine(line: Line, end: number): Line {
  const sizes = range(1, end + 1);
  return { ...line, sizes, values: sizes.map(scalePow(line.sizes, line.values).exponent(-1)) };
}

/**
 * The line through a system's own point, up to `end`. It has a point at `bend`, unless that is Infinity. It stops
 * short of the first size at which work grows stale, and so may have no point at all.
 */
export async function measureLine(gauge: Gauge, system: System, end: number, bend: number): Promise<Line> {
  const isExact = isCalculated(await readCurvePoint(gauge, system));
  const isBatch = system.process.tasks > 0;
  const count = isExact ? CALCULATED_POINTS : SIMULATED_POINTS;
  const wanted = [
    ...range(1, count + 1).map((index) => (end * index) / count),
    ...AROUND_BEND.map((factor) => factor * bend),
    ...FIRST_SIZES,
    ...(isBatch ? BATCH_SIZES.filter((size) => size < end / count) : []),
    system.agents,
  ];
  const sizes = [...new Set(wanted.map(Math.round))].filter((size) => size >= 1 && size <= end);
  sizes.sort((a, b) => a - b);
  const stale = await Promise.all(sizes.map((agents) => growsStale(gauge, { ...system, agents })));
  if (stale.includes(true)) sizes.length = stale.indexOf(true);
  const points = await Promise.all(sizes.map((agents) => readCurvePoint(gauge, { ...system, agents })));
  const outcomes = Object.fromEntries(
    points.flatMap((point, i) => (isCalculated(point) ? [] : [[sizes[i], point.outcomes]])),
  );
  const line = { sizes, values: points.map(({ mean }) => mean), isCalculated: isExact, outcomes };
  return isBatch && sizes.length > 1 ? fillBatchLine(line, sizes[sizes.length - 1]) : line;
}

/** The fix has a line unless the agents keep up without it, as the two lines would then coincide at the demand. */
export const showsFix = (finding: ProcessFinding): boolean =>
  finding.work !== 'arrivals' || finding.size === Infinity;
