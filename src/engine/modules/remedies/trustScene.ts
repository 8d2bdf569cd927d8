/**
 * The quarantine mitigation's picture. Each agent has a column, the honest ones first, and stands at the height of its
 * trust score. In quarantine it leaves the column for a box on the right. The columns span x from 0 to 1.
 */
import { formatFixed, formatShare } from '../../contract/format.ts';
import { placeInGrid } from '../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../contract/scene.ts';

const MAX_AGENTS_SHOWN = 100;
const BOX = { left: 1.04, width: 0.32, top: 0.62, padding: 0.03 };
const FULL_WIDTH = BOX.left + BOX.width;
const BOX_X = BOX.left + BOX.width / 2;
const LABEL_OFFSET = 0.08;
/** The width of a disc, as a share of its column. */
const DISC_SHARE = 0.92;
const DISC_HEIGHT = 0.17;
/** The middle of the note on dishonest agents stays this far from the columns' ends. */
const NOTE_MARGIN = 0.2;

const HONEST: SceneStyle = { label: 'Honest', colour: 'blue' };
const DISHONEST: SceneStyle = { label: 'Dishonest', colour: 'wrong', glyph: '×' };

type Landmark = NonNullable<PlotScene['landmarks']>[number];

/** What the picture shows of one agent. */
export interface Standing {
  agent: number;
  score: number;
  isHonest: boolean;
  isQuarantined: boolean;
}

type Column = Standing & { x: number };

function describeAgent({ agent, score, isHonest, isQuarantined }: Standing): Omit<PlotPoint, 'at'> {
  const style = isHonest ? HONEST : DISHONEST;
  return {
    name: `Agent ${agent}, ${style.label.toLowerCase()}${isQuarantined ? ', in quarantine' : ''}`,
    note: `trust score ${formatFixed(score)}`,
    style,
    agent,
  };
}

const drawStem = ({ score, isHonest, x }: Column): PlotLine => ({
  positions: [
    [x, 0],
    [x, score],
  ],
  style: { label: '', colour: isHonest ? 'paleBlue' : 'paleWrong' },
  look: 'thick',
});

function drawQuarantined(held: readonly Standing[]): PlotPoint[] {
  const side = Math.max(2, Math.ceil(Math.sqrt(held.length)));
  const cell: PlotPosition = [(BOX.width - 2 * BOX.padding) / side, (2 * DISC_HEIGHT + BOX.padding) / side];
  const top = (BOX.top + Math.ceil(held.length / side) * cell[1]) / 2;
  return held.map((standing, place) => ({
    ...describeAgent(standing),
    ...placeInGrid(place, Math.min(side, held.length), [BOX_X, top], cell),
  }));
}

const QUARANTINE_BOX: PlotPoint = {
  name: 'Quarantine',
  at: [BOX_X, BOX.top / 2],
  size: 'tile',
  room: [BOX.width, BOX.top],
  style: { label: '', colour: 'paleGrey' },
};
const QUARANTINE_NAME: Landmark = {
  at: [BOX_X, BOX.top + LABEL_OFFSET],
  text: 'Quarantine',
  colour: 'ink',
  isLarge: true,
};

const drawThreshold = (score: number): PlotLine => ({
  positions: [
    [0, score],
    [BOX.left, score],
  ],
  style: { label: 'Trust threshold', colour: 'ink' },
  look: 'dashed',
});

/** A note above the dishonest agents that are outside quarantine. */
function noteDishonest(active: readonly Column[]): Landmark[] {
  const dishonest = active.filter(({ isHonest }) => !isHonest);
  if (dishonest.length === 0) return [];
  const middle = dishonest.reduce((sum, { x }) => sum + x, 0) / dishonest.length;
  const top = Math.max(...dishonest.map(({ score }) => score)) + DISC_HEIGHT;
  return [
    {
      at: [Math.min(middle, 1 - NOTE_MARGIN), Math.min(1, top)],
      text: `${dishonest.length} still at work`,
      colour: DISHONEST.colour,
      isLarge: true,
    },
  ];
}

/** `thresholdShare` is a share of the mean score outside quarantine. Without it, scores have no consequence. */
export function trustScene(standings: readonly Standing[], thresholdShare?: number): PlotScene {
  const columns = standings
    .slice(0, MAX_AGENTS_SHOWN)
    .toSorted((a, b) => Number(b.isHonest) - Number(a.isHonest))
    .map((standing, place, all): Column => ({ ...standing, x: (place + 0.5) / all.length }));
  const active = columns.filter(({ isQuarantined }) => !isQuarantined);
  const held = columns.filter(({ isQuarantined }) => isQuarantined);
  const scores = standings.filter(({ isQuarantined }) => !isQuarantined).map(({ score }) => score);
  const meanScore = scores.reduce((sum, score) => sum + score, 0) / scores.length;
  const hasThreshold = thresholdShare !== undefined;
  const hasBox = hasThreshold || held.length > 0;
  const width = hasBox ? FULL_WIDTH : 1;
  const discs = active.map(
    (column): PlotPoint => ({
      ...describeAgent(column),
      at: [column.x, column.score],
      size: 'node',
      room: [(DISC_SHARE * width) / (FULL_WIDTH * columns.length), DISC_HEIGHT],
    }),
  );
  return {
    kind: 'plot',
    label: 'Trust',
    ...(hasThreshold && {
      caption: `the threshold is ${formatShare(thresholdShare)} of the active agents’ mean score`,
    }),
    showsFigure: true,
    isLabelled: true,
    x: { range: [0, width] },
    y: { label: 'Trust score', range: [0, 1] },
    lines: [...active.map(drawStem), ...(hasThreshold ? [drawThreshold(thresholdShare * meanScore)] : [])],
    points: [...discs, ...(hasBox ? [QUARANTINE_BOX, ...drawQuarantined(held)] : [])],
    landmarks: [...noteDishonest(active), ...(hasBox ? [QUARANTINE_NAME] : [])],
  };
}
