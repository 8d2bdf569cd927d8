/** Divides a run's tasks by why they were solved or failed, from its metrics. */
import { greatest, max } from 'd3';
import type { TaskReplay } from '../../../engine/contract/replay.ts';
import { type Mark, pictograms } from './pictograms.ts';

/** The percentage of tasks solved: by a team, and by attempts at a benchmark. */
const TEAM_SCORE = 'environment.allRight';
const ATTEMPT_SCORE = 'environment.success';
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

export interface Reason {
  /** Follows the percentage, as in "18% lost at a handoff". */
  label: string;
  /** Of all tasks. */
  percent: number;
  /** The task lacks a part, instead of having a wrong one. */
  isMissing?: boolean;
  pictogram?: readonly Mark[];
}

/** `solved`, `lost` and `failed` add up to 100%. */
export interface Outcomes {
  solved: number;
  /** Those of the solved tasks that a plain vote would have failed. */
  saved?: Reason;
  /** The failures that are particular to the way of working. */
  lost?: Reason;
  /** All other failures. */
  failed: Reason;
}

const MISSING = { isMissing: true, pictogram: pictograms.missingPart() };
/** By metric, why a team fails besides a plain error. */
const TEAM_REASONS: Readonly<Record<string, Omit<Reason, 'percent'>>> = {
  'architecture.failedByStateLost': { label: 'lost at a handoff', pictogram: pictograms.handoff() },
  'architecture.failedByOverlooked': { label: 'overlook a part', ...MISSING },
  'architecture.failedByDeadline': { label: 'run out of time', ...MISSING },
  'architecture.failedByBudget': { label: 'run out of tokens', ...MISSING },
  'architecture.failedByCrash': { label: 'lost in a crash', ...MISSING },
};

/** A rule that can overrule a vote on the first answers, with pictograms of how it does so. */
interface Overruler {
  name: string;
  saves(agents: number): Mark[];
  spoils(agents: number): Mark[];
}

const OVERRULERS: Partial<Record<NonNullable<Team['rule']>, Overruler>> = {
  check: { name: 'the checker', saves: pictograms.checkSaves, spoils: pictograms.checkSpoils },
  debate: { name: 'debate', saves: pictograms.debateSaves, spoils: pictograms.debateSpoils },
  cascade: { name: 'the strong model', saves: pictograms.cascadeSaves, spoils: pictograms.cascadeSpoils },
};

export const countsTasks = (score: string): boolean => score === TEAM_SCORE || score === ATTEMPT_SCORE;

const withRest = (solved: number, lost?: Reason): Outcomes => ({
  solved,
  lost,
  failed: {
    label: lost && lost.percent >= MIN_PERCENT ? 'other' : 'wrong',
    percent: 100 - solved - (lost?.percent ?? 0),
  },
});

/** One wrong part fails a task, so a few wrong parts fail many. */
function explainErrors(read: ReadMetric): Reason {
  const percent = read('architecture.failedByError');
  const wrongParts = Math.round(100 - read('environment.stepsRight'));
  const ofTen = Math.round(wrongParts / 10);
  if (!(ofTen > 0)) return { label: 'get a part wrong', percent };
  return {
    label: `fail, as ${wrongParts}% of parts are wrong`,
    percent,
    pictogram: pictograms.wrongOfTen(ofTen),
  };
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
function explainVote(read: ReadMetric, agents: number, runs: readonly ComparedRun[]): Reason | undefined {
  const rules = new Set(runs.map(({ team }) => team?.rule));
  // A debate's row names only what the debate changed, so a reason in this row alone would read as a difference.
  if (rules.has('debate')) return undefined;
  if (rules.has('check') || Number.isNaN(read(SHARED)))
    return {
      label: 'right, but outvoted',
      percent: read(NOT_CHOSEN),
      pictogram: pictograms.outvoted(agents),
    };
  return { label: 'lost to a shared mistake', percent: read(SHARED), pictogram: pictograms.shared(agents) };
}

function splitAttempts({ read, team }: ComparedRun, runs: readonly ComparedRun[]): Outcomes {
  const solved = read(ATTEMPT_SCORE);
  if (!team || team.agents === 1) return withRest(solved);
  if (team.rule === 'vote' || team.rule === 'lead')
    return withRest(solved, explainVote(read, team.agents, runs));
  const overruler = team.rule && OVERRULERS[team.rule];
  if (!overruler || Number.isNaN(read(CORRECTED)))
    return withRest(solved, { label: 'right, but not chosen', percent: read(NOT_CHOSEN) });
  const saved = {
    label: `saved by ${overruler.name}`,
    percent: read(CORRECTED),
    pictogram: overruler.saves(team.agents),
  };
  const spoiled = { label: 'spoiled', percent: read(SPOILED), pictogram: overruler.spoils(team.agents) };
  const offsetsGain = spoiled.percent >= MIN_SPOILED_SHARE * saved.percent;
  return { ...withRest(solved, offsetsGain ? spoiled : undefined), saved };
}

/** For one of the `runs`. Undefined if `score` does not count tasks, or while it has no value. */
export function readOutcomes(score: string, runs: readonly ComparedRun[], run: number): Outcomes | undefined {
  if (!countsTasks(score)) return undefined;
  const outcomes = (score === TEAM_SCORE ? splitTeamTasks : splitAttempts)(runs[run], runs);
  if (Number.isNaN(outcomes.solved)) return undefined;
  // A user's own architecture measures no reasons.
  return Number.isNaN(outcomes.failed.percent) ? withRest(outcomes.solved) : outcomes;
}

/** Whole percentages that add up to 100. */
export function roundShares({ solved, saved, lost }: Outcomes): Record<keyof Outcomes, number> {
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

export interface OutcomeLabel {
  kind: 'saved' | 'lost' | 'failed';
  /** A whole percentage. */
  count: number;
  text: string;
}

/** The reasons that round to at least 1%. */
export function labelOutcomes(outcomes: Outcomes): OutcomeLabel[] {
  const counts = roundShares(outcomes);
  return (['saved', 'lost', 'failed'] as const).flatMap((kind) => {
    const reason = outcomes[kind];
    return reason && counts[kind] > 0 ? { kind, count: counts[kind], text: reason.label } : [];
  });
}

export const describeOutcomes = (outcomes: Outcomes | undefined): string[] =>
  outcomes ? labelOutcomes(outcomes).map(({ count, text }) => `${count}% ${text}`) : [];
