/**
 * Check tests a user's program in many runs with random faults. This draws one such run, called a trial. A plain
 * trial has faults at random times. In an aimed trial, an adversary times them by what the program does. Either way
 * the faults become ordinary commands, so that any trial can be replayed in the Playground.
 *
 * "Work" is updates or client requests. A budget is a bound that the user has set, such as `maxMessages`.
 */
import type { Command } from '../../engine/contract/command.ts';
import type { Value } from '../../engine/contract/params.ts';
import type { Resumable } from '../../engine/contract/resumable.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { Chance } from '../../engine/math/chance.ts';
import { assembleParts } from '../../engine/open.ts';
import { completing } from '../../engine/scenario/parse.ts';
import { CHECK_DEFAULTS, type FaultKind } from '../check.ts';
import type { CheckPlan } from './plan.ts';
import { drawStrategy, pick, type Strategy } from './strategy.ts';

/** A fault with its repair, or a piece of new work. Shrinking removes its commands together. */
export type Step = readonly Command[];

export interface Trial {
  seed: number;
  agents: number;
  /** When faults and new work stop. */
  faultSeconds: number;
  /** The network's probabilities while faults last, by parameter, such as `{ loss: 0.1 }`. */
  rates: Readonly<Record<string, number>>;
  /** The environment's parameters for its clients, such as their timeout. */
  clients: Readonly<Record<string, Value>>;
  /** False if the environment creates only its first update or request. */
  hasMoreWork: boolean;
  /** An aimed trial's faults follow what the program does. A plain trial's are independent of it. */
  isAimed: boolean;
  steps: readonly Step[];
  /** Adds the steps while the trial runs. Absent once they are known. */
  strategy?: Strategy;
}

/** The adversary looks at every message in flight, which is too slow with more agents. */
const MAX_AIMED_AGENTS = 32;
/** One run in this many is plain, and the others are aimed. */
const PLAIN_EVERY = 10;
/** An episode is a crash or a partition with its repair. */
const MAX_EPISODES = 12;
/** The updates or requests that a plain trial adds. */
const PLAIN_WORK = 6;
/** The choices for a probability of the network. */
const RATES = [0.05, 0.1, 0.2, 0.3];
/** The network's parameter for each kind of fault. */
const RATE_PARAMETERS = { loss: 'loss', duplication: 'duplication', delay: 'reordering' } as const;
/** Half of the crashes are so short that messages from before them arrive after the restart. */
const QUICK_RESTART_SECONDS = 0.05;
const LONGEST_EPISODE_SHARE = 0.4;
/**
 * How long faults last, in multiples of the program's timeout. Consensus on one value is reached in the first rounds,
 * but a log's bugs need several leaders.
 */
const FAULT_TIMEOUTS = { consensus: [1.5, 2, 3, 5], other: [3, 5, 10, 15] };
const FAULT_SECONDS = { min: 2, max: 60 };
/** The clients' timeout in seconds once faults end. It is short, so that they soon find the leader. */
const CALM_CLIENT_TIMEOUT = 0.5;

const roundTime = (seconds: number): number => Math.round(100 * seconds) / 100;

function drawEpisode(kind: FaultKind, size: number, faultSeconds: number, chance: Chance): Step {
  // Protocols do most of their work early, so early faults are more likely.
  const share = chance.uniform() * chance.uniform();
  const start = roundTime(share * faultSeconds);
  const isQuick = kind === 'crash' && chance.flip(0.5);
  const seconds =
    QUICK_RESTART_SECONDS + (isQuick ? 0 : chance.uniform() * LONGEST_EPISODE_SHARE * faultSeconds);
  const end = roundTime(Math.min(faultSeconds, start + seconds));
  if (kind === 'crash') {
    const agent = chance.below(size);
    return [
      { time: start, do: 'crash', agent },
      { time: end, do: 'restart', agent },
    ];
  }
  const groups = Array.from({ length: size }, () => chance.below(2));
  // Neither side may be empty.
  groups[0] = 1 - groups[size - 1];
  return [
    { time: start, do: 'partition', groups },
    { time: end, do: 'heal' },
  ];
}

/** Adds crashes without a restart. Half of the time they come before any message has arrived. */
function withMinorityDown(
  episodes: readonly Step[],
  size: number,
  faultSeconds: number,
  chance: Chance,
): Step[] {
  const first = chance.below(size);
  const down = Array.from({ length: Math.floor((size - 1) / 2) }, (_, offset) => (first + offset) % size);
  const time = chance.flip(0.5) ? 0 : roundTime(chance.uniform() * faultSeconds);
  const others = episodes.filter(([{ agent = -1 }]) => !down.includes(agent));
  return [...others, ...down.map((agent): Step => [{ time, do: 'crash', agent }])];
}

/** The clients' parameters that the user has not set. Few keys make requests conflict. */
function drawClients({ choosesClients, scenario, settings }: CheckPlan, chance: Chance): Trial['clients'] {
  if (!choosesClients) return {};
  // Clients must get to retry within the time to recover.
  const longestTimeout = settings.settleSeconds === undefined ? Infinity : settings.settleSeconds / 10;
  const clients = {
    keys: pick(chance, [1, 1, 2]),
    writeShare: pick(chance, [0.25, 0.5]),
    timeoutSeconds: Math.max(CALM_CLIENT_TIMEOUT, Math.min(longestTimeout, pick(chance, [2, 5, 10, 20]))),
  };
  return Object.fromEntries(Object.entries(clients).filter(([key]) => !(key in scenario.environment)));
}

/** Updates or requests at random times and agents. */
function drawNewWork(size: number, faultSeconds: number, chance: Chance): Step[] {
  return Array.from({ length: PLAIN_WORK }, (): Step => {
    const time = roundTime(chance.uniform() * faultSeconds);
    return [{ time, do: 'inject', agent: chance.below(size) }];
  });
}

/** Each trial uses a random subset of the fault kinds, because some faults hide the effects of others. */
export function* drawPlainTrial(plan: CheckPlan, seed: number, agents: number): Resumable<Trial> {
  // The topology may round the number of agents.
  const scenario = yield* completing({ ...plan.scenario, seed, agents });
  const { graph } = yield* assembleParts(scenario);
  const size = graph.n;
  const { faultSeconds = CHECK_DEFAULTS.faultSeconds } = plan.settings;
  // Delays would exceed a budget, such as `maxMessages`, through no fault of the program.
  const faults = plan.faults.filter((kind) => kind !== 'delay' || !plan.hasBudget);
  const chance = new Chance(seed, 'check');
  const kinds = faults.filter(() => faults.length === 1 || chance.flip(2 / 3));
  const rates = Object.entries(RATE_PARAMETERS)
    .filter(([kind]) => kinds.some((one) => one === kind))
    .map(([, key]): [string, number] => [key, pick(chance, RATES)]);
  const episodeKinds = kinds.filter((kind) => kind === 'crash' || kind === 'partition');
  const episodeCount = episodeKinds.length > 0 ? 1 + chance.below(MAX_EPISODES) : 0;
  const episodes = Array.from({ length: episodeCount }, () =>
    drawEpisode(pick(chance, episodeKinds), size, faultSeconds, chance),
  );
  const steps = plan.settings.minorityStaysDown
    ? withMinorityDown(episodes, size, faultSeconds, chance)
    : episodes;
  const { hasMoreWork, addsWork, hasBudget } = plan;
  if (addsWork && !hasMoreWork && !hasBudget) steps.push(...drawNewWork(size, faultSeconds, chance));
  return {
    seed,
    agents,
    faultSeconds,
    rates: Object.fromEntries(rates),
    clients: hasBudget ? {} : drawClients(plan, chance),
    hasMoreWork,
    isAimed: false,
    steps,
  };
}

export function drawAimedTrial(plan: CheckPlan, seed: number, agents: number): Trial {
  const { settings, hasMoreWork } = plan;
  const chance = new Chance(seed, 'check');
  const timeouts = pick(chance, FAULT_TIMEOUTS[plan.goals.at(-1) === 'consensus' ? 'consensus' : 'other']);
  const seconds = Math.ceil(timeouts * (plan.pilot?.timeoutSeconds ?? 1));
  const faultSeconds =
    settings.faultSeconds ?? Math.min(FAULT_SECONDS.max, Math.max(FAULT_SECONDS.min, seconds));
  const clients = drawClients(plan, chance);
  const strategy = drawStrategy(plan, chance);
  return { seed, agents, faultSeconds, rates: {}, clients, hasMoreWork, isAimed: true, steps: [], strategy };
}

/** An adversary needs the pilot: a run without faults that showed the program's timeouts. */
export const canAim = ({ pilot }: CheckPlan, agents: number): boolean =>
  pilot !== null && agents <= MAX_AIMED_AGENTS;

/** Budgets such as `maxMessages` hold only for faults at steady rates, so the runs that test them are plain. */
export function isAimedRun(plan: CheckPlan, run: number, agents: number): boolean {
  if (!canAim(plan, agents)) return false;
  // With a budget, the requested runs are all plain, and any further ones are aimed.
  if (plan.hasBudget) return run >= (plan.settings.runs ?? CHECK_DEFAULTS.runs);
  return run % PLAIN_EVERY !== PLAIN_EVERY - 1;
}

/** A bandit's table with its columns rotated by the seed, so that successive runs put each arm in each place. */
function rotateArms({ environment: { arms } }: Scenario, seed: number): { arms?: Value } {
  if (!Array.isArray(arms)) return {};
  return { arms: arms.map((row: number[]) => row.map((_, arm) => row[(arm + seed) % row.length])) };
}

export function scenarioOf({ scenario, settings, hasMoreWork }: CheckPlan, trial: Trial): Scenario {
  const { seed, agents, rates, clients } = trial;
  // Shrinking may have switched off the environment's further work. `limit: 1` stops it after the first item.
  const stopsWork = hasMoreWork && !trial.hasMoreWork;
  const environment = {
    ...clients,
    ...scenario.environment,
    ...(settings.rotatesArms && rotateArms(scenario, seed)),
    ...(stopsWork && { limit: 1 }),
  };
  const network = { ...scenario.network, loss: 0, duplication: 0, ...rates };
  return { ...scenario, seed, agents, environment, network };
}

/** The commands in time order. After the last one there are no faults and no new work. */
export function commandsOf(trial: Trial): Command[] {
  const { faultSeconds: time, rates, clients, hasMoreWork, steps } = trial;
  const commands = steps.flat().sort((a, b) => a.time - b.time);
  const isSplit = commands.findLast((one) => one.do === 'partition' || one.do === 'heal')?.do === 'partition';
  if (isSplit) commands.push({ time, do: 'heal' });
  for (const key of Object.keys(rates)) commands.push({ time, do: 'set', path: `network.${key}`, value: 0 });
  // The limit has been reached by then, so no more work arrives.
  if (hasMoreWork) commands.push({ time, do: 'set', path: 'environment.limit', value: 1 });
  // Waiting clients retry at once, so this comes after every repair, including those that an adversary adds later.
  const calmAt = roundTime(time + 0.01);
  if (Number(clients.timeoutSeconds) > CALM_CLIENT_TIMEOUT)
    commands.push({
      time: calmAt,
      do: 'set',
      path: 'environment.timeoutSeconds',
      value: CALM_CLIENT_TIMEOUT,
    });
  return commands;
}
