import type { Profile } from './profile.ts';
import { Chance } from '../../../src/engine/math/chance.ts';

type Scenario = Record<string, unknown>;

/** The probability that a run includes a given kind of fault. */
const FAULT_PROBABILITY = 0.45;

/** The probability that a fault takes a less common form, such as per-link loss. */
const VARIANT_PROBABILITY = 0.3;
const UNSTABLE_LEADER_PROBABILITY = 0.2;
const SPARSE_TOPOLOGY_PROBABILITY = 0.25;

/** The scenario format's limit. */
const MAX_FAULTS = 10;

/**
 * Generates a scenario from a seed. As in TigerBeetle's simulator, the network, the set of faults and their
 * intensities are all random. `extraByzantine` adds Byzantine agents beyond the protocol's bound.
 */
export function randomScenario(profile: Profile, seed: number, extraByzantine = 0): Scenario {
  const chance = new Chance(seed, `swarm/${profile.protocol}`);
  const n = profile.agents[chance.below(profile.agents.length)];
  const unit = profile.unitSeconds;
  const untilSeconds = (profile.units * unit * 2) / 3;
  const maybeIntensity = (maxIntensity: number) =>
    chance.flip(FAULT_PROBABILITY) ? chance.uniform() * maxIntensity : 0;
  const delays = ['constant', 'uniform', 'exponential', 'log-normal'];
  const network = {
    id: delays[chance.below(delays.length)],
    meanSeconds: unit * (0.005 + 0.1 * chance.uniform()),
  };
  const faults: Scenario[] = [];
  // A separate random stream, so that variants do not change a seed's other draws.
  const variantChance = new Chance(seed, `swarm/${profile.protocol}/rare`);
  const addNetworkFault = (id: string, maxIntensity: number) => {
    const share = maybeIntensity(maxIntensity);
    const betweenSeconds = unit * (1 + 10 * chance.uniform());
    const lastsSeconds = unit * (1 + 10 * chance.uniform());
    if (share > 0) faults.push({ id, share, betweenSeconds, lastsSeconds, untilSeconds });
  };
  if (chance.flip(FAULT_PROBABILITY + 0.15)) {
    // A third of these runs restart agents within 5 ms, which exposes reliance on unsynced writes.
    const restartsFast = chance.flip(1 / 3);
    // Churn: each agent crashes on its own schedule.
    const each = variantChance.flip(VARIANT_PROBABILITY);
    faults.push({
      id: 'crash',
      each,
      betweenSeconds: unit * (0.5 + 8 * chance.uniform()) * (each ? n : 1),
      lastsSeconds: restartsFast ? 0.005 * chance.uniform() : unit * 8 * chance.uniform(),
      atMost: Math.max(1, profile.maxCrashed(n)),
      untilSeconds,
      ...randomCrashTarget(chance, profile),
    });
  }
  if (chance.flip(FAULT_PROBABILITY)) {
    const kinds = ['random', 'minority', 'one', ...(profile.leaderRole ? ['named'] : [])];
    faults.push({
      id: 'partition',
      how: kinds[chance.below(kinds.length)],
      named: profile.leaderRole ?? '0',
      oneWay: chance.flip(0.25),
      // A regular schedule makes links flap.
      law: chance.flip(0.25) ? 'regular' : 'random',
      betweenSeconds: unit * (1 + 10 * chance.uniform()),
      lastsSeconds: unit * (0.5 + 10 * chance.uniform()),
      untilSeconds,
    });
  }
  addNetworkFault('loss', 0.3);
  addNetworkFault('duplication', 0.5);
  addNetworkFault('reordering', 0.5);
  if (chance.flip(FAULT_PROBABILITY)) faults.push({ id: 'skew', spread: 0.3 * chance.uniform() });
  const faultLimit = profile.maxByzantine(n) + extraByzantine;
  if (faultLimit > 0 && (extraByzantine > 0 || chance.flip(0.7))) {
    const behaviours = ['silent', 'equivocating', 'equivocating', 'delaying', 'lying', 'lying'];
    // To exceed the bound, either start with too many Byzantine agents or let them corrupt others.
    const corruptsOthers =
      extraByzantine > 0 && faultLimit > extraByzantine && variantChance.flip(VARIANT_PROBABILITY);
    faults.push({
      id: 'byzantine',
      turning: corruptsOthers ? 0.05 : 0,
      liars: corruptsOthers
        ? faultLimit - extraByzantine
        : extraByzantine > 0
          ? faultLimit
          : 1 + chance.below(faultLimit),
      behaviour: extraByzantine > 0 ? 'equivocating' : behaviours[chance.below(behaviours.length)],
      who: chance.flip(0.6) ? 'first' : 'random',
    });
  }
  if (variantChance.flip(VARIANT_PROBABILITY))
    faults.push({
      id: 'loss',
      eachLink: true,
      share: 0.5 * variantChance.uniform(),
      betweenSeconds: unit * (2 + 10 * variantChance.uniform()),
      lastsSeconds: unit * (1 + 5 * variantChance.uniform()),
      untilSeconds,
    });
  if (variantChance.flip(VARIANT_PROBABILITY))
    faults.push({
      id: 'cascade',
      spare: 0.5 * variantChance.uniform(),
      shiftSeconds: unit * (0.01 + variantChance.uniform()),
    });
  faults.push(...randomAgentFaults(new Chance(seed, `swarm/${profile.protocol}/agents`), unit, untilSeconds));
  const scenario = {
    version: 1,
    seed,
    agents: n,
    network,
    protocol: {
      id: profile.protocol,
      ...profile.options?.(new Chance(seed, `swarm/${profile.protocol}/options`)),
    },
    environment: profile.environment,
    faults,
  };
  const chosen =
    profile.electionTimeoutParams && chance.flip(UNSTABLE_LEADER_PROBABILITY)
      ? withUnstableLeader(scenario, profile.electionTimeoutParams, untilSeconds, chance)
      : scenario;
  const limitedFaults = (chosen.faults as unknown[]).slice(0, MAX_FAULTS);
  return {
    ...chosen,
    faults: limitedFaults,
    topology: { id: randomTopology(new Chance(seed, 'swarm/topology'), Number(chosen.agents)) },
  };
}

/** Usually the complete graph. Otherwise messages take several hops, and a crash can disconnect agents. */
function randomTopology(chance: Chance, agents: number): string {
  const shapes = ['ring', 'star', 'tree', 'path'];
  return agents > 3 && chance.flip(SPARSE_TOPOLOGY_PROBABILITY)
    ? shapes[chance.below(shapes.length)]
    : 'complete';
}

/** Faults that affect one agent at a time: bit errors, slowness and hangs. */
function randomAgentFaults(chance: Chance, unit: number, untilSeconds: number): Scenario[] {
  return [
    { id: 'garbled', bitErrors: Math.max(1e-7, 0.05 * chance.uniform()) },
    { id: 'slow' },
    { id: 'hang' },
  ]
    .filter(() => chance.flip(FAULT_PROBABILITY))
    .map((fault) => ({
      ...fault,
      betweenSeconds: unit * (1 + 10 * chance.uniform()),
      lastsSeconds: unit * (0.5 + 5 * chance.uniform()),
      atMost: 1,
      untilSeconds,
    }));
}

/** Crashes hit random agents, the current leader or a whole failure domain. */
function randomCrashTarget(chance: Chance, { leaderRole }: Profile): Scenario {
  if (chance.flip(0.6)) return {};
  return leaderRole && chance.flip(0.5) ? { who: 'named', named: leaderRole } : { who: 'domain', domains: 3 };
}

/**
 * Makes leadership change constantly: heartbeats are about as far apart as the election timeout, about a
 * third of the messages are lost, and servers crash for a few milliseconds at a time. This makes
 * interleavings such as Figure 8 of the Raft paper common. Progress is not expected.
 */
function withUnstableLeader(
  scenario: Scenario,
  [minTimeoutKey, maxTimeoutKey]: readonly [string, string],
  untilSeconds: number,
  chance: Chance,
): Scenario {
  const timeoutSeconds = 0.03 + 0.04 * chance.uniform();
  const crash = {
    id: 'crash',
    betweenSeconds: timeoutSeconds * (0.5 + 7 * chance.uniform()),
    lastsSeconds: 0.005 * chance.uniform(),
    atMost: 1,
    untilSeconds,
  };
  return {
    ...scenario,
    agents: 3,
    network: {
      ...(scenario.network as Scenario),
      meanSeconds: timeoutSeconds * (0.01 + 0.2 * chance.uniform()),
      loss: 0.2 + 0.3 * chance.uniform(),
    },
    protocol: {
      ...(scenario.protocol as Scenario),
      [minTimeoutKey]: timeoutSeconds,
      [maxTimeoutKey]: timeoutSeconds * (1.1 + 1.4 * chance.uniform()),
      heartbeatSeconds: timeoutSeconds * (0.5 + chance.uniform()),
      batch: 1 + chance.below(2),
    },
    faults: [crash, ...(scenario.faults as Scenario[]).filter(({ id }) => id !== 'crash')],
  };
}
