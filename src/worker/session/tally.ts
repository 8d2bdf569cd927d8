/**
 * Summarizes what happened inside a team on one task. The stage, which is the view that replays a team's
 * work, shows such summaries for many recent tasks. A part is one step of a task.
 */
import type { TaskReplay } from '../../engine/contract/replay.ts';
import { CONTAMINATED, PROPAGATED } from '../../engine/contract/results.ts';
import { OPEN, RIGHT, WRONG } from '../../engine/contract/work.ts';

export interface PartTally {
  /** A spoiled part is wrong because another one is. */
  state: 'right' | 'wrong' | 'spoiled' | 'missing';
  /** Whether the last agent to attempt it specializes in its skill. */
  isByExpert: boolean;
}

export interface TaskTally {
  isSolved: boolean;
  isLostAtHandoff: boolean;
  /** How many agents answered correctly before any debate. Answers are counted only for a task of one step. */
  right: number;
  /** How many gave each wrong answer, the most common first. */
  mistakes: number[];
  /** Whether a vote on those answers is right. */
  winsVote: boolean;
  /** Empty for a task of more than MAX_TALLIED_PARTS. */
  parts: PartTally[];
}

export const MAX_TALLIED_PARTS = 8;

/** The number of agents that first gave each answer. Of equally common answers, the earliest comes first. */
function countVotes({ attempts, debates }: TaskReplay): { result: number; count: number }[] {
  const debatedAt = debates.at(0)?.to ?? Infinity;
  const beforeDebate = attempts.filter(({ from }) => from < debatedAt);
  // An agent's last attempt replaces its earlier ones.
  const resultByAgent = new Map(beforeDebate.map(({ agent, result }) => [agent, result]));
  const votes = new Map<number, number>();
  // A result is RIGHT or the number of a specific mistake. OPEN and WRONG name no answer.
  for (const result of resultByAgent.values())
    if (result !== OPEN && result !== WRONG) votes.set(result, (votes.get(result) ?? 0) + 1);
  return Array.from(votes, ([result, count]) => ({ result, count })).sort((a, b) => b.count - a.count);
}

/** `cause` is the step's failure code, which says why a result is wrong. */
function stateOfPart(result: number, cause: number): PartTally['state'] {
  if (result === RIGHT) return 'right';
  if (result === OPEN) return 'missing';
  return cause === PROPAGATED || cause === CONTAMINATED ? 'spoiled' : 'wrong';
}

function tallyParts({ steps, attempts, specialties }: TaskReplay): PartTally[] {
  return steps.map(({ result, code, skill }, step) => {
    const author = attempts.findLast((attempt) => attempt.step === step)?.agent ?? -1;
    return { state: stateOfPart(result, code), isByExpert: specialties?.[author] === skill };
  });
}

export function tallyTask(replay: TaskReplay): TaskTally {
  const { causes, steps } = replay;
  const votes = steps.length === 1 ? countVotes(replay) : [];
  return {
    isSolved: causes.length === 0,
    isLostAtHandoff: causes.at(0)?.kind === 'stateLost',
    right: votes.find(({ result }) => result === RIGHT)?.count ?? 0,
    mistakes: votes.filter(({ result }) => result !== RIGHT).map(({ count }) => count),
    winsVote: votes.at(0)?.result === RIGHT,
    parts: steps.length > MAX_TALLIED_PARTS ? [] : tallyParts(replay),
  };
}
