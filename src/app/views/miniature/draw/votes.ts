/** A miniature (a small animated picture of a run) of LLM agents that vote on the same tasks. */
import { bisectRight, range } from 'd3';
import type { MatrixScene, SceneStyle } from '../../../../engine/contract/scene.ts';
import { OPEN, RIGHT, WORKING } from '../../../../engine/contract/work.ts';
import type { RunData } from '../../../session/runData.ts';
import { formatCount } from '../../../common/format.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import { matrixPanel } from '../../environment/draw/matrix.ts';
import { ScenePainter } from '../../environment/draw/scenePainter.ts';
import type { Miniature } from './miniature.ts';

const SHOWN_TASKS = 10;
const VOTE_ROW_HEIGHT = 17;
const MAX_ANSWER_HEIGHT = 16;
const RIGHT_ANSWER: SceneStyle = { label: '', colour: 'blue', pale: true };
const RIGHT_VOTE: SceneStyle = { label: '', colour: 'blue' };
const WRONG_ANSWER: SceneStyle = { label: '', colour: 'wrong' };

/** The outcomes of one task, as result codes such as `RIGHT`. */
interface Ballot {
  /** By agent. */
  answers: number[];
  vote: number;
}

/** The latest decided tasks of one step each: the answer of every agent, and the vote. */
function latestBallots(data: RunData, time: number): Ballot[] {
  const { submissions, activities, stepArrivals } = data.recording;
  // In the recording's columns, `piece` is the index of a task step and `account` is the type of an activity.
  const end = bisectRight(submissions.at, time);
  const rows = range(Math.max(0, end - SHOWN_TASKS), end);
  const ballots = new Map(
    rows.map((row) => [
      submissions.piece[row],
      { answers: new Array<number>(data.n).fill(OPEN), vote: submissions.result[row] },
    ]),
  );
  const firstTaskArrivedAt = stepArrivals[submissions.piece[rows[0]]] ?? time;
  data.forEachActivity(firstTaskArrivedAt, time, (row) => {
    const ballot = ballots.get(activities.piece[row]);
    if (ballot && activities.account[row] === WORKING)
      ballot.answers[activities.agent[row]] = activities.result[row];
  });
  return [...ballots.values()];
}

const toAnswerMatrix = (ballots: readonly Ballot[], agentCount: number): MatrixScene => ({
  kind: 'matrix',
  label: 'Votes',
  columns: ballots.map(() => ''),
  rows: range(agentCount).map((agent) => ({
    label: '',
    cells: ballots.map(({ answers }) => ({ style: answers[agent] === RIGHT ? RIGHT_ANSWER : WRONG_ANSWER })),
  })),
});

/** A row per agent and a column per task, above the result of each vote. */
export const votes: Miniature = {
  showsMechanism(data, time) {
    const ballots = latestBallots(data, time);
    return ballots.length === SHOWN_TASKS && ballots.some(({ vote }) => vote !== RIGHT);
  },
  draw(surface, { data, time, palette, size }) {
    const ballots = latestBallots(data, time);
    const scene = toAnswerMatrix(ballots, data.n);
    const height = Math.min(size.height - VOTE_ROW_HEIGHT, MAX_ANSWER_HEIGHT * data.n);
    const top = (size.height - VOTE_ROW_HEIGHT - height) / 2;
    const context = { data, palette, time, until: time, range: { from: 0, to: time }, agent: -1 };
    matrixPanel(context, scene).draw(surface, { x: 0, y: top, width: size.width, height });
    const bottom = top + height + 2;
    surface.path({ stroke: palette.muted }, (path) => segment(path, 0, bottom, size.width, bottom));
    const painter = new ScenePainter(surface, palette);
    const columnWidth = size.width / ballots.length;
    for (const [column, { vote }] of ballots.entries()) {
      const centre = { x: (column + 0.5) * columnWidth, y: bottom + 9 };
      painter.drawDisc(centre, 6, vote === RIGHT ? RIGHT_VOTE : WRONG_ANSWER, vote === RIGHT ? '' : '×');
    }
    return `${formatCount(data.n, 'voter')}, ${ballots.length} questions`;
  },
};
