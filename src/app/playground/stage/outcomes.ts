/** Divides a run's tasks by why they were solved or failed, from its metrics. */
import { greatest, max } from 'd3';
import type { TaskOutcome, TaskReplay } from '../../../engine/contract/replay.ts';
import type { BarPart } from '../../views/stage/draw/figures.ts';

/** The percentage of tasks solved: by a team, and by attempts at a benchmark. */
const TEAM_SCORE = 'environment.allRight';
const ATTEMPT_SCORE = 'environment.success';
/** A relay's score: the percentage of items that arrive intact. */
const INTACT = 'architecture.intact';
const NOT_CHOSEN = 'environment.notChosen';
const SHARED = 'architecture.sharedMistakes';
const CORRECTED = 'architecture.votesCorrected';
const SPOILED = 'architecture.votesSpoiled';
/** A smaller percentage rounds to 0. */
const MIN_PERCENT = 0.5;
/** Fewer spoiled tasks than this share of the saved ones count among the other failures. */
const MIN_SPOILED_SHARE = 0.25;

/** A metric's value in one run, or NaN. */
export type ReadMetric = (id: string) => number;
export type Team = Pick<TaskReplay, 'agents' | 'rule'>;

export interface ComparedRun {
  read: ReadMetric;
  /** Unknown until the run has finished a task. */
  team?: Team | null;
}

interface Reason {
  /** Follows the percentage, as in "18% lost at a handoff". */
  label: string;
  /** Of all tasks. */
  percent: number;
  /** The task lacks a part, instead of having a wrong one. */
  isMissing?: boolean;
  outcome: TaskOutcome;
}

/** `solved`, `lost` and `failed` add up to 100%. */
export interface Outcomes {
  solved: number;
  solvedLabel?: string;
  /** Those of the solved tasks that a plain vote would have failed. */
  saved?: Reason;
  /** The failures that are particular to the way of working. */
  lost?: Reason;
  /** All other failures. */
  failed: Reason;
}

/** By metric, why a team fails besides a plain error. */
const TEAM_REASONS: Readonly<Record<string, Omit<Reason, 'percent'>>> = {
  'architecture.failedByStateLost': { label: 'lost at a handoff', outcome: 'stateLost' },
  'architecture.failedByOverlooked': { label: 'overlook a part', outcome: 'overlooked', isMissing: true },
  'architecture.failedByDeadline': { label: 'run out of time', outcome: 'deadline', isMissing: true },
  'architecture.failedByBudget': { label: 'run out of tokens', outcome: 'budget', isMissing: true },
  'architecture.failedByCrash': { label: 'lost in a crash', outcome: 'crash', isMissing: true },
};

/** The rules that can overrule a vote on the first answers. */
const OVERRULERS: Partial<Record<NonNullable<Team['rule']>, string>> = {
  check: 'the checker',
  debate: 'debate',
  cascade: 'the strong model',
};

export const countsTasks = (score: string): boolean => score === TEAM_SCORE || score === ATTEMPT_SCORE;

const withRest = (solved: number, lost?: Reason): Outcomes => ({
  solved,
  lost,
  failed: {
    label: lost && lost.percent >= MIN_PERCENT ? 'fail otherwise' : 'wrong',
    outcome: 'failed',
    percent: 100 - solved - (lost?.percent ?? 0),
  },
});

/** One wrong part fails a task, so a few wrong parts fail many. */
function explainErrors(read: ReadMetric): Reason {
  const percent = read('architecture.failedByError');
  const wrongParts = Math.round(100 - read('environment.stepsRight'));
  const label = wrongParts >= 5 ? `fail, as ${wrongParts}% of parts are wrong` : 'get a part wrong';
  return { label, percent, outcome: 'error' };
}

/** The commonest reason in any run is named in all of them, so that the rows can be compared. */
function splitTeamTasks({ read }: ComparedRun, runs: readonly ComparedRun[]): Outcomes {
  const peakOf = (metric: string): number => max(runs, (other) => other.read(metric)) ?? 0;
  const present = Object.keys(TEAM_REASONS).filter((metric) => peakOf(metric) >= MIN_PERCENT);
  const named = greatest(present, peakOf);
  const solved = read(TEAM_SCORE);
  if (!named) return withRest(solved, explainErrors(read));
  return withRest(solved, { ...TEAM_REASONS[named], percent: read(named) });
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
  const lost: Reason = { label: 'lost', percent: 100 - solved, outcome: 'failed', isMissing: true };
  return { ...withRest(solved, lost), solvedLabel: 'intact' };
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

/** The parts of a score's bar that round to at least 1%, each with the filter that finds its tasks. */
export function listOutcomeParts(outcomes: Outcomes): BarPart[] {
  const { saved, lost, failed, solvedLabel = 'solved' } = outcomes;
  const shares = roundShares(outcomes);
  const parts: BarPart[] = [];
  const add = (
    kind: BarPart['kind'],
    percent: number,
    label: string,
    has: TaskOutcome,
    lacks?: TaskOutcome,
  ): void => {
    if (percent > 0) parts.push({ kind, share: percent / 100, outcome: { label, percent, has, lacks } });
  };
  add('right', shares.solved, solvedLabel, 'solved', saved?.outcome);
  if (saved) add('saved', shares.saved, saved.label, saved.outcome);
  if (lost) add(lost.isMissing ? 'missing' : 'wrong', shares.lost, lost.label, lost.outcome);
  add('other', shares.failed, failed.label, failed.outcome, lost?.outcome);
  return parts;
}
