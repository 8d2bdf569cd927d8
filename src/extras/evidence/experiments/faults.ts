/** Compares the fault modules with published results on burst loss, percolation, attacks and cascades. */
import { exp, pow } from '../../../engine/math/index.ts';
import { openWorld } from '../../../engine/open.ts';
import { defaultScenario, runFor, singleUpdate, startWorld } from '../simulation.ts';
import { meanOf, replicate } from '../summary.ts';
import type { Experiment, Outcome } from '../types.ts';

// Gilbert's channel alternates between a good state without loss and a bad state, the burst.
const LOSS_IN_BURST = 0.5;
const MEAN_GAP_SECONDS = 10;
const MEAN_BURST_SECONDS = 5;
const BURST_PROBABILITY = MEAN_BURST_SECONDS / (MEAN_GAP_SECONDS + MEAN_BURST_SECONDS);
/**
 * The probability of a burst one second after a moment within a burst. A chain of two states approaches its stationary
 * probability exponentially, at the sum of its two transition rates.
 */
const BURST_PERSISTENCE =
  BURST_PROBABILITY + (1 - BURST_PROBABILITY) * exp(-(1 / MEAN_GAP_SECONDS + 1 / MEAN_BURST_SECONDS));
const CHANNEL_SECONDS = 40_000;
const CHANNEL_REPS = 10;

/** The fraction of agents that do not crash in the percolation experiment. */
const SURVIVING = 0.5;
/** A broadcast that reaches no more than this fraction started outside the giant component. */
const MAX_SMALL_COMPONENT = 0.1;
/** Long enough for a broadcast or a cascade to end. */
const SPREAD_SECONDS = 100;

const scaleFree = { id: 'barabasi-albert', links: 2 };
/** Agents crash at one moment and never restart. */
const permanentCrash = { id: 'crash', law: 'once', lastsSeconds: 0 };

export const faultCases: readonly Experiment[] = [
  {
    id: 'STORM-loss-mean',
    family: 'reliab',
    how: 'engine',
    scenario: { loss_in_bursts: LOSS_IN_BURST, between: MEAN_GAP_SECONDS, lasts: MEAN_BURST_SECONDS },
    metric: 'share of messages lost',
    expected: LOSS_IN_BURST * BURST_PROBABILITY,
    tol: { type: 'abs', value: 0.004 },
    kind: 'closed',
    source: 'h·P(bad): Gilbert, Capacity of a burst-noise channel, Bell System Technical Journal 39, 1960',
    run: ({ seed }) => averageLossRate('overall', seed),
  },
  {
    id: 'STORM-loss-burst',
    family: 'reliab',
    how: 'engine',
    scenario: {
      loss_in_bursts: LOSS_IN_BURST,
      between: MEAN_GAP_SECONDS,
      lasts: MEAN_BURST_SECONDS,
      messages_every: 1,
    },
    metric: 'P(lost | previous message lost)',
    expected: LOSS_IN_BURST * BURST_PERSISTENCE,
    tol: { type: 'abs', value: 0.01 },
    kind: 'closed',
    source: 'h·(P(bad) + P(good)·e^(−t(1/between + 1/lasts))): Gilbert 1960, with exponential burst lengths',
    run: ({ seed }) => averageLossRate('afterLoss', seed),
  },
  {
    id: 'STORM-percolation',
    family: 'network',
    how: 'engine',
    scenario: { graph: 'random regular, degree 4', left: SURVIVING },
    metric: 'share of all agents reached by a broadcast',
    expected: giantComponentFraction(SURVIVING, 4),
    tol: { type: 'abs', value: 0.01 },
    kind: 'closed',
    source: 'Callaway, Newman, Strogatz & Watts, Physical Review Letters 85, 2000',
    run: ({ seed }) => measurePercolation(seed),
  },
  {
    id: 'STORM-attack',
    family: 'network',
    how: 'order',
    scenario: { graph: 'Barabási–Albert', agents: 400, failed: 40 },
    metric: 'share of agents reached by a broadcast',
    expected: ['hubs fail', 'random agents fail'],
    tol: { type: 'order' },
    kind: 'published',
    source: 'Albert, Jeong & Barabási, Error and attack tolerance of complex networks, Nature 406, 2000',
    run: ({ seed: firstSeed }) =>
      checkIncreasing(
        { firstSeed, reps: 40 },
        {
          'hubs fail': (seed) => broadcastReach(seed, 400, scaleFree, { who: 'connected', many: 40 }),
          'random agents fail': (seed) => broadcastReach(seed, 400, scaleFree, { many: 40 }),
        },
      ),
  },
  {
    id: 'STORM-cascade',
    family: 'network',
    how: 'order',
    scenario: { agents: 200, spare_capacity: 0.3, initial_failures: 1 },
    metric: 'share of agents that survive a cascade',
    expected: ['a hub fails first', 'a random agent fails first'],
    tol: { type: 'order' },
    kind: 'published',
    source: 'Motter & Lai, Cascade-based attacks on complex networks, Physical Review E 66, 2002',
    run: ({ seed: firstSeed }) =>
      checkIncreasing(
        { firstSeed, reps: 10 },
        {
          'a hub fails first': (seed) => cascadeSurvival(seed, 'connected'),
          'a random agent fails first': (seed) => cascadeSurvival(seed, 'random'),
        },
      ),
  },
];

/** Two agents that exchange a heartbeat every second over a channel with bursts of loss. */
const burstScenario = (seed: number) => ({
  ...defaultScenario,
  seed,
  agents: 2,
  network: { id: 'constant', meanSeconds: 0.01 },
  protocol: { id: 'heartbeat', periodSeconds: 1 },
  faults: [
    { id: 'loss', share: LOSS_IN_BURST, betweenSeconds: MEAN_GAP_SECONDS, lastsSeconds: MEAN_BURST_SECONDS },
  ],
});

interface LossRates {
  overall: number;
  /** Among the messages that directly follow a lost one. */
  afterLoss: number;
}

/** The loss rates of agent 0's messages in one run. */
function measureLoss(seed: number): LossRates {
  const world = startWorld(burstScenario(seed));
  const isLost: boolean[] = [];
  world.onArrival = ({ from }, lost) => {
    if (from === 0) isLost.push(lost);
  };
  world.advance(CHANNEL_SECONDS);
  const isLostAfterLoss = isLost.filter((_, i) => i > 0 && isLost[i - 1]);
  const rateOf = (flags: boolean[]): number => flags.filter(Boolean).length / flags.length;
  return { overall: rateOf(isLost), afterLoss: rateOf(isLostAfterLoss) };
}

function averageLossRate(rate: keyof LossRates, firstSeed: number): Outcome {
  const rates = replicate(CHANNEL_REPS, firstSeed, (seed) => measureLoss(seed)[rate]);
  return { ...meanOf(rates), scenario: burstScenario(firstSeed) };
}

/**
 * The fraction of all agents that a broadcast reaches after some have crashed. `many` is their number, or
 * their fraction if it is below 1. They are chosen at random, or by degree if `who` is "connected".
 */
function broadcastReach(
  seed: number,
  agents: number,
  topology: object,
  crash: { many: number; who?: 'connected' },
): number {
  const scenario = {
    ...defaultScenario,
    seed,
    agents,
    topology,
    network: { id: 'constant', meanSeconds: 0.1 },
    environment: { ...singleUpdate, origin: agents - 1 },
    faults: [{ ...permanentCrash, ...crash }],
  };
  const world = runFor(scenario, SPREAD_SECONDS);
  // The broadcast is the run's only item.
  return world.items.reached[0] / agents;
}

function measurePercolation(firstSeed: number): Outcome {
  const reaches = replicate(20, firstSeed, (seed) =>
    broadcastReach(seed, 4000, { id: 'random-regular' }, { many: 1 - SURVIVING }),
  );
  return {
    ...meanOf(reaches.filter((reach) => reach > MAX_SMALL_COMPONENT)),
    reading: 'Counts runs whose broadcast starts in the giant component.',
  };
}

/**
 * Site percolation on a random d-regular graph. If a fraction q survives, the giant component is q(1 − u^d)
 * of all nodes, where u = 1 − q + q·u^(d − 1) is the probability that an edge does not lead into that component.
 */
function giantComponentFraction(q: number, d: number): number {
  let u = 0;
  for (let i = 0; i < 1000; i++) u = 1 - q + q * pow(u, d - 1);
  return q * (1 - pow(u, d));
}

/** The fraction of agents that survive the cascade after the best connected agent, or a random one, crashes. */
function cascadeSurvival(seed: number, who: 'connected' | 'random'): number {
  const world = openWorld({
    ...defaultScenario,
    seed,
    agents: 200,
    topology: scaleFree,
    faults: [
      { ...permanentCrash, who },
      { id: 'cascade', spare: 0.3 },
    ],
  });
  world.advance(SPREAD_SECONDS);
  return 1 - world.outages.down / world.n;
}

/** Averages each named variant over the same seeds, and checks that the means increase in the order given. */
function checkIncreasing(
  { firstSeed, reps }: { firstSeed: number; reps: number },
  variants: Record<string, (seed: number) => number>,
): Outcome {
  const means = Object.values(variants).map((run) => meanOf(replicate(reps, firstSeed, run)).value);
  const readings = Object.keys(variants).map((name, i) => `${name}: ${means[i].toFixed(2)}`);
  return {
    value: means,
    reps,
    inOrder: means.every((mean, i) => i === 0 || mean > means[i - 1]),
    reading: readings.join('; '),
  };
}
