import type { ParameterServerState } from '../../../../engine/modules/learners/federated/parameterServer/state.ts';
import { openWorld } from '../../../../engine/open.ts';
import { layerState } from '../../layerState.ts';
import type { Experiment } from '../../types.ts';
import { federatedCase, federatedScenario, metricAfter, modelState } from './runs.ts';

const AGENTS = 20;
const ATTACK_VALUE = 1e6;
const ATTACK_ROUNDS = 3;
/** Honest agents aim at values between 0 and 1, so a model beyond this has been captured. */
const MODEL_BOUND = 10;

/** The largest number of attackers, all sending one huge value, for which the global model stays bounded. */
function toleratedAttackers(merging: string): number {
  for (let liars = 1; liars < AGENTS; liars++) {
    const environment = {
      id: 'quadratics',
      curvature: [[1]],
      target: [Array.from({ length: AGENTS }, (_, i) => i / AGENTS)],
      noise: 0,
      start: 0,
    };
    const learner = {
      id: 'fedavg',
      merging,
      liars,
      attack: ATTACK_VALUE,
      weights: 'uniform',
      localSteps: 1,
      rate: 1,
      serverTrains: true,
    };
    const world = openWorld(
      federatedScenario(AGENTS, learner, environment, {
        faults: [{ id: 'byzantine', liars, behaviour: 'lying' }],
      }),
    );
    world.advance(ATTACK_ROUNDS);
    const isBounded = Math.abs(modelState(world).models[0]) < MODEL_BOUND;
    if (!isBounded) return liars - 1;
  }
  return AGENTS - 1;
}

/** The breakdown point of an aggregation rule, which the learner's parameter `merging` selects. */
const breakdownCase = (merging: string, expected: number, source: string): Experiment =>
  federatedCase({
    id: `BREAKDOWN-engine-${merging}`,
    scenario: { merging, n: AGENTS, attack: `all attackers send ${ATTACK_VALUE}` },
    metric: 'Byzantine clients tolerated with a bounded model',
    expected,
    tol: { type: 'exact' },
    source,
    run: () => ({
      value: toleratedAttackers(merging),
      reps: 1,
      reading: 'three rounds of federated averaging in the engine for each number of Byzantine clients',
    }),
  });

const YIN = 'Yin et al., ICML 2018: fewer than half';

/** The largest lead of an active worker over the slowest, in a run with very different speeds. */
function largestLead(bound: number): number {
  const world = openWorld(
    federatedScenario(
      8,
      { id: 'parameter-server', pace: 'bounded', bound, rate: 0.01 },
      { id: 'dataset' },
      { population: { id: 'spread', speedSigma: 1 }, seed: 4 },
    ),
  );
  let lead = 0;
  // The stop condition serves as a hook after every event. A worker's `clock` counts its updates.
  world.advance(60, Infinity, () => {
    const { clock, waiting } = layerState<ParameterServerState>(world, 'learner');
    const slowest = Math.min(...clock);
    clock.forEach((workerClock, agent) => {
      if (!waiting[agent]) lead = Math.max(lead, workerClock - slowest);
    });
    return false;
  });
  return lead;
}

const measureStaleness = (agents: number) => {
  const scenario = federatedScenario(
    agents,
    { id: 'parameter-server', unsteadiness: 0, stepSeconds: 1, localSteps: 1, rate: 0.001 },
    { id: 'quadratics' },
    { network: { id: 'constant', meanSeconds: 0.001 } },
  );
  return { value: metricAfter(scenario, 1000, 'learner.staleness'), reps: 1, scenario };
};

/** Breakdown points of the aggregation rules, and staleness in parameter servers. */
export const serverCases: readonly Experiment[] = [
  breakdownCase(
    'mean',
    0,
    'one arbitrary model moves a mean anywhere (Blanchard et al., NeurIPS 2017, lemma 1)',
  ),
  breakdownCase('median', 9, YIN),
  breakdownCase('trimmed-mean', 9, `${YIN}, with as many trimmed on each side as there are attackers`),
  breakdownCase(
    'geometric-median',
    9,
    'Pillutla, Kakade & Harchaoui, IEEE TSP 70, 2022: breakdown point 1/2',
  ),
  breakdownCase(
    'norm-clipping',
    9,
    'the centre is the coordinate-wise median (Yin et al. 2018), and each attacker moves it by at most the median distance',
  ),
  federatedCase({
    id: 'BREAKDOWN-engine-krum',
    scenario: { merging: 'krum', n: AGENTS, attack: `all attackers send ${ATTACK_VALUE}` },
    metric: 'Byzantine clients tolerated with a bounded model, at least',
    expected: 8,
    tol: { type: 'ge' },
    source: 'Blanchard et al., NeurIPS 2017: 2f + 2 < n',
    run: () => ({
      value: toleratedAttackers('krum'),
      reps: 1,
      reading:
        'the guarantee is 8 of 20; colluding attackers win only when n − f − 2 of them send the same update',
    }),
  }),
  ...[4, 12].map((agents) =>
    federatedCase({
      id: `PS-staleness-${agents}`,
      scenario: { algorithm: 'asynchronous SGD', workers: agents, speeds: 'equal' },
      metric: 'mean staleness',
      expected: agents - 1,
      tol: { type: 'abs', value: 0.05 },
      source: 'Zhang, Gupta, Lian & Liu, IJCAI 2016: with λ equal workers each update waits for λ − 1 others',
      run: () => measureStaleness(agents),
    }),
  ),
  ...[0, 3].map((bound) =>
    federatedCase({
      id: `SSP-bound-${bound}`,
      scenario: {
        algorithm: 'stale synchronous parallel',
        s: bound,
        workers: 8,
        speeds: 'log-normal, σ = 1',
      },
      metric: 'maximum lead of an active worker over the slowest, in updates',
      expected: bound,
      tol: { type: 'exact' },
      source: 'Ho et al., NeurIPS 2013: at most s clocks apart; the fastest uses all of it',
      run: () => ({ value: largestLead(bound), reps: 1, reading: 'checked after every event for 60 s' }),
    }),
  ),
];
