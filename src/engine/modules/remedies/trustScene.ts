/**
 * The quarantine mitigation's picture. Each agent has a column, the honest ones first, and stands at the height of its
 * trust score. In quarantine it has a box around it. The columns span x from 0 to 1.
 */
import { formatFixed, formatShare } from '../../contract/format.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../contract/scene.ts';

const MAX_AGENTS_SHOWN = 100;
/** The width of a disc, as a share of its column. */
const DISC_SHARE = 0.72;
const DISC_HEIGHT = 0.17;
/** The middle of a note stays this far from the columns' ends. */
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

const highestScore = (columns: readonly Column[]): number => Math.max(...columns.map(({ score }) => score));

const drawStem = ({ score, isHonest, x }: Column): PlotLine => ({
  positions: [
    [x, 0],
    [x, score],
  ],
  style: { label: '', colour: isHonest ? 'paleBlue' : 'paleWrong' },
  look: 'thick',
});

/** One box for each stretch of neighbouring columns that are in quarantine. */
function drawBoxes(columns: readonly Column[]): PlotLine[] {
  const stretches: Column[][] = [];
  for (const [i, column] of columns.entries()) {
    if (!column.isQuarantined) continue;
    if (columns[i - 1]?.isQuarantined) stretches[stretches.length - 1].push(column);
    else stretches.push([column]);
  }
  const halfColumn = 0.5 / columns.length;
  return stretches.map((held) => {
    const [left, right] = [held[0].x - halfColumn, held[held.length - 1].x + halfColumn];
    const top = Math.min(1, highestScore(held) + 0.6 * DISC_HEIGHT);
    return {
      positions: [
        [left, 0],
        [left, top],
        [right, top],
        [right, 0],
        [left, 0],
      ],
      style: { label: 'Quarantine', colour: 'green' },
      look: 'thick',
    };
  });
}

const drawThreshold = (score: number): PlotLine => ({
  positions: [
    [0, score],
    [1, score],
  ],
  style: { label: 'Trust threshold', colour: 'ink' },
  look: 'dashed',
});

/** Says how many dishonest agents are at work, or that none is. It stands above them and above the `threshold`. */
function noteDishonest(columns: readonly Column[], threshold: number): Landmark[] {
  const dishonest = columns.filter(({ isHonest }) => !isHonest);
  if (dishonest.length === 0) return [];
  const atWork = dishonest.filter(({ isQuarantined }) => !isQuarantined).length;
  const middle = dishonest.reduce((sum, { x }) => sum + x, 0) / dishonest.length;
  const top = Math.max(highestScore(dishonest) + DISC_HEIGHT, threshold + DISC_HEIGHT / 2);
  return [
    {
      at: [Math.min(middle, 1 - NOTE_MARGIN), Math.min(1, top)],
      text: atWork > 0 ? `${atWork} still at work` : `${dishonest.length} in quarantine`,
      colour: atWork > 0 ? DISHONEST.colour : 'green',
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
  const scores = standings.filter(({ isQuarantined }) => !isQuarantined).map(({ score }) => score);
  const meanScore = scores.reduce((sum, score) => sum + score, 0) / scores.length;
  const hasThreshold = thresholdShare !== undefined;
  const threshold = hasThreshold ? thresholdShare * meanScore : 0;
  const discs = columns.map(
    (column): PlotPoint => ({
      ...describeAgent(column),
      at: [column.x, column.score],
      size: 'node',
      room: [DISC_SHARE / columns.length, DISC_HEIGHT],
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
    x: { range: [0, 1] },
    y: { label: 'Trust score', range: [0, 1] },
    lines: [
      ...active.map(drawStem),
      ...drawBoxes(columns),
      ...(hasThreshold ? [drawThreshold(threshold)] : []),
    ],
    points: discs,
    landmarks: columns.length < standings.length ? [] : noteDishonest(columns, threshold),
  };
}
