/** The payoff gradient of a 2 × 2 game, in the square of the two players' probabilities of their first actions. */
import type { PlotLine, PlotPosition, SceneStyle } from '../../../../contract/scene.ts';
import type { MatrixGameState } from './state.ts';

const GRID_STYLE: SceneStyle = { label: 'Payoff gradient', colour: 'grey' };
/** Positions and lengths are in percentage points. */
const GRID_POSITIONS = [8, 22, 36, 50, 64, 78, 92];
const GRID_ARROW_LENGTH = 9;
const PLAYER_ARROW_LENGTH = 45;
const HEAD_LENGTH = 2.5;
/** Half the width of an arrow's head, relative to its length. */
const HEAD_SPREAD = 0.6;

/**
 * What each player gains by its first action over its second, if the row player takes its first with probability p and
 * the column player with q. `row` and `column` are their payoffs, both by [row action][column action].
 */
function findGradient({ row, column }: MatrixGameState, [x, y]: PlotPosition): PlotPosition {
  const [p, q] = [x / 100, y / 100];
  return [
    q * (row[0][0] - row[1][0]) + (1 - q) * (row[0][1] - row[1][1]),
    p * (column[0][0] - column[0][1]) + (1 - p) * (column[1][0] - column[1][1]),
  ];
}

/** An arrow from a position along (dx, dy), as one polyline: the shaft, then the two sides of its head. */
function traceArrow([x, y]: PlotPosition, dx: number, dy: number): PlotPosition[] {
  const headShare = HEAD_LENGTH / Math.max(HEAD_LENGTH, Math.sqrt(dx * dx + dy * dy));
  const [tipX, tipY] = [x + dx, y + dy];
  const tip: PlotPosition = [tipX, tipY];
  // A step back along the shaft, plus `side` times that step at a right angle to it.
  const barb = (side: number): PlotPosition => [
    tipX - headShare * (dx + side * dy),
    tipY - headShare * (dy - side * dx),
  ];
  return [[x, y], tip, barb(HEAD_SPREAD), tip, barb(-HEAD_SPREAD)];
}

/**
 * A grid of small arrows for the gradient, and one long arrow per player for its component at the position
 * `pair`, which is the current strategies of the two players.
 */
export function gradientLines(
  state: MatrixGameState,
  pair: PlotPosition,
  players: readonly SceneStyle[],
): PlotLine[] {
  // Each component is linear in one probability, so its extremes are at these two corners.
  const steepest = Math.max(
    ...[0, 100].flatMap((corner) => findGradient(state, [corner, corner]).map(Math.abs)),
  );
  if (steepest === 0) return [];
  const scaled = (at: PlotPosition, length: number): number[] =>
    findGradient(state, at).map((slope) => (length * slope) / steepest);
  const gridArrows = GRID_POSITIONS.flatMap((x) =>
    GRID_POSITIONS.map((y): PlotLine => {
      const [dx, dy] = scaled([x, y], GRID_ARROW_LENGTH);
      return { positions: traceArrow([x - dx / 2, y - dy / 2], dx, dy), style: GRID_STYLE, look: 'thin' };
    }),
  );
  const [dx, dy] = scaled(pair, PLAYER_ARROW_LENGTH);
  const playerArrows = [traceArrow(pair, dx, 0), traceArrow(pair, 0, dy)].map((positions, player) => ({
    positions,
    style: { ...players[player], label: `${players[player].label}’s part` },
  }));
  return [...gridArrows, ...playerArrows];
}
