/**
 * Shrinks a failing trial of Check to a small counterexample. A run with fewer agents is a different run, so those
 * are searched afresh. Faults are then removed from the same run by delta debugging (Zeller & Hildebrandt, IEEE TSE
 * 28(2), 2002). `shrink` is the entry point.
 *
 * A trial's `steps` are its faults and new requests, and its `rates` are the network's, such as that of loss. In an
 * aimed trial an adversary times the faults, and in a plain one they are random.
 */
import type { Resumable } from '../../engine/contract/resumable.ts';
import { type Counterexample, listTally } from '../check.ts';
import { type Failure, judgeTrial, type TrialResult } from './judge.ts';
import { complexityOf, tallyOf, workOf } from './measures.ts';
import { type CheckPlan, tryAssembling } from './plan.ts';
import { canAim, drawAimedTrial, drawPlainTrial, scenarioOf, type Trial } from './trial.ts';

const MIN_AGENTS = 2;
/** Limits for each number of agents, and for each run from which faults are removed. */
const SEARCH = { trials: 300, events: 150_000, failures: 20 };
const REMOVAL_EVENTS = 100_000;
/** Faults are removed from this many of the simplest runs, because the very simplest does not always shrink best. */
const REDUCED_RUNS = 3;
/** Keeps the seeds of the search apart from those of the check. */
const SEED_STRIDE = 100_003;
/** These properties set a bound for the given number of agents and amount of work. */
const BUDGETS = ['messages', 'latency', 'baseline'];

type FailingTrial = TrialResult & { failure: Failure };

const byComplexity = (a: FailingTrial, b: FailingTrial): number => complexityOf(a) - complexityOf(b);

/** The sizes that are searched are 2, 3, 4, 5, 10, 20 and so on. */
const nextSize = (agents: number): number => (agents < 5 ? agents + 1 : 2 * agents);

class Shrinker {
  private readonly plan: CheckPlan;
  private readonly property: string;
  private readonly isBudget: boolean;
  /** The cost of all trials so far, in simulated events. */
  private eventCount = 0;

  constructor(plan: CheckPlan, property: string) {
    this.plan = plan;
    this.property = property;
    this.isBudget = BUDGETS.includes(property);
  }

  /** Runs a trial. Returns null unless it breaks the property. */
  *judge(trial: Trial): Resumable<FailingTrial | null> {
    const result = yield* judgeTrial(this.plan, trial);
    const failure = result.failures.get(this.property);
    this.eventCount += workOf(result);
    return failure ? { ...result, failure } : null;
  }

  /**
   * `reseeded` is the first failing trial with a new seed and number of agents. A trial that `isLikeFirst` reuses its
   * adversary's strategy, or is plain if it had none. Any other trial gets a newly drawn adversary.
   */
  private *drawTrial(reseeded: Trial, { isLikeFirst }: { isLikeFirst: boolean }): Resumable<Trial> {
    const { plan } = this;
    const { seed, agents, isAimed } = reseeded;
    if (this.isBudget || !canAim(plan, agents)) return yield* drawPlainTrial(plan, seed, agents);
    if (!isLikeFirst) return drawAimedTrial(plan, seed, agents);
    return isAimed ? reseeded : yield* drawPlainTrial(plan, seed, agents);
  }

  /** Failures with this many agents. Half of the trials reuse the strategy that has already worked. */
  private *search(first: Trial, agents: number): Resumable<FailingTrial[]> {
    const { plan } = this;
    const found: FailingTrial[] = [];
    const limit = this.eventCount + SEARCH.events;
    for (let i = 1; i <= SEARCH.trials && this.eventCount < limit && found.length < SEARCH.failures; i++) {
      const seed = first.seed + i * SEED_STRIDE;
      if (!(yield* tryAssembling(scenarioOf(plan, { ...first, seed, agents })))) continue;
      const trial = yield* this.drawTrial({ ...first, seed, agents }, { isLikeFirst: i % 2 === 1 });
      const failing = yield* this.judge(trial);
      if (failing) found.push(failing);
    }
    return found;
  }

  /** Failures with as few agents as it can find. */
  *findFewestAgents(first: Trial, known: FailingTrial): Resumable<FailingTrial[]> {
    // A budget holds only for the given number of agents.
    const smallest = this.isBudget ? first.agents : MIN_AGENTS;
    for (let agents = smallest; agents < first.agents; agents = nextSize(agents)) {
      const found = yield* this.search(first, agents);
      if (found.length > 0) return found;
    }
    return [known, ...(yield* this.search(first, first.agents))];
  }

  /** The changed trial if it still fails, and otherwise `best`. Nothing is tried once `eventCount` has reached `limit`. */
  private *tryChange(best: FailingTrial, change: Partial<Trial>, limit: number): Resumable<FailingTrial> {
    if (this.eventCount >= limit) return best;
    return (yield* this.judge({ ...best.trial, ...change })) ?? best;
  }

  /** Tries to drop the steps after the failure, then the environment's further work, each rate, and the other steps. */
  *removeFaults(start: FailingTrial): Resumable<FailingTrial> {
    const limit = this.eventCount + REMOVAL_EVENTS;
    // Replaying the recorded steps drops the extra commands with which the adversary released held messages.
    let best = (yield* this.judge(start.trial)) ?? start;
    const failsAt = best.failure.time;
    const stepsBefore = best.trial.steps.filter(([{ time }]) => time <= failsAt);
    best = yield* this.tryChange(best, { steps: stepsBefore }, limit);
    if (best.trial.hasMoreWork && !this.isBudget)
      best = yield* this.tryChange(best, { hasMoreWork: false }, limit);
    for (const key of Object.keys(best.trial.rates)) {
      const { [key]: _removed, ...rates } = best.trial.rates;
      best = yield* this.tryChange(best, { rates }, limit);
    }
    for (;;) {
      const shorter = yield* this.removeSteps(best, limit);
      if (shorter.trial.steps.length === best.trial.steps.length) return shorter;
      best = shorter;
    }
  }

  /** One pass of delta debugging: tries to remove blocks of steps, and halves their size down to one step. */
  private *removeSteps(start: FailingTrial, limit: number): Resumable<FailingTrial> {
    let best = start;
    for (let size = start.trial.steps.length; size >= 1; size = Math.floor(size / 2))
      // From the end, because removing a step changes everything after it.
      for (let end = best.trial.steps.length; end > 0; end -= size) {
        const from = Math.max(0, end - size);
        best = yield* this.tryChange(best, { steps: best.trial.steps.toSpliced(from, end - from) }, limit);
      }
    return best;
  }
}

function summarize(plan: CheckPlan, result: FailingTrial): string {
  const { world, trial, failure } = result;
  const { updates, requests, ...faults } = tallyOf(plan, result, failure.time);
  const newWork = updates + requests > 1 ? listTally({ updates, requests }) : [];
  const parts = listTally(faults);
  if (trial.rates.reordering) parts.push('reordered messages');
  if (trial.steps.some(([{ path }]) => path === 'network.meanSeconds')) parts.push('a slow network');
  const agents = `${world.n} ${world.n === 1 ? 'agent' : 'agents'}`;
  return [agents, ...newWork, ...(parts.length > 0 ? parts : ['no faults'])].join(', ');
}

export function* shrink(plan: CheckPlan, trial: Trial, property: string): Resumable<Counterexample> {
  const shrinker = new Shrinker(plan, property);
  const known = yield* shrinker.judge(trial);
  if (!known)
    throw new RangeError(
      `The failure of "${property}" did not recur. Does a handler come close to its time limit?`,
    );
  const candidates = yield* shrinker.findFewestAgents(trial, known);
  const reduced: FailingTrial[] = [];
  for (const candidate of candidates.sort(byComplexity).slice(0, REDUCED_RUNS))
    reduced.push(yield* shrinker.removeFaults(candidate));
  const [best] = reduced.sort(byComplexity);
  const { scenario, commands, failure } = best;
  return { scenario, commands, time: failure.time, text: failure.text, summary: summarize(plan, best) };
}
