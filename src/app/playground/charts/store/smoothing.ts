/** What keeps the lines of a small time chart legible. */
import { bisectLeft, extent } from 'd3';
import { movingAverage } from '../../../views/charts/draw/series.ts';

interface Line {
  x: readonly number[];
  y: readonly number[];
}

/** A line is a scribble where it turns more than `turns` times within a `stretch` of the x-axis, which is a share. */
const SCRIBBLE = { turns: 5, stretch: 0.12 };
/** A difference below this share of the lines' range is hardly wider than a line. */
const MIN_SEEN_SHARE = 0.05;
const WIDTHS = [1, 3, 5, 10, 20, 40];

const logOf = (value: number): number => (value > 0 ? Math.log(value) : NaN);

function measureRange(columns: readonly (readonly number[])[]): number {
  const [low = 0, high = 0] = extent(columns.flat());
  return high - low;
}

/** The x values at which a line has turned back by more than `swing`. */
function listTurns(x: readonly number[], y: Float64Array, swing: number): number[] {
  const turns: number[] = [];
  let [furthest, direction] = [NaN, 1];
  for (const [i, value] of y.entries()) {
    if (Number.isNaN(value)) continue;
    const retreat = direction * (furthest - value);
    if (retreat > swing) {
      turns.push(x[i]);
      direction = -direction;
    }
    if (retreat > swing || !(retreat > 0)) furthest = value;
  }
  return turns;
}

/** The samples of the shortest moving average that makes these lines legible, or undefined if they need none. */
export function suggestSmoothing(
  lines: readonly Line[],
  axes?: Record<'x' | 'y', { log?: boolean }>,
): number | undefined {
  const [across, up] = (['x', 'y'] as const).map((side) => {
    const isLog = axes?.[side].log;
    const columns = lines.map((line) => (isLog ? line[side].map(logOf) : line[side]));
    // A linear axis includes zero.
    return { columns, range: measureRange(isLog ? columns : [...columns, [0]]) };
  });
  const isLegible = (width: number): boolean =>
    across.columns.every((x, line) => {
      const turns = listTurns(x, movingAverage(up.columns[line], width), MIN_SEEN_SHARE * up.range);
      return !turns.slice(SCRIBBLE.turns).some((at, i) => at - turns[i] < SCRIBBLE.stretch * across.range);
    });
  const width = WIDTHS.find(isLegible) ?? WIDTHS.at(-1);
  return width === 1 ? undefined : width;
}

/** Whether a line runs along another for all its length, so that it could not be told from it. */
export function runsAlong(line: Line, other: Line): boolean {
  const tolerance = MIN_SEEN_SHARE * measureRange([line.y, other.y, [0]]);
  return line.x.every(
    (at, i) => Number.isNaN(line.y[i]) || Math.abs(line.y[i] - other.y[bisectLeft(other.x, at)]) <= tolerance,
  );
}
