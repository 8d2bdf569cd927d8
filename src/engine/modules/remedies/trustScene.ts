/**
 * The quarantine mitigation's picture. Each agent has a column, with its trust score above its share of wrong results.
 * The honest agents stand on the left. Heights are in units of the score, and the columns span a width of 1.
 */
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../contract/scene.ts';
import { formatShare } from '../../math/ratio.ts';

const MAX_AGENTS_SHOWN = 100;
/** A narrower column has no room for its percentage. */
const MIN_LABELLED_WIDTH = 0.075;
/** The rows' names stand to the left of x = 0. */
const NAMES_WIDTH = 0.34;
/** The two groups are the honest and the dishonest agents. */
const GROUP_GAP = 0.04;
const MIN_GROUP_WIDTH = 0.28;
/** A bar of errors extends downwards from `ERRORS_Y`, by `ERRORS_HEIGHT` if every result was wrong. */
const ERRORS_Y = -0.04;
const ERRORS_HEIGHT = 0.28;
/** The middle and the height of the tile that names a group. */
const HEADER_Y = 1.17;
const HEADER_HEIGHT = 0.18;
const SCORE_TICKS = [0, 0.5, 1];
const TICK_OFFSET = 0.04;
/** From a text's middle to the mark that it belongs to. */
const TEXT_OFFSET = 0.055;
/** The width of a bar or a disc, as a share of its column. */
const MARK_SHARE = 0.68;
const DISC_HEIGHT = 0.13;

const HONEST: SceneStyle = { label: 'Honest', colour: 'blue' };
const DISHONEST: SceneStyle = { label: 'Dishonest', colour: 'wrong', glyph: '×' };
const QUARANTINED: SceneStyle = { label: 'In quarantine', colour: 'ink' };

type Landmark = NonNullable<PlotScene['landmarks']>[number];

/** What the picture shows of one agent. */
export interface Standing {
  agent: number;
  score: number;
  /** The share of its recent results that were wrong. NaN without results. */
  errorRate: number;
  isHonest: boolean;
  isQuarantined: boolean;
}

/** A stretch of the x-axis, with `x` in its middle. */
interface Span {
  x: number;
  width: number;
}

interface Group extends Span {
  members: readonly Standing[];
}

type Column = Standing & Span;

const styleOf = ({ isHonest }: Standing): SceneStyle => (isHonest ? HONEST : DISHONEST);

function layOutGroups(standings: readonly Standing[]): Group[] {
  const honest = standings.filter(({ isHonest }) => isHonest);
  const dishonest = standings.filter(({ isHonest }) => !isHonest);
  if (honest.length === 0 || dishonest.length === 0) return [{ members: standings, x: 0.5, width: 1 }];
  const room = 1 - GROUP_GAP;
  const proportional = (room * honest.length) / standings.length;
  const left = Math.min(Math.max(proportional, MIN_GROUP_WIDTH), room - MIN_GROUP_WIDTH);
  const right = room - left;
  return [
    { members: honest, x: left / 2, width: left },
    { members: dishonest, x: 1 - right / 2, width: right },
  ];
}

/** Columns of the given width, centred in their group. */
const layOutColumns = ({ members, x }: Group, width: number): Column[] =>
  members.map((standing, place) => ({
    ...standing,
    x: x + width * (place - (members.length - 1) / 2),
    width,
  }));

function drawHeader({ members, x, width }: Group): PlotPoint {
  const working = members.filter(({ isQuarantined }) => !isQuarantined).length;
  const { label } = styleOf(members[0]);
  return {
    name: label,
    text: label,
    note: `${working} of ${members.length} at work`,
    at: [x, HEADER_Y],
    size: 'tile',
    room: [width, HEADER_HEIGHT],
    style: { label: '', colour: members[0].isHonest ? 'paleBlue' : 'paleWrong' },
  };
}

function drawErrorBar({ agent, errorRate, x, width }: Column): PlotPoint {
  const height = ERRORS_HEIGHT * errorRate;
  return {
    name: `Agent ${agent}: ${formatShare(errorRate)} of recent results wrong`,
    at: [x, ERRORS_Y - height / 2],
    size: 'tile',
    room: [MARK_SHARE * width, height],
    style: { label: '', colour: 'wrong' },
  };
}

const labelErrorBar = ({ errorRate, x }: Column): Landmark => ({
  at: [x, ERRORS_Y - ERRORS_HEIGHT * errorRate - TEXT_OFFSET],
  text: String(Math.round(100 * errorRate)),
});

const drawStem = ({ score, isHonest, x }: Column): PlotLine => ({
  positions: [
    [x, 0],
    [x, score],
  ],
  style: { label: '', colour: isHonest ? 'paleBlue' : 'paleWrong' },
  look: 'thick',
});

function drawDisc(column: Column): PlotPoint {
  const { agent, score, isQuarantined, x, width } = column;
  const style = styleOf(column);
  return {
    name: `Agent ${agent}, ${style.label.toLowerCase()}${isQuarantined ? ', in quarantine' : ''}`,
    note: `trust score ${score.toFixed(2)}`,
    at: [x, score],
    size: 'node',
    room: [MARK_SHARE * width, DISC_HEIGHT],
    style,
    agent,
    ...(isQuarantined && { ring: QUARANTINED }),
  };
}

/** The names on the left. That of the threshold stands at the end of its line. */
function nameRows(threshold: number): Landmark[] {
  const x = -(NAMES_WIDTH + TEXT_OFFSET) / 2;
  return [
    { at: [x, HEADER_Y], text: 'Trust score', colour: 'ink', isLarge: true },
    { at: [x, threshold], text: 'Threshold', note: 'for quarantine', colour: 'ink' },
    { at: [x, ERRORS_Y - ERRORS_HEIGHT / 2], text: 'Errors', note: 'recent, in %', colour: 'ink' },
  ];
}

const labelTick = (score: number): Landmark => ({ at: [-TICK_OFFSET, score], text: String(score) });

const horizontalAt = (y: number): PlotPosition[] => [
  [0, y],
  [1, y],
];

const drawGridLine = (score: number): PlotLine => ({
  positions: horizontalAt(score),
  style: { label: '', colour: 'grey', pale: true },
  look: 'thin',
});

const drawQuarantineZone = (threshold: number): PlotLine => ({
  positions: [...horizontalAt(threshold), ...horizontalAt(0).toReversed()],
  style: { label: '', colour: 'grey' },
  look: 'area',
});

/** `thresholdShare` is the threshold as a share of the mean score outside quarantine. */
export function trustScene(standings: readonly Standing[], thresholdShare: number): PlotScene {
  const active = standings.filter(({ isQuarantined }) => !isQuarantined);
  const threshold = (thresholdShare * active.reduce((sum, { score }) => sum + score, 0)) / active.length;
  const groups = layOutGroups(standings.slice(0, MAX_AGENTS_SHOWN));
  const columnWidth = Math.min(...groups.map(({ width, members }) => width / members.length));
  const columns = groups.flatMap((group) => layOutColumns(group, columnWidth));
  const judged = columns.filter(({ errorRate }) => !Number.isNaN(errorRate));
  return {
    kind: 'plot',
    label: 'Trust',
    caption: `the threshold is ${formatShare(thresholdShare)} of the active agents’ mean score`,
    showsFigure: true,
    x: { range: [-NAMES_WIDTH, 1] },
    y: { range: [ERRORS_Y - ERRORS_HEIGHT - TEXT_OFFSET, HEADER_Y + HEADER_HEIGHT / 2] },
    lines: [
      drawQuarantineZone(threshold),
      ...SCORE_TICKS.map(drawGridLine),
      ...columns.map(drawStem),
      { positions: horizontalAt(threshold), style: { label: '', colour: 'ink' }, look: 'dashed' },
    ],
    points: [...groups.map(drawHeader), ...judged.map(drawErrorBar), ...columns.map(drawDisc)],
    landmarks: [
      ...nameRows(threshold),
      ...SCORE_TICKS.map(labelTick),
      ...(columnWidth >= MIN_LABELLED_WIDTH ? judged.map(labelErrorBar) : []),
    ],
  };
}
