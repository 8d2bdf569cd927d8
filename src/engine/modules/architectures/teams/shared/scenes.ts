import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixRow, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { OPEN, RIGHT } from '../../../../contract/work.ts';
import { type Ballot, type History, MAX_SCENE_AGENTS, SHOWN_BALLOTS } from './history.ts';
import { NO_ANSWER } from './modelAttempts.ts';

const CORRECT: SceneStyle = { label: 'Correct answer', colour: 'blue', pale: true, glyph: '✓' };
const WRONG: SceneStyle = {
  label: 'Wrong answer; different letters are different answers',
  colour: 'wrong',
  glyph: 'a',
};
const MISSING: SceneStyle = { label: 'No answer', colour: 'grey', pale: true, glyph: '–' };
const NOT_ASKED: SceneStyle = { label: 'Not asked', colour: 'grey', pale: true, glyph: '·' };
const HARD: SceneStyle = {
  label: 'Hard task: an attempt is more likely wrong than correct',
  colour: 'ink',
  glyph: '!',
};

type NameAgent = (agent: number) => string;

const toLetter = (index: number): string => String.fromCharCode(65 + index);

const describeOmitted = ({ n }: Host): string =>
  n > MAX_SCENE_AGENTS ? `; first ${MAX_SCENE_AGENTS} of ${n} agents` : '';

const padStart = (cells: (MatrixCell | null)[], length: number): (MatrixCell | null)[] => [
  ...new Array<null>(length - cells.length).fill(null),
  ...cells,
];

/** A wrong answer gets a letter, which it shares with the equal answers in its column. */
function voteCell({ byAgent, winner, models }: Ballot, result: number): MatrixCell {
  if (result === RIGHT) return { style: CORRECT };
  if (result === OPEN && models) return { style: NOT_ASKED };
  if (result === OPEN || result === NO_ANSWER) return { style: MISSING };
  const errors = [...new Set([...byAgent, winner])].filter((one) => ![OPEN, RIGHT, NO_ANSWER].includes(one));
  return { style: WRONG, text: toLetter(errors.indexOf(result)).toLowerCase() };
}

function voteRow(label: string, ballots: readonly Ballot[], read: (ballot: Ballot) => number): MatrixRow {
  const cells = ballots.map((ballot) => voteCell(ballot, read(ballot)));
  return { label, cells: padStart(cells, SHOWN_BALLOTS) };
}

/** The answers that the team submitted, with the tied votes on a benchmark marked. */
function resultRow(ballots: readonly Ballot[], isVote: boolean): MatrixRow {
  const row = voteRow(isVote ? 'Group vote' : 'Submitted', ballots, ({ winner }) => winner);
  const cells = row.cells.map((cell, column) => {
    const ballot = ballots.at(column - SHOWN_BALLOTS);
    return cell && isVote && ballot?.models && ballot.isTie
      ? { ...cell, mark: 'Tie: the earliest answer wins' }
      : cell;
  });
  return { ...row, cells, isSummary: true };
}

function hardTasksRow(ballots: readonly Ballot[]): MatrixRow {
  const cells = ballots.map(({ models }) => (models?.[0].isHard ? { style: HARD } : null));
  return { label: 'Hard tasks', cells: padStart(cells, SHOWN_BALLOTS), isSummary: true };
}

/** Each agent's latest answers above the results of the votes. If all have one model, its hard tasks are marked. */
function votesScene({ ballots }: History, host: Host, nameAgent: NameAgent): MatrixScene {
  const names = ballots.map(({ name }) => name);
  const { isPlurality, isCascade, models } = ballots[ballots.length - 1];
  const isMixed = models?.some(({ isStrong }) => isStrong !== models[0].isStrong);
  const nameVoter = (agent: number): string => {
    if (models?.[agent].isStrong) return `Strong ${agent}`;
    return isMixed ? `Cheap ${agent}` : nameAgent(agent);
  };
  const rows = ballots[0].byAgent.map((_, agent) => ({
    ...voteRow(nameVoter(agent), ballots, ({ byAgent }) => byAgent[agent]),
    agent,
  }));
  const isVote = isPlurality && host.n > 1;
  const unit = models ? 'task' : 'step';
  const rule = isVote && !models ? 'the most common answer wins' : `one column per ${unit}`;
  const caption = models && isCascade ? 'Strong gets only the disputed, harder tasks' : rule;
  return {
    kind: 'matrix',
    label: 'Votes',
    caption: caption + describeOmitted(host),
    columns: [...new Array<string>(SHOWN_BALLOTS - names.length).fill(''), ...names],
    rows: [
      ...(models && !isMixed ? [hardTasksRow(ballots)] : []),
      ...rows,
      ...(host.n > 1 ? [resultRow(ballots, isVote)] : []),
    ],
  };
}

/**
 * The grid of the team's latest votes, with a row per agent and a column per vote. Empty until there has been
 * one.
 */
export const teamScenes = (history: History, host: Host, nameAgent: NameAgent): MatrixScene[] =>
  history.ballots.length > 0 ? [votesScene(history, host, nameAgent)] : [];
