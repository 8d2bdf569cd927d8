/** What happened inside a team on each of its recent tasks. The stage shows many beside the one that it replays. */
import type { TaskReplay } from '../../engine/contract/replay.ts';
import { CONTAMINATED, PROPAGATED } from '../../engine/contract/results.ts';
import { OPEN, RIGHT, WRONG } from '../../engine/contract/work.ts';

export interface PartTally {
  /** A spoiled part is wrong because another one is. */
  state: 'right' | 'wrong' | 'spoiled' | 'missing';
  isByExpert: boolean;
}

export interface TaskTally {
  isSolved: boolean;
  isLostAtHandoff: boolean;
  /** Of the answers before any debate: how many are right, and how many share each mistake, the largest first. */
  right: number;
  mistakes: number[];
  /** Whether a vote on those answers is right. */
  winsVote: boolean;
  /** Empty for a task of more than MAX_TALLIED_PARTS. */
  parts: PartTally[];
}

export const MAX_TALLIED_PARTS = 8;

/** The number of agents that first gave each answer. Of equally common answers, the earliest comes first. */
function countVotes({ attempts, debates }: TaskReplay): [result: number, votes: number][] {
  const debatedAt = debates.at(0)?.to ?? Infinity;
  const first = attempts.filter(({ from }) => from < debatedAt);
  const votes = new Map<number, number>();
  for (const result of new Map(first.map((attempt) => [attempt.agent, attempt.result])).values())
    if (result !== OPEN && result !== WRONG) votes.set(result, (votes.get(result) ?? 0) + 1);
  return [...votes].sort(([, a], [, b]) => b - a);
}

function stateOfPart(result: number, code: number): PartTally['state'] {
  if (result === RIGHT) return 'right';
  if (result === OPEN) return 'missing';
  return code === PROPAGATED || code === CONTAMINATED ? 'spoiled' : 'wrong';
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
    right: votes.find(([result]) => result === RIGHT)?.[1] ?? 0,
    mistakes: votes.filter(([result]) => result !== RIGHT).map(([, count]) => count),
    winsVote: votes.at(0)?.[0] === RIGHT,
    parts: steps.length > MAX_TALLIED_PARTS ? [] : tallyParts(replay),
  };
}
