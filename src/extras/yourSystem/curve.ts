/** The lines of a process against the number of agents. */
import { range, scalePow } from 'd3';
import type { System } from '../../content/yourSystem/starts.ts';
import {
  hasPrice,
  MAX_PROCESS_AGENTS,
  type Process,
  runsInWaves,
} from '../../engine/contract/processSteps.ts';
import { readCost } from './cost.ts';
import { growsStale, type ProcessFinding } from './teamSize.ts';
import { type Gauge, isCalculated, readCurvePoint, type Reading } from './points.ts';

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

/** A batch of up to this many waves takes clearly longer with one more, so its line has a point on each side. */
const MAX_MARKED_WAVES = 8;

export interface Line {
  sizes: number[];
  /** A batch's seconds, or else tasks an hour. In a line of costs, dollars. */
  values: number[];
  isCalculated: boolean;
  /** By size, the result of each run, for the points that were simulated. */
  outcomes: Readonly<Record<number, readonly number[] | undefined>>;
  /** With a price: a batch's bill, or else the cost of a finished task, at the same sizes. */
  cost?: Line;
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

/** A batch's bill at every size. Each agent's share of it is linear in 1 / size wherever the time is. */
function fillBillLine(line: Line, end: number): Line {
  const shares = line.values.map((bill, i) => bill / line.sizes[i]);
  const { sizes, values } = fillBatchLine({ ...line, values: shares }, end);
  return { ...line, sizes, values: values.map((share, i) => share * sizes[i]) };
}

/** The sizes from which a batch needs one wave fewer, and those just before. */
const listWaveSizes = (process: Process): number[] =>
  (runsInWaves(process) ? range(1, MAX_MARKED_WAVES + 1) : []).flatMap((waves) => {
    const size = Math.ceil(process.tasks / waves);
    return [size - 1, size];
  });

const toLine = (sizes: number[], points: readonly Reading[]): Line => ({
  sizes,
  values: points.map(({ mean }) => mean),
  isCalculated: points.every(isCalculated),
  outcomes: Object.fromEntries(
    points.flatMap((point, i) => (isCalculated(point) ? [] : [[sizes[i], point.outcomes]])),
  ),
});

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
    ...listWaveSizes(system.process),
    system.agents,
  ];
  const sizes = [...new Set(wanted.map(Math.round))].filter((size) => size >= 1 && size <= end);
  sizes.sort((a, b) => a - b);
  const stale = await Promise.all(sizes.map((agents) => growsStale(gauge, { ...system, agents })));
  if (stale.includes(true)) sizes.length = stale.indexOf(true);
  const gaugeAt = (agents: number): Gauge => (agents === system.agents ? gauge : gauge.rough(system.process));
  async function trace(read: typeof readCurvePoint, fill: typeof fillBatchLine): Promise<Line> {
    const line = toLine(
      sizes,
      await Promise.all(sizes.map((agents) => read(gaugeAt(agents), { ...system, agents }))),
    );
    return isBatch && sizes.length > 1 ? fill(line, sizes[sizes.length - 1]) : line;
  }
  const [line, cost] = await Promise.all([
    trace(readCurvePoint, fillBatchLine),
    hasPrice(system.process) ? trace(readCost, fillBillLine) : undefined,
  ]);
  return { ...line, isCalculated: isExact, ...(cost && { cost }) };
}

/** The fix has a line unless the agents keep up without it, as the two lines would then coincide at the demand. */
export const showsFix = (finding: ProcessFinding): boolean =>
  finding.work !== 'arrivals' || finding.size === Infinity;
