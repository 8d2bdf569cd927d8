/** Divides a run's tasks by why they were solved or failed, from its metrics. */
import { greatest, sum } from 'd3';
import {
  hasOutcome,
  type TaskGroup,
  type TaskOutcome,
  type TaskReplay,
} from '../../../../engine/contract/replay.ts';
import type { Branch } from '../../../views/stage/draw/figures.ts';

/** The percentage of tasks solved: by a team, and by attempts at a benchmark. */
const TEAM_SCORE = 'environment.allRight';
const ATTEMPT_SCORE = 'environment.success';
export const TASK_SCORES = [ATTEMPT_SCORE, TEAM_SCORE];
const WRONG_PART = 'architecture.failedByError';
/** A relay's score: the percentage of items that arrive intact. */
const INTACT = 'architecture.intact';
const NOT_CHOSEN = 'environment.notChosen';
const SHARED = 'architecture.sharedMistakes';
const CORRECTED = 'architecture.votesCorrected';
const SPOILED = 'architecture.votesSpoiled';
/** A smaller percentage rounds to 0. */
const MIN_PERCENT = 0.5;
/** A run that is behind by fewer points may be so by chance. */
const MIN_EXCESS = 4;
/** Fewer spoiled tasks than this share of the saved ones count among the other failures. */
const MIN_SPOILED_SHARE = 0.25;

/** A metric's value in one run, or NaN. */
export type ReadMetric = (id: string) => number;
type Team = Pick<TaskReplay, 'agents' | 'rule' | 'specialties'>;

export interface ComparedRun {
  read: ReadMetric;
  /** Unknown until the run has finished a task. */
  team?: Team | null;
  /** Its recorded tasks, where they have been counted. */
  groups?: readonly TaskGroup[];
}

interface Reason {
  /** Follows the percentage, as in "18% lost at a handoff". */
  label: string;
  /** Of all tasks. */
  percent: number;
  outcome: TaskOutcome;
}

/** `solved`, `lost` and `failed` add up to 100%. */
export interface Outcomes {
  solved: number;
  solvedLabel?: string;
  /** Heads the solved branch where "Solved" does not fit what is counted. */
  solvedName?: string;
  /** Those of the solved tasks that a plain vote would have failed, or in which a teammate caught an omission. */
  saved?: Reason;
  /** The failures that are particular to the way of working. */
  lost?: Reason;
  /** All other failures. */
  failed: Reason;
}

/** By metric, why a team fails besides a plain error. */
const TEAM_REASONS: Readonly<Record<string, Omit<Reason, 'percent'>>> = {
  'architecture.failedByStateLost': { label: 'lost at a handoff', outcome: 'stateLost' },
  'architecture.failedByOverlooked': { label: 'overlook a part', outcome: 'overlooked' },
  'architecture.failedByDeadline': { label: 'run out of time', outcome: 'deadline' },
  'architecture.failedByBudget': { label: 'run out of tokens', outcome: 'budget' },
  'architecture.failedByCrash': { label: 'lost in a crash', outcome: 'crash' },
};

/** The rules that can overrule a vote on the first answers. */
const OVERRULERS: Partial<Record<NonNullable<Team['rule']>, string>> = {
  check: 'the checker',
  debate: 'debate',
  cascade: 'the strong model',
};

export const countsTasks = (score: string): boolean => TASK_SCORES.includes(score);

const withRest = (solved: number, lost?: Reason): Outcomes => ({
  solved,
  lost,
  failed: {
    label: lost && lost.percent >= MIN_PERCENT ? 'fail otherwise' : 'wrong',
    outcome: 'failed',
    percent: 100 - solved - (lost?.percent ?? 0),
  },
});

/** Of the recorded tasks with one outcome, the share that also has another. */
function shareOf({ groups = [] }: ComparedRun, part: TaskOutcome, whole: TaskOutcome): number {
  const count = (has: TaskOutcome): number =>
    sum(groups, (group) => (hasOutcome(group.latest, { has }) ? group.count : 0));
  return count(part) / Math.max(1, count(whole));
}

/** One wrong part fails a task, so a few wrong parts fail many. */
function explainErrors(run: ComparedRun): Reason {
  const percent = run.read(WRONG_PART);
  const misrouted = percent * shareOf(run, 'misrouted', 'error');
  if (misrouted > 0) return { label: 'fail at a wrong expert', percent: misrouted, outcome: 'misrouted' };
  if (run.team?.specialties?.every((skill) => skill < 0) && run.groups)
    return { label: 'fail at a generalist', percent, outcome: 'error' };
  return { label: 'get a part wrong', percent, outcome: 'error' };
}

/** Where parts are routed by skill, a rare other failure would hide what the routing does. */
function findOwnReason({ read, team }: ComparedRun): Reason | undefined {
  const metric = greatest(Object.keys(TEAM_REASONS), (id) => read(id));
  return metric && read(metric) >= (team?.specialties ? MIN_EXCESS : MIN_PERCENT)
    ? { ...TEAM_REASONS[metric], percent: read(metric) }
    : undefined;
}

/** Every run makes plain errors, so they are named only where they put it behind, or if no run has another reason. */
function splitTeamTasks(run: ComparedRun, runs: readonly ComparedRun[]): Outcomes {
  const solved = run.read(TEAM_SCORE);
  const best = greatest(runs, ({ read }) => read(TEAM_SCORE)) ?? run;
  const own = findOwnReason(run);
  const excess = Math.min(run.read(WRONG_PART) - best.read(WRONG_PART), best.read(TEAM_SCORE) - solved);
  const blamesErrors = excess > Math.max(MIN_EXCESS, own?.percent ?? 0) || !runs.some(findOwnReason);
  const lost = blamesErrors ? explainErrors(run) : own;
  const caught = solved * shareOf(run, 'caught', 'solved');
  // Routing, a crash or a limit is then what the picture is about.
  const hasOtherSubject =
    run.team?.specialties || (own && own.outcome !== 'overlooked' && own.outcome !== 'stateLost');
  if (caught === 0 || hasOtherSubject) return withRest(solved, lost);
  return {
    ...withRest(solved, lost && lost.percent >= MIN_SPOILED_SHARE * caught ? lost : undefined),
    saved: { label: 'saved by a teammate', percent: caught, outcome: 'caught' },
    solvedLabel: 'solved without a catch',
  };
}

/** A vote's failures are explained in the terms of what it is compared with. */
function explainVote(read: ReadMetric, runs: readonly ComparedRun[]): Reason | undefined {
  const rules = new Set(runs.map(({ team }) => team?.rule));
  // A debate's row names only what the debate changed, so a reason in this row alone would read as a difference.
  if (rules.has('debate')) return undefined;
  if (rules.has('check') || Number.isNaN(read(SHARED)))
    return { label: 'right, but outvoted', percent: read(NOT_CHOSEN), outcome: 'notChosen' };
  return { label: 'lost to matching mistakes', percent: read(SHARED), outcome: 'sharedMistake' };
}

function splitAttempts({ read, team }: ComparedRun, runs: readonly ComparedRun[]): Outcomes {
  const solved = read(ATTEMPT_SCORE);
  if (!team || team.agents === 1) return withRest(solved);
  if (team.rule === 'vote' || team.rule === 'lead') return withRest(solved, explainVote(read, runs));
  const overruler = team.rule && OVERRULERS[team.rule];
  if (!overruler || Number.isNaN(read(CORRECTED)))
    return withRest(solved, {
      label: 'right, but not chosen',
      percent: read(NOT_CHOSEN),
      outcome: 'notChosen',
    });
  const saved: Reason = { label: `saved by ${overruler}`, percent: read(CORRECTED), outcome: 'saved' };
  const spoiled: Reason = { label: `spoiled by ${overruler}`, percent: read(SPOILED), outcome: 'spoiled' };
  const offsetsGain = spoiled.percent >= MIN_SPOILED_SHARE * saved.percent;
  return { ...withRest(solved, offsetsGain ? spoiled : undefined), saved, solvedLabel: 'solved either way' };
}

function splitItems({ read }: ComparedRun): Outcomes {
  const solved = read(INTACT);
  const lost: Reason = { label: 'lost', percent: 100 - solved, outcome: 'failed' };
  return { ...withRest(solved, lost), solvedLabel: 'intact', solvedName: 'Intact' };
}

/** For one of the `runs`. Undefined if `score` does not count tasks, or while it has no value. */
export function readOutcomes(score: string, runs: readonly ComparedRun[], run: number): Outcomes | undefined {
  const split = { [TEAM_SCORE]: splitTeamTasks, [ATTEMPT_SCORE]: splitAttempts, [INTACT]: splitItems }[score];
  const outcomes = split?.(runs[run], runs);
  if (!outcomes || Number.isNaN(outcomes.solved)) return undefined;
  // A user's own architecture measures no reasons.
  return Number.isNaN(outcomes.failed.percent) ? withRest(outcomes.solved) : outcomes;
}

/** Whole percentages that add up to 100. */
export function roundShares({
  solved,
  saved,
  lost,
}: Outcomes): Record<'solved' | 'saved' | 'lost' | 'failed', number> {
  const solvedCount = Math.round(solved);
  const savedCount = Math.min(solvedCount, Math.round(saved?.percent ?? 0));
  const lostCount = Math.min(100 - solvedCount, Math.round(lost?.percent ?? 0));
  return {
    solved: solvedCount - savedCount,
    saved: savedCount,
    lost: lostCount,
    failed: 100 - solvedCount - lostCount,
  };
}

/** The branches of a score's river that round to at least 1%, each with the filter that finds its tasks. */
export function listBranches(outcomes: Outcomes): Branch[] {
  const { saved, lost, failed, solvedLabel = 'solved' } = outcomes;
  const shares = roundShares(outcomes);
  const parts: Branch[] = [];
  const add = (
    kind: Branch['kind'],
    percent: number,
    label: string,
    has: TaskOutcome,
    lacks?: TaskOutcome,
  ): void => {
    const name = kind === 'right' ? outcomes.solvedName : undefined;
    if (percent > 0) parts.push({ kind, name, outcome: { label, percent, has, lacks } });
  };
  add('right', shares.solved, solvedLabel, 'solved', saved?.outcome);
  if (saved) add('saved', shares.saved, saved.label, saved.outcome);
  if (lost) add('lost', shares.lost, lost.label, lost.outcome);
  add('other', shares.failed, failed.label, failed.outcome, lost?.outcome);
  return parts;
}
