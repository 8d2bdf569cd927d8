/** Runs the trials that show what would improve the present result. */
import { greatest, sort } from 'd3';
import { meanOf } from '../../analysis/statistics/interval.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { isBetter, type Rules } from '../judge.ts';
import { listCandidates } from './candidates.ts';
import { SEEDS_FOR_FINISHING } from './causes.ts';
import { listPriceMetrics, wordPrice } from './price.ts';
import type { Ranking } from './ranking.ts';
import {
  type Candidate,
  countFinished,
  isComplete,
  type Trial,
  type TrialRunner,
  type TrialSetup,
} from './trials.ts';

const MAX_OFFERED = 2;
const DURATION = 'world.seconds';
/** A percentage must gain this many points. */
const MIN_POINTS = 5;
/** Any other measure must gain this share of its value. After harm, a remedy must also win back this share of it. */
const MIN_SHARE = 0.1;

export interface Remedy extends Candidate {
  trial: Trial;
  /** "43% more machine time" or "No extra messages". */
  price?: string;
}

export interface Remedies {
  now: Trial;
  /** How many candidates were run to the end. */
  tried: number;
  /** The best first. */
  offered: readonly Remedy[];
}

const listResults = ({ outcomes }: Trial): number[] => outcomes.filter((outcome) => outcome !== null);

const finishedShare = (trial: Trial): number => countFinished(trial) / trial.outcomes.length;

/** The mean of the finished runs, signed so that more is better. */
const scoreOf = (trial: Trial, { better }: Rules): number =>
  (better === 'more' ? 1 : -1) * meanOf(listResults(trial));

/** Whether the visitor's changes have clearly made the result worse. */
export function hasDoneHarm({ before, now, basis, isGapClear }: Ranking, rules: Rules): boolean {
  if (!isGapClear || rules.isNeutral) return false;
  if (basis === 'finished') return finishedShare(now) < finishedShare(before);
  return scoreOf(now, rules) < scoreOf(before, rules);
}

function finishesMoreOften(trial: Trial, now: Trial): boolean {
  const [a, b] = [trial, now].map(({ outcomes }) => outcomes.map((value) => (value === null ? 0 : 100)));
  return isBetter(a, b, { better: 'more', isPercent: true });
}

/** A remedy with unfinished runs has no mean that could gain. */
function gainsEnough(trial: Trial, now: Trial, before: Trial | undefined, rules: Rules): boolean {
  if (!isComplete(trial) || countFinished(now) === 0) return false;
  const score = scoreOf(now, rules);
  const harm = before && isComplete(before) ? scoreOf(before, rules) - score : 0;
  const needed = Math.max(rules.isPercent ? MIN_POINTS : MIN_SHARE * Math.abs(score), MIN_SHARE * harm);
  return scoreOf(trial, rules) - score >= needed;
}

/** Over the seeds in which the present has a result. `trial` must have one in all. */
function leads(trial: Trial, now: Trial, rules: Rules): boolean {
  const paired = listResults(trial).filter((_, seed) => now.outcomes[seed] !== null);
  return isBetter(paired, listResults(now), rules);
}

/** A storm of messages can use up a run's events in its first moments, which then say nothing of the rest. */
const endsEarly = ({ means }: Trial, { seconds = 0 }: TrialSetup): boolean => means[DURATION] < seconds / 2;

/** A mean is promised as the curve will show it after Try. A share of finished runs keeps its further seeds. */
const onSeedsOfCurve = (trial: Trial, { seeds }: TrialSetup): Trial =>
  isComplete(trial) ? { ...trial, outcomes: trial.outcomes.slice(0, seeds) } : trial;

/** Undefined if the present has no trial, or if nothing says which results are better. */
export async function findRemedies(runner: TrialRunner, setup: TrialSetup): Promise<Remedies | undefined> {
  const { present, start, rules } = setup;
  if (rules.isNeutral) return undefined;
  const run = (scenario: Scenario, seeds: number): Promise<Trial | undefined> =>
    setup.run(runner, scenario, { seeds, metrics: [DURATION, ...listPriceMetrics(setup, scenario)] });
  const [before, usual] = await Promise.all([setup.run(runner, start), run(present, setup.seeds)]);
  if (!usual) return undefined;
  const moreSeeds = Math.max(setup.seeds, SEEDS_FOR_FINISHING);
  const seeds = isComplete(usual) ? setup.seeds : moreSeeds;
  const now = seeds === setup.seeds ? usual : await run(present, seeds);
  if (!now) return undefined;

  const helps = async (scenario: Scenario, trial: Trial): Promise<boolean> => {
    if (finishesMoreOften(trial, now)) return true;
    if (!gainsEnough(trial, now, before, rules)) return false;
    if (leads(trial, now, rules)) return true;
    // On a curve's few seeds a real gain may be in doubt, and the page would then say that nothing helps.
    const [more, moreNow] = await Promise.all([run(scenario, moreSeeds), run(present, moreSeeds)]);
    if (!more || !moreNow) return false;
    return gainsEnough(more, moreNow, before, rules) && leads(more, moreNow, rules);
  };
  let tried = 0;
  const tryCandidate = async (candidate: Candidate): Promise<Remedy[]> => {
    const trial = await run(candidate.scenario, seeds);
    if (!trial || (endsEarly(trial, setup) && !endsEarly(now, setup))) return [];
    tried += 1;
    if (!(await helps(candidate.scenario, trial))) return [];
    return [{ ...candidate, trial: onSeedsOfCurve(trial, setup), price: wordPrice(setup, now, trial) }];
  };
  const compare = (a: Remedy, b: Remedy): number =>
    finishedShare(a.trial) - finishedShare(b.trial) || scoreOf(a.trial, rules) - scoreOf(b.trial, rules);
  const best: Remedy[] = [];
  // One group at a time, so that the first are finished if the time runs out.
  for (const group of listCandidates(setup)) {
    const found = greatest((await Promise.all(group.map(tryCandidate))).flat(), compare);
    if (found) best.push(found);
  }
  return { now, tried, offered: sort(best, (a, b) => compare(b, a)).slice(0, MAX_OFFERED) };
}
