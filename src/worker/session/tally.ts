/** What happened inside a team over its recent tasks. The stage piles it up beside the one task that it replays. */
import type { TaskReplay } from '../../engine/contract/replay.ts';
import { OPEN, RIGHT, WRONG } from '../../engine/contract/work.ts';
import type { ReplayLog } from '../../engine/session/replayLog.ts';

export interface PartCount {
  right: number;
  wrong: number;
}

export interface Tally {
  tasks: number;
  /** For each task that failed by a lost handoff, the agent that should have received it. */
  lostBy: number[];
  /** Failed tasks whose answer several agents gave. */
  sharedMistakes: number;
  /** Failed tasks on which an agent had the right answer. */
  passedOver: number;
  /** Agents that gave no answer, summed over the tasks. */
  unasked: number;
  /** Tasks that were solved although a vote on the first answers would have failed, and the reverse. */
  rescued: number;
  spoiled: number;
  /** Attempts by a specialist in the step's skill, and by any other agent. */
  byExperts: PartCount;
  byOthers: PartCount;
}

/** Of equally common answers, the earliest wins. */
function findMostCommon(results: readonly number[]): number | undefined {
  const votes = new Map<number, number>();
  for (const result of results)
    if (result !== OPEN && result !== WRONG) votes.set(result, (votes.get(result) ?? 0) + 1);
  return [...votes].sort(([, a], [, b]) => b - a).at(0)?.[0];
}

function countAnswers(tally: Tally, { agents, attempts, debates, steps: [submitted] }: TaskReplay): void {
  const debatedAt = debates.at(0)?.to ?? Infinity;
  const first = attempts.filter(({ from }) => from < debatedAt);
  const results = [...new Map(first.map(({ agent, result }) => [agent, result])).values()];
  const winsVote = findMostCommon(results) === RIGHT;
  tally.unasked += agents - results.length;
  if (submitted.result === RIGHT) {
    if (!winsVote) tally.rescued++;
    return;
  }
  if (winsVote) tally.spoiled++;
  if (results.includes(RIGHT)) tally.passedOver++;
  const isAnswer = submitted.result !== OPEN && submitted.result !== WRONG;
  if (isAnswer && results.filter((result) => result === submitted.result).length > 1) tally.sharedMistakes++;
}

function countTask(tally: Tally, replay: TaskReplay): void {
  const { causes, steps, attempts, specialties } = replay;
  tally.tasks++;
  if (causes.at(0)?.kind === 'stateLost') tally.lostBy.push(causes[0].agent);
  if (steps.length === 1) countAnswers(tally, replay);
  if (!specialties) return;
  for (const { agent, step, result } of attempts) {
    const parts = specialties[agent] === steps[step].skill ? tally.byExperts : tally.byOthers;
    parts[result === RIGHT ? 'right' : 'wrong']++;
  }
}

/** Counts over the last `count` tasks up to `maxSerial` that had finished by `time`. */
export function tallyTasks(log: ReplayLog, time: number, maxSerial: number, count: number): Tally {
  const tally: Tally = {
    tasks: 0,
    lostBy: [],
    sharedMistakes: 0,
    passedOver: 0,
    rescued: 0,
    spoiled: 0,
    unasked: 0,
    byExperts: { right: 0, wrong: 0 },
    byOthers: { right: 0, wrong: 0 },
  };
  let replay = log.find(time, maxSerial);
  while (replay && tally.tasks < count) {
    countTask(tally, replay);
    replay = log.find(time, replay.serial - 1);
  }
  return tally;
}
