/** Shapes for plot scenes that are diagrams, in the units of their axes. */
import type { PlotLine, PlotPoint, PlotPosition, SceneStyle } from './scene.ts';

const CURVE_STEPS = 12;

/** An S-shaped curve that is vertical at both ends. */
export const curveBetween = ([fromX, fromY]: PlotPosition, [toX, toY]: PlotPosition): PlotPosition[] =>
  Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const t = step / CURVE_STEPS;
    return [fromX + (toX - fromX) * t * t * (3 - 2 * t), fromY + (toY - fromY) * t];
  });

/** An arch that is level at its `top`. */
export const archBetween = (from: PlotPosition, top: PlotPosition, to: PlotPosition): PlotPosition[] =>
  Array.from({ length: 2 * CURVE_STEPS + 1 }, (_, step) => {
    const [x, y] = step < CURVE_STEPS ? from : to;
    const t = Math.abs(step / CURVE_STEPS - 1);
    return [top[0] + (x - top[0]) * t, top[1] + (y - top[1]) * t * t];
  });

/** The outline of a band of constant width along `curveBetween`. */
export const ribbonBetween = (
  [fromX, fromY]: PlotPosition,
  [toX, toY]: PlotPosition,
  width: number,
): PlotPosition[] => [
  ...curveBetween([fromX - width / 2, fromY], [toX - width / 2, toY]),
  ...curveBetween([toX + width / 2, toY], [fromX + width / 2, fromY]),
];

const INK: SceneStyle = { label: '', colour: 'ink' };
const PAN_THICKNESS = 0.016;
const FOOT_REACH = 0.06;

/** In a unit square. The beam turns about (`x`, `y`), on a stand that rises from the height `foot`. */
interface BalanceShape {
  x: number;
  y: number;
  foot: number;
  arm: number;
  /** The most that an end of the beam sinks. */
  tilt: number;
  /** The height of a pan above its end of the beam. */
  stem: number;
  panWidth: number;
}

/** A balance, and where its two loads stand. The left pan is lowest at a `lean` of 1, and the right one at −1. */
export function drawEmptyBalance(
  { x, y, foot, arm, tilt, stem, panWidth }: BalanceShape,
  lean: number,
): { lines: PlotLine[]; points: PlotPoint[]; pans: PlotPosition[] } {
  const drop = tilt * Math.max(-1, Math.min(1, lean));
  const ends = [-1, 1].map((side): PlotPosition => [x + side * arm, y + side * drop]);
  const pans = ends.map(([endX, endY]): PlotPosition => [endX, endY + stem]);
  return {
    pans,
    lines: [
      {
        positions: [
          [x - FOOT_REACH, foot],
          [x, y],
          [x + FOOT_REACH, foot],
        ],
        style: INK,
        look: 'band',
      },
      { positions: [pans[0], ...ends, pans[1]], style: INK, look: 'thick' },
    ],
    points: pans.map(([panX, panY]) =>
      drawBlock('Pan', INK, [panX, panY - PAN_THICKNESS], [panWidth, PAN_THICKNESS]),
    ),
  };
}

/** A tile that stands on a position. */
export const drawBlock = (
  name: string,
  style: SceneStyle,
  [x, bottom]: PlotPosition,
  room: PlotPosition,
): PlotPoint => ({ name, style, at: [x, bottom + room[1] / 2], size: 'tile', room });
