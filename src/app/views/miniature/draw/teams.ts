/** Two pictures of LLM agents: voting on the same tasks, and handing one task along. */
import { bisectRight, pairs, range } from 'd3';
import type { MatrixScene, SceneStyle } from '../../../../engine/contract/scene.ts';
import { OPEN, RIGHT, WORKING } from '../../../../engine/contract/work.ts';
import type { RunData } from '../../../session/runData.ts';
import { formatCount } from '../../../common/format.ts';
import { ORANGE } from '../../drawing/draw/palette.ts';
import { arrow, circle, cross, segment } from '../../drawing/draw/shapes.ts';
import type { Size } from '../../drawing/draw/surface.ts';
import { matrixPanel } from '../../environment/draw/matrix.ts';
import { ScenePainter } from '../../environment/draw/scenePainter.ts';
import {
  drawAgents,
  EARLIER_PRODUCTIVE,
  EARLIER_WRONG,
  MAX_RADIUS,
  type Miniature,
  type Placement,
  PRODUCTIVE,
  WAITING,
  WRONG,
} from './miniature.ts';

const SHOWN_TASKS = 10;
const VOTE_ROW_HEIGHT = 17;
const MAX_ANSWER_HEIGHT = 16;
const RIGHT_ANSWER: SceneStyle = { label: '', colour: 'blue', pale: true };
const RIGHT_VOTE: SceneStyle = { label: '', colour: 'blue' };
const WRONG_ANSWER: SceneStyle = { label: '', colour: 'wrong' };

/** The latest decided tasks of one step each: the answer of every agent, and the vote. */
function latestBallots(data: RunData, time: number): { answers: number[]; vote: number }[] {
  const { submissions, activities, stepArrivals } = data.recording;
  const end = bisectRight(submissions.at, time);
  const rows = range(Math.max(0, end - SHOWN_TASKS), end);
  const ballots = new Map(
    rows.map((row) => [
      submissions.piece[row],
      { answers: new Array<number>(data.n).fill(OPEN), vote: submissions.result[row] },
    ]),
  );
  data.forEachActivity(stepArrivals[submissions.piece[rows[0]]] ?? time, time, (row) => {
    const ballot = ballots.get(activities.piece[row]);
    if (ballot && activities.account[row] === WORKING)
      ballot.answers[activities.agent[row]] = activities.result[row];
  });
  return [...ballots.values()];
}

/** A row per agent and a column per task, above the result of each vote. */
export const votes: Miniature = {
  showsMechanism(data, time) {
    const ballots = latestBallots(data, time);
    return ballots.length === SHOWN_TASKS && ballots.some(({ vote }) => vote !== RIGHT);
  },
  draw(surface, { data, time, palette, size }) {
    const ballots = latestBallots(data, time);
    const scene: MatrixScene = {
      kind: 'matrix',
      label: 'Votes',
      columns: ballots.map(() => ''),
      rows: range(data.n).map((agent) => ({
        label: '',
        cells: ballots.map(({ answers }) => ({
          style: answers[agent] === RIGHT ? RIGHT_ANSWER : WRONG_ANSWER,
        })),
      })),
    };
    const height = Math.min(size.height - VOTE_ROW_HEIGHT, MAX_ANSWER_HEIGHT * data.n);
    const top = (size.height - VOTE_ROW_HEIGHT - height) / 2;
    const context = { data, palette, time, until: time, range: { from: 0, to: time }, agent: -1 };
    matrixPanel(context, scene).draw(surface, { x: 0, y: top, width: size.width, height });
    const bottom = top + height + 2;
    surface.path({ stroke: palette.muted }, (path) => segment(path, 0, bottom, size.width, bottom));
    const painter = new ScenePainter(surface, palette);
    const pitch = size.width / ballots.length;
    for (const [column, { vote }] of ballots.entries()) {
      const centre = { x: (column + 0.5) * pitch, y: bottom + 9 };
      painter.drawDisc(centre, 6, vote === RIGHT ? RIGHT_VOTE : WRONG_ANSWER, vote === RIGHT ? '' : '×');
    }
    return `${formatCount(data.n, 'voter')}, ${ballots.length} questions`;
  },
};

/** Rows that alternate in direction, so that each agent is next to the one before it. */
function placeOnSnake(n: number, { width, height }: Size): Placement {
  const columns = n <= 3 ? n : Math.ceil(Math.sqrt(n));
  const rows = Math.ceil(n / columns);
  const radius = Math.min(MAX_RADIUS, (0.19 * width) / columns, 0.2 * (height / rows) + 0.5);
  const spread = (index: number, count: number, length: number): number =>
    length / 2 + (index - (count - 1) / 2) * Math.min(60, (length - 2 * radius - 6) / Math.max(1, count - 1));
  const points = range(n).map((agent) => {
    const [row, along] = [Math.floor(agent / columns), agent % columns];
    return {
      x: spread(row % 2 === 0 ? along : columns - 1 - along, columns, width),
      y: spread(row, rows, height),
    };
  });
  return { points, radius };
}

/** Each agent's result in the task in progress or, until the work reaches it, in the task before. */
function readStages(data: RunData, time: number): number[] {
  const { tasks, activities } = data.recording;
  const current = bisectRight(tasks.at, time) - 1;
  const latest = new Array<number>(data.n).fill(-1);
  data.forEachActivity(tasks.at[Math.max(0, current - 1)], time, (row) => {
    if (activities.account[row] !== WORKING || activities.result[row] === OPEN) return;
    latest[activities.agent[row]] = Math.max(latest[activities.agent[row]], row);
  });
  return latest.map((row) => {
    if (row < 0) return WAITING;
    const isCurrent = activities.piece[row] >= tasks.first[current];
    if (activities.result[row] === RIGHT) return isCurrent ? PRODUCTIVE : EARLIER_PRODUCTIVE;
    return isCurrent ? WRONG : EARLIER_WRONG;
  });
}

const isWrong = (state: number): boolean => state === WRONG || state === EARLIER_WRONG;

/** The agents in the order of their stages. An error at one handoff spoils every later stage. */
export const chain: Miniature = {
  showsMechanism(data, time) {
    const states = readStages(data, time);
    const count = (wanted: number): number => states.filter((state) => state === wanted).length;
    return data.n === 1 || (count(PRODUCTIVE) >= Math.min(3, data.n / 5) && count(WRONG) >= data.n / 4);
  },
  draw(surface, { data, time, palette, size }) {
    const placement = placeOnSnake(data.n, size);
    const { points, radius } = placement;
    const states = readStages(data, time);
    const orange = palette.series[ORANGE];
    for (const [sender, [a, b]] of pairs(points).entries()) {
      const share = (radius + 1.5) / Math.hypot(b.x - a.x, b.y - a.y);
      const [dx, dy] = [share * (b.x - a.x), share * (b.y - a.y)];
      const stroke = states[sender] === WRONG ? orange : palette.muted;
      surface.path({ stroke }, (path) =>
        arrow(path, a.x + dx, a.y + dy, b.x - dx, b.y - dy, 0.65 * radius, 'open'),
      );
      if (isWrong(states[sender]) || !isWrong(states[sender + 1])) continue;
      // The boundary between two tasks is no failed handoff.
      if (states[sender] === PRODUCTIVE && states[sender + 1] === EARLIER_WRONG) continue;
      const [x, y] = [(a.x + b.x) / 2, (a.y + b.y) / 2];
      const opacity = states[sender + 1] === WRONG ? 1 : 0.45;
      surface.path({ fill: palette.paper }, (path) => circle(path, x, y, radius));
      surface.path({ stroke: orange, width: 2.2, opacity }, (path) => cross(path, x, y, 0.75 * radius));
    }
    drawAgents(surface, palette, placement, states);
    return `${formatCount(data.n - 1, 'handoff')} per task`;
  },
};
