/**
 * The grid of a team's latest votes, with a row per agent and a column per vote. A vote is on one step of a
 * task or, if the ballot has `models`, on a whole task of a benchmark that cheap and strong models attempt.
 * A ballot is the record of one vote: each agent's result (`byAgent`) and the submitted one (`winner`). A result is
 * OPEN (no attempt), RIGHT, NO_ANSWER, or the number of a particular error.
 */
import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixRow, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { OPEN, RIGHT } from '../../../../contract/work.ts';
import { type Ballot, type History, MAX_SCENE_AGENTS, SHOWN_BALLOTS } from './history.ts';
import { NO_ANSWER } from './modelAttempts.ts';
import type { TeamValues } from './params.ts';

const CORRECT: SceneStyle = { label: 'Correct', colour: 'blue', pale: true };
const WRONG: SceneStyle = { label: 'Wrong', colour: 'wrong', glyph: '×' };
const LETTERED: SceneStyle = { ...WRONG, label: 'Wrong (same letter, same answer)', glyph: 'a' };
/** Pale, so that only the mistakes that cost a task stand out. */
const OVERRULED: SceneStyle = { ...WRONG, label: 'Wrong, but overruled', pale: true };
const SUBMITTED_CORRECT: SceneStyle = { label: 'Correct', colour: 'blue', glyph: '✓' };
const MISSING: SceneStyle = { label: 'No answer', colour: 'grey', pale: true, glyph: '–' };
const NOT_ASKED: SceneStyle = { label: 'Not asked', colour: 'grey', pale: true, glyph: '·' };
const HARD: SceneStyle = {
  label: 'Hard task: an attempt is more likely wrong than correct',
  colour: 'ink',
  glyph: '!',
};

const isBenchmark = ({ models }: Ballot): boolean => models !== undefined;

const isUnanimous = ({ byAgent, winner }: Ballot): boolean => byAgent.every((result) => result === winner);

type NameAgent = (agent: number) => string;

/** Empty until there has been a vote. */
export function teamScenes(
  { ballots }: History,
  host: Host,
  nameAgent: NameAgent,
  { voting, correlation }: Pick<TeamValues, 'voting' | 'correlation'>,
): MatrixScene[] {
  const latest = ballots.at(-1);
  if (!latest) return [];
  const columns = alignRight(
    ballots.map(({ name }) => name),
    '',
  );
  // Agents that always think alike give one answer, however many they are.
  if (correlation === 1 && host.n > 1 && !isBenchmark(latest) && ballots.every(isUnanimous)) {
    const rows = [{ ...createSubmittedRow(ballots, false), label: 'Answer', agent: 0 }];
    return [
      {
        kind: 'matrix',
        label: 'Votes',
        caption: 'each voter gives the same answer',
        isLabelled: true,
        isDense: true,
        columns,
        rows,
      },
    ];
  }
  const isPluralityVote = latest.isPlurality && host.n > 1;
  const rows: MatrixRow[] = [];
  // Which tasks are hard depends on the model, so they are marked only if all agents have the same one.
  if (isBenchmark(latest) && !hasMixedModels(latest)) rows.push(createHardTasksRow(ballots));
  for (const agent of ballots[0].byAgent.keys()) {
    const cells = ballots.map((ballot) => createAnswerCell(ballot, ballot.byAgent[agent]));
    rows.push({ label: nameVoter(latest, agent, nameAgent), cells: alignRight(cells, null), agent });
  }
  if (host.n > 1) rows.push(createSubmittedRow(ballots, isPluralityVote));
  const omitted = host.n > MAX_SCENE_AGENTS ? `; first ${MAX_SCENE_AGENTS} of ${host.n} agents` : '';
  const caption = describeRule(latest, isPluralityVote, voting === 'record') + omitted;
  const isLabelled = isPluralityVote && voting !== 'record' && !omitted;
  return [{ kind: 'matrix', label: 'Votes', caption, isLabelled, isDense: true, columns, rows }];
}

/**
 * Pads a row on the left to the full width of the grid, so that the latest vote is always in the last column.
 */
const alignRight = <T>(row: readonly T[], blank: T): T[] => [
  ...new Array<T>(SHOWN_BALLOTS - row.length).fill(blank),
  ...row,
];

const hasMixedModels = ({ models = [] }: Ballot): boolean =>
  models.some(({ isStrong }) => isStrong !== models[0].isStrong);

function nameVoter(ballot: Ballot, agent: number, nameAgent: NameAgent): string {
  if (ballot.models?.[agent].isStrong) return `Strong ${agent}`;
  return hasMixedModels(ballot) ? `Cheap ${agent}` : nameAgent(agent);
}

function describeRule(ballot: Ballot, isPluralityVote: boolean, isWeighted: boolean): string {
  if (isBenchmark(ballot))
    return ballot.isCascade ? 'Strong gets only the disputed, harder tasks' : 'one column per task';
  if (!isPluralityVote) return 'one column per step';
  return isWeighted ? 'the answer with the most weight wins' : 'the most common answer wins';
}

const isError = (result: number): boolean => result !== OPEN && result !== RIGHT && result !== NO_ANSWER;

/** On a benchmark, or where a column's wrong answers differ, equal ones share a letter. */
function createAnswerCell(ballot: Ballot, result: number): MatrixCell {
  if (result === RIGHT) return { style: CORRECT };
  if (result === OPEN && isBenchmark(ballot)) return { style: NOT_ASKED };
  if (!isError(result)) return { style: MISSING };
  const distinctErrors = [...new Set([...ballot.byAgent, ballot.winner])].filter(isError);
  const isOverruled = ballot.winner === RIGHT;
  if (distinctErrors.length === 1 && !isBenchmark(ballot)) return { style: isOverruled ? OVERRULED : WRONG };
  const letter = String.fromCharCode('a'.charCodeAt(0) + distinctErrors.indexOf(result));
  return { style: isOverruled ? OVERRULED : LETTERED, text: letter };
}

/** The answers that the team submitted, with the tied votes on a benchmark marked. */
function createSubmittedRow(ballots: readonly Ballot[], isPluralityVote: boolean): MatrixRow {
  const cells = ballots.map((ballot): MatrixCell => {
    const cell =
      ballot.winner === RIGHT ? { style: SUBMITTED_CORRECT } : createAnswerCell(ballot, ballot.winner);
    const showsTie = isPluralityVote && isBenchmark(ballot) && ballot.isTie;
    return showsTie ? { ...cell, mark: 'Tie: the earliest answer wins' } : cell;
  });
  return {
    label: isPluralityVote ? 'Group vote' : 'Submitted',
    cells: alignRight(cells, null),
    isSummary: true,
  };
}

function createHardTasksRow(ballots: readonly Ballot[]): MatrixRow {
  const cells = ballots.map(({ models }) => (models?.[0].isHard ? { style: HARD } : null));
  return { label: 'Hard tasks', cells: alignRight(cells, null), isSummary: true };
}
