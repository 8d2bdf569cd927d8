/**
 * Everything that a team did on one finished task. A team reports it with `host.log.finished`, and the page's stage
 * animates it. `from` and `to` are always start and end times, in simulated seconds, and never agents.
 */
import type { Cause, CauseKind } from './causes.ts';

export interface ReplayEvent {
  agent: number;
  from: number;
  to: number;
}

export interface ReplayAttempt extends ReplayEvent {
  step: number;
  /** RIGHT (work.ts), or a number that identifies the error, also when it has propagated to another step. */
  result: number;
  /** Why the result is wrong, if it is. With "copied", the agent adopted it without any work. */
  cause: CauseKind;
  /** The agent from which the step was handed off or the result was copied, or -1. */
  source: number;
  /** Null if there are no tests. */
  hasPassedTests: boolean | null;
}

export interface ReplayReview extends ReplayEvent {
  step: number;
  /** The result under review. */
  result: number;
  isRejected: boolean;
  isByTests: boolean;
  /** The number of attempts that had ended, which orders reviews among them. */
  attemptsBefore: number;
}

export interface ReplayMessage {
  /** The id of its `MessageKind`. */
  kind: string;
  sender: number;
  /** Of a broadcast, the first MAX_REPLAY_RECIPIENTS. */
  recipients: number[];
  steps: readonly number[];
  from: number;
  to: number;
}

export const MAX_REPLAY_RECIPIENTS = 64;

export interface ReplayStep {
  /** The skill type that it needs. */
  skill: number;
  /** The submitted result, numbered like those of the attempts. */
  result: number;
  /** That result by its cause, such as OVERLOOKED or PROPAGATED: see results.ts. */
  code: number;
}

/** How a team is connected, and what decides between several results. */
export interface TeamStructure {
  /** Under an orchestrator, all to all, or one after another. Absent: the agents do not talk to each other. */
  links?: 'tree' | 'mesh' | 'line';
  /**
   * - `vote`: the commonest answer wins.
   * - `lead`: a vote that stops once one answer is `lead` votes ahead.
   * - `check`: a checker picks an answer.
   * - `cascade`: a strong model is asked only if the cheap answers differ.
   * - `debate`: the agents read each other's answers before they vote.
   * - `join`: the answers are concatenated unchecked.
   */
  rule?: 'vote' | 'lead' | 'check' | 'cascade' | 'debate' | 'join';
  lead?: number;
  /** The workers of a tree also check each other. */
  hasPeerChecks?: boolean;
}

/**
 * How a task ended. `saved` and `spoiled` compare its answer with a plain vote on the first answers. A `caught` task was
 * solved with a step that one agent overlooked, and a `misrouted` one failed at a specialist in another skill.
 */
export type TaskOutcome =
  | 'solved'
  | 'failed'
  | 'saved'
  | 'spoiled'
  | 'sharedMistake'
  | 'notChosen'
  | 'caught'
  | 'misrouted'
  | CauseKind;

export interface OutcomeFilter {
  has: TaskOutcome;
  lacks?: TaskOutcome;
}

export const hasOutcome = ({ outcomes = [] }: TaskReplay, { has, lacks }: OutcomeFilter): boolean =>
  outcomes.includes(has) && !(lacks && outcomes.includes(lacks));

export interface TaskReplay extends TeamStructure {
  serial: number;
  startedAt: number;
  endedAt: number;
  agents: number;
  /** -1 if there is none. */
  orchestrator: number;
  /** By agent: whom it reports to, in a tree with managers. */
  managers?: readonly number[];
  /** By agent: the skill type at which it is best, or -1. Only for small teams whose tasks need several. */
  specialties?: readonly number[];
  /** On a benchmark: the agents that have the strong model, and the price of a call in cents. */
  models?: { strong: readonly number[]; cheapPrice: number; strongPrice: number };
  dishonest: readonly number[];
  /** If one agent worked alone, as when all others were down: its team. The task itself then has no links or rule. */
  absentTeam?: TeamStructure & Pick<TaskReplay, 'orchestrator' | 'dishonest'>;
  /** An agent that was down from the start has a crash at `startedAt`. */
  crashes: readonly { agent: number; at: number }[];
  steps: readonly ReplayStep[];
  /** The steps that the first agent overlooked, and a teammate noticed. */
  caught?: readonly number[];
  /** The periods in which agents read the task. */
  readings: readonly ReplayEvent[];
  /** In the order in which they ended. */
  attempts: readonly ReplayAttempt[];
  /** Attempts that a crash cut short. */
  aborted: readonly (ReplayEvent & { step: number })[];
  reviews: readonly ReplayReview[];
  /** Rounds in which the agents read each other's answers to a step. */
  debates: readonly { step: number; from: number; to: number }[];
  messages: readonly ReplayMessage[];
  /** Why the task failed, root cause first. Empty if it was solved. */
  causes: readonly Cause[];
  /** Every outcome under which the task counts. */
  outcomes?: readonly TaskOutcome[];
  /** Each step rewrites the same item, instead of adding a part. */
  isRelay?: boolean;
}

/** Any task stands for its whole team, also one that was left to a single agent. */
export const teamOf = (task: TaskReplay): TaskReplay => ({ ...task, ...task.absentTeam });

type Assignment = Pick<ReplayAttempt, 'agent' | 'step'>;

export const isMatched = ({ specialties, steps }: TaskReplay, { agent, step }: Assignment): boolean =>
  specialties?.[agent] === steps[step].skill;

/** Whether a step went to a specialist in another skill. */
export const isMisrouted = (replay: TaskReplay, assignment: Assignment): boolean =>
  (replay.specialties?.[assignment.agent] ?? -1) >= 0 && !isMatched(replay, assignment);

/** The tasks that have the same outcomes and, if a handoff lost them, were lost at the same agent. */
export interface TaskGroup {
  count: number;
  latest: TaskReplay;
}

export interface FlowQuery {
  /** The tasks that ended after `from` and by `to` are counted. */
  from: number;
  to: number;
  /** Ascending times, between each two of which one task is sampled. */
  times: readonly number[];
}

/** Many tasks at once. */
export interface TaskFlow {
  groups: TaskGroup[];
  /** The share of the attempts that an expert in the step's skill made. NaN without attempts. */
  matchedShare: number;
  /** The last task to end in each period, if any did. */
  sample: (TaskReplay | null)[];
}
