/**
 * Performs the runs of Check, which tests a user's program under random faults. A run's number determines its trial
 * (its seed, size and faults), so any thread can repeat it, and shrink it to a smaller failure.
 */
import { atOnce, type Resumable } from '../../engine/contract/resumable.ts';
import { Chance } from '../../engine/math/chance.ts';
import type { CheckRunner, RunOutcome } from '../runCheck.ts';
import type { CheckRequest } from '../check.ts';
import { judgeTrial, type TrialResult } from './judge.ts';
import { complexityOf, tallyOf, workOf } from './measures.ts';
import { type CheckPlan, planCheck } from './plan.ts';
import { shrink } from './shrink.ts';
import { pick } from './strategy.ts';
import { drawAimedTrial, drawPlainTrial, isAimedRun, type Trial } from './trial.ts';

/** Runs resumable work to its end. `start` receives a function that tells the work when to yield. */
type Finish = <T>(request: CheckRequest, start: (isLate?: () => boolean) => Resumable<T>) => T;

function* drawTrial(plan: CheckPlan, run: number): Resumable<Trial> {
  const seed = (plan.scenario.seed % 2 ** 32) + run;
  const agents = pick(new Chance(seed, 'size'), plan.sizes);
  return isAimedRun(plan, run, agents)
    ? drawAimedTrial(plan, seed, agents)
    : yield* drawPlainTrial(plan, seed, agents);
}

const outcomeOf = (plan: CheckPlan, result: TrialResult): RunOutcome => ({
  broken: [...result.failures.keys()],
  agents: result.world.n,
  tally: tallyOf(plan, result, Infinity),
  complexity: complexityOf(result),
  work: workOf(result),
});

/** One thread's part of a check. */
export function createCheckRunner(finish: Finish = (_request, start) => atOnce(start())): CheckRunner {
  const withPlan = <T>(request: CheckRequest, work: (plan: CheckPlan) => Resumable<T>): T =>
    finish(request, function* (isLate) {
      return yield* work(yield* planCheck(request, isLate));
    });
  return {
    listProperties: (request) => [...finish(request, (isLate) => planCheck(request, isLate)).properties],
    perform: (request, runs) =>
      withPlan(request, function* (plan) {
        const outcomes: RunOutcome[] = [];
        for (const run of runs) {
          const trial = yield* drawTrial(plan, run);
          const result = yield* judgeTrial(plan, trial);
          outcomes.push(outcomeOf(plan, result));
        }
        return outcomes;
      }),
    shrink: (request, run, property) =>
      withPlan(request, function* (plan) {
        return yield* shrink(plan, yield* drawTrial(plan, run), property);
      }),
  };
}
