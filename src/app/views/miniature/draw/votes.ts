/** A miniature (a small animated picture of a run) of LLM agents that vote on the same tasks. */
import { bisectRight, range, sum } from 'd3';
import type { MatrixCell, MatrixScene, SceneStyle } from '../../../../engine/contract/scene.ts';
import { LISTENING, OPEN, RIGHT, WORKING, WRONG } from '../../../../engine/contract/work.ts';
import type { RunData } from '../../../session/runData.ts';
import { formatCount } from '../../../common/format.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import { matrixPanel } from '../../environment/draw/matrix.ts';
import { ScenePainter } from '../../environment/draw/scenePainter.ts';
import { type Miniature, readSetting } from './miniature.ts';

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
  /** The agents whose answers a checker rejected. */
  rejected: Set<number>;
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
      {
        answers: new Array<number>(data.n).fill(OPEN),
        rejected: new Set<number>(),
        vote: submissions.result[row],
      },
    ]),
  );
  const firstTaskArrivedAt = stepArrivals[submissions.piece[rows[0]]] ?? time;
  data.forEachActivity(firstTaskArrivedAt, time, (row) => {
    const ballot = ballots.get(activities.piece[row]);
    if (ballot && activities.account[row] === WORKING)
      ballot.answers[activities.agent[row]] = activities.result[row];
    else if (activities.account[row] === LISTENING && activities.result[row] === WRONG)
      ballot?.rejected.add(activities.agent[row]);
  });
  return [...ballots.values()];
}

const hasChecker = (data: RunData): boolean => readSetting(data, 'strategy') === 'checker';

/** Whether the correct answer won although most were wrong. */
const isRescued = ({ answers, vote }: Ballot): boolean =>
  vote === RIGHT && 2 * answers.filter((answer) => answer === RIGHT).length < answers.length;

/** A rejected answer leaves a gap. */
function toCell({ answers, rejected }: Ballot, agent: number): MatrixCell | null {
  if (rejected.has(agent)) return null;
  return { style: answers[agent] === RIGHT ? RIGHT_ANSWER : WRONG_ANSWER };
}

const toAnswerMatrix = (ballots: readonly Ballot[], agentCount: number): MatrixScene => ({
  kind: 'matrix',
  label: 'Votes',
  columns: ballots.map(() => ''),
  rows: range(agentCount).map((agent) => ({
    label: '',
    cells: ballots.map((ballot) => toCell(ballot, agent)),
  })),
});

/** A row per agent and a column per task, above the result of each vote. */
export const votes: Miniature = {
  showsMechanism(data, time) {
    const ballots = latestBallots(data, time);
    if (hasChecker(data) && data.n > 2 && !ballots.some(isRescued)) return false;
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
    const rejections = sum(ballots, ({ rejected }) => rejected.size);
    if (hasChecker(data)) return `${formatCount(rejections, 'answer')} thrown out`;
    return `${formatCount(data.n, 'voter')}, ${ballots.length} questions`;
  },
};
