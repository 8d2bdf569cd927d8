/**
 * Runs one trial of Check and finds the properties that it breaks. A trial has a period of faults and new work, and
 * then time to settle, after which the program must have met its goals. `judgeTrial` is the entry point.
 *
 * In an aimed trial an adversary times the faults by what the program does. The world has a `verdict` only if the run
 * was stopped, for example by a broken safety property or by an error in the program.
 */
import type { Command } from '../../engine/contract/command.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import { type ProgramModule, programErrorIn, type ProtocolGoal } from '../../engine/contract/program.ts';
import type { Resumable } from '../../engine/contract/resumable.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { advanceResumable } from '../../engine/kernel/advanceResumable.ts';
import { World } from '../../engine/kernel/world.ts';
import { assembleParts } from '../../engine/open.ts';
import { completing } from '../../engine/scenario/parse.ts';
import { type Baseline, CHECK_DEFAULTS, type CheckSettings, ERROR_PROPERTY } from '../check.ts';
import { readMetrics } from '../../analysis/studies/metrics.ts';
import { Adversary } from './adversary.ts';
import { findUnexplainedReply } from './linearizability/recordsHistory.ts';
import type { CheckPlan } from './plan.ts';
import type { Strategy } from './strategy.ts';
import { commandsOf, scenarioOf, type Step, type Trial } from './trial.ts';

export interface Failure {
  time: number;
  text: string;
}

/** The id of a property, and how a run broke it. */
type BrokenProperty = [id: string, failure: Failure];

export interface TrialResult {
  /** With all its steps, so that it needs no strategy. */
  trial: Trial;
  world: World;
  scenario: Scenario;
  commands: Command[];
  /** By property id. */
  failures: Map<string, Failure>;
}

/** Events and messages in one trial. It keeps a check with an unsuitable scenario from taking hours. */
const MAX_EVENTS = 1_000_000;
/** Among thousands of runs, a correct randomized protocol is slow in some. By default it gets this long. */
const MAX_SETTLE_SECONDS = 120;
/** An aimed trial ends when its goals are met twice in a row at this interval. */
const GOAL_POLL_SECONDS = 1;

/** Follows a run, and notes when its messages last moved and when they exceeded the budget. */
class TrialRun {
  readonly world: World;
  lastMessageAt = 0;
  overBudgetAt: number | null = null;
  private readonly plan: CheckPlan;
  private messageEvents = 0;
  private adversary: Adversary | null = null;

  constructor(plan: CheckPlan, world: World) {
    this.plan = plan;
    this.world = world;
  }

  /** Returns false if a violation or the work limit stopped the run. */
  *advance(until: number): Resumable<boolean> {
    const { world, plan } = this;
    const observe = (): boolean => {
      const { sent, delivered, dropped } = world.transport;
      if (sent + delivered + dropped > this.messageEvents) this.lastMessageAt = world.now;
      this.messageEvents = sent + delivered + dropped;
      if (sent > (plan.settings.maxMessages ?? Infinity)) this.overBudgetAt ??= world.now;
      this.adversary?.observe();
      // True would stop the run.
      return false;
    };
    const hasArrived = yield* advanceResumable(
      world,
      until,
      MAX_EVENTS - world.handled,
      observe,
      plan.isLate,
    );
    observe();
    return hasArrived && world.verdict === null;
  }

  /** Runs until the faults end, under an adversary. Returns its steps. */
  *attack(strategy: Strategy, end: number): Resumable<Step[]> {
    const { world } = this;
    yield* world.startup.advanceResumable(MAX_EVENTS);
    const adversary = (this.adversary = new Adversary(world, strategy, end));
    adversary.observe();
    for (;;) {
      const action = adversary.takeScheduledAction();
      const isRunning = yield* this.advance(action?.time ?? end);
      if (!isRunning || !action) break;
      action.act();
    }
    this.adversary = null;
    // A partition that remains ends with the other faults.
    if (world.links.sides && world.now === end) world.addCommand({ time: end, do: 'heal' });
    return adversary.steps;
  }

  /** Continues until the goals have been met for a moment. Returns false if the run stopped. */
  *awaitGoals(from: number, until: number): Resumable<boolean> {
    let time = from;
    let timesMet = 0;
    while (timesMet < 2 && time < until) {
      time = Math.min(until, time + GOAL_POLL_SECONDS);
      if (!(yield* this.advance(time))) return false;
      timesMet = this.findUnmetGoals().length === 0 ? timesMet + 1 : 0;
      if (this.world.isIdle) break;
    }
    return true;
  }

  /** A sentence for each goal that is not met now. */
  findUnmetGoals(): [ProtocolGoal, string][] {
    // The program is the protocol, which is the first layer.
    const [{ module, state, host }] = this.world.layers;
    return this.plan.goals.flatMap((goal): [ProtocolGoal, string][] => {
      const text = (module as ProgramModule).describeUnmetGoal(state, host, goal);
      return text === null ? [] : [[goal, text]];
    });
  }
}

/** The property and the failure that stopped a run early. */
function explainStop({ verdict, now }: World, { properties }: CheckPlan): BrokenProperty {
  if (!verdict) {
    const text = `The run needs more than ${MAX_EVENTS} events and messages; expected fewer agents or longer timers.`;
    return [ERROR_PROPERTY, { time: now, text }];
  }
  const { violation } = verdict;
  const broken = properties.find(({ id }) => id === violation?.invariant.toLowerCase().replace(' ', '-'));
  return violation && broken
    ? [broken.id, { time: now, text: violation.text }]
    : [ERROR_PROPERTY, { time: now, text: programErrorIn(verdict) ?? verdict.text }];
}

/** Repeats the trial with the baseline learner, and without messages. Returns a sentence if the program falls short. */
function* compareWithBaseline(
  plan: CheckPlan,
  result: TrialResult,
  baseline: Baseline,
): Resumable<string | null> {
  const { world, scenario, commands } = result;
  const { learner, metric, share, needsMessages } = baseline;
  function* repeat(changed: Scenario, events = commands): Resumable<[World, number]> {
    const other = new World(yield* assembleParts(yield* completing(changed)), events);
    yield* new TrialRun(plan, other).advance(world.now);
    return [other, (yield* readMetrics(other, [metric]))[metric]];
  }
  const own = (yield* readMetrics(world, [metric]))[metric];
  const [other, reference] = yield* repeat({ ...scenario, learner });
  if (Number.isNaN(reference))
    throw new RangeError(`check.baseline.metric: "${metric}"; expected a metric of the scenario`);
  const name = other.layer('learner')?.module.label;
  if (!(own <= share * reference))
    return `The program has ${formatNumber(own)} and the baseline (${name}) has ${formatNumber(reference)}; expected at most ${formatNumber(share * reference)}.`;
  if (!needsMessages) return null;
  const cuts = Array.from(
    { length: scenario.agents },
    (_, agent): Command => ({ time: 0, do: 'isolate', agent }),
  );
  const [, alone] = yield* repeat(scenario, [...cuts, ...commands.filter((one) => one.do !== 'heal')]);
  if (own < alone) return null;
  return `The program has ${formatNumber(own)}, and ${formatNumber(alone)} if every message is lost; expected the agents to gain from their messages.`;
}

/** Gives the program its time to recover. Returns the goals that it misses, unless the run stops first. */
function* settle(
  plan: CheckPlan,
  run: TrialRun,
  trial: Trial,
  lastFaultAt: number,
): Resumable<BrokenProperty[] | 'stopped'> {
  const { world } = run;
  const hasDefaultDeadline = plan.settings.settleSeconds === undefined;
  const { settleSeconds = CHECK_DEFAULTS.settleSeconds } = plan.settings;
  const end = lastFaultAt + settleSeconds;
  const endsEarly = hasDefaultDeadline && trial.isAimed && plan.goals.length > 0;
  const isRunning = yield* endsEarly ? run.awaitGoals(lastFaultAt, end) : run.advance(end);
  if (!isRunning) return 'stopped';
  // A run without further events has been stuck since its last message.
  const idleSince = world.transport.sent > 0 ? run.lastMessageAt : end;
  const time = world.isIdle ? idleSince : world.now;
  const ending = world.isIdle
    ? 'No message or timer is left to change that.'
    : `It is ${settleSeconds} s ${describeStart(lastFaultAt)}.`;
  const unmet = run.findUnmetGoals();
  if (unmet.length === 0) return [];
  if (hasDefaultDeadline) {
    // A goal that is met late is no failure, unless the user has set the time to settle.
    const isStillRunning = yield* run.awaitGoals(end, lastFaultAt + MAX_SETTLE_SECONDS);
    if (!isStillRunning && world.verdict) return 'stopped';
  }
  // A goal fails only if it is still unmet, and is reported as it stood when the time to settle was over.
  const remaining = run.findUnmetGoals().map(([goal]) => goal);
  return unmet
    .filter(([goal]) => remaining.includes(goal))
    .map(([goal, text]) => [goal, { time, text: [text, ending, ...(world.graph.warnings ?? [])].join(' ') }]);
}

const describeStart = (lastFaultAt: number): string =>
  lastFaultAt > 0 ? 'after the last fault or new work' : 'after the start';

/** A trial with a `strategy` gets its steps from the adversary as it runs. One without replays its own steps. */
export function* judgeTrial(plan: CheckPlan, { strategy, ...given }: Trial): Resumable<TrialResult> {
  const scenario = scenarioOf(plan, given);
  const world = new World(yield* assembleParts(yield* completing(scenario)), commandsOf(given));
  const run = new TrialRun(plan, world);
  const trial = strategy ? { ...given, steps: yield* run.attack(strategy, given.faultSeconds) } : given;
  const commands = commandsOf(trial);
  const failures = new Map<string, Failure>();
  const result = { trial, world, scenario, commands, failures };
  const lastFaultAt = commands.reduce((latest, { time, until = 0 }) => Math.max(latest, time, until), 0);
  // Budgets do not apply to an aimed trial, whose faults are chosen to do the most harm.
  const { maxLatency, maxMessages, baseline } = trial.isAimed ? ({} as CheckSettings) : plan.settings;

  if (maxLatency !== undefined && (yield* run.advance(lastFaultAt + maxLatency)))
    for (const [, text] of run.findUnmetGoals())
      failures.set('latency', {
        time: world.now,
        text: `${text} It is ${maxLatency} s ${describeStart(lastFaultAt)}.`,
      });
  const unmet = world.verdict === null ? yield* settle(plan, run, trial, lastFaultAt) : 'stopped';

  // A repeated delivery or commit does not stop the run, and only leaves a note.
  const duplicate = world.notes.find(({ kind, tone }) => kind === 'duplicate' && tone === 'bad');
  if (duplicate) failures.set('duplicates', duplicate);
  if (maxMessages !== undefined && run.overBudgetAt !== null) {
    const text = `The agents send ${world.transport.sent} messages; expected at most ${maxMessages}.`;
    failures.set('messages', { time: run.overBudgetAt, text });
  }
  if (unmet === 'stopped') {
    const [property, failure] = explainStop(world, plan);
    failures.set(property, failure);
    return result;
  }

  for (const [goal, failure] of unmet) failures.set(goal, failure);
  const reply = plan.workload === 'requests' ? findUnexplainedReply(world) : null;
  if (reply) failures.set('linearizability', reply);
  const text = baseline ? yield* compareWithBaseline(plan, result, baseline) : null;
  if (text !== null) failures.set('baseline', { time: world.now, text });
  return result;
}
