/**
 * Runs the cases of cases.json on distributed averaging. A case is a reference figure, with its experiment
 * described in the source's own terms. In a protocol's state, `truth` describes the initial values: their `sum`, their
 * `mean`, and their `disagreement`, which is the sum of squared deviations from the mean.
 */
import type { Graph } from '../../../engine/contract/graph.ts';
import { atOnce } from '../../../engine/contract/resumable.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { fiedlerVector } from '../../../engine/math/graphs/spectrum.ts';
import type { PairwiseAveragingState } from '../../../engine/modules/protocols/aggregation/pairwiseAveraging.ts';
import type { PushSumState } from '../../../engine/modules/protocols/aggregation/pushSum.ts';
import { openWorld } from '../../../engine/open.ts';
import { layerState } from '../layerState.ts';
import { defaultScenario, startWorld } from '../simulation.ts';
import { meanOf, replicate } from '../summary.ts';
import { algebraicConnectivity } from '../theory/graphs/spectrum.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';
import { LATENCY_SECONDS, network, parseInitialValues } from './averagingScenarios.ts';
import { buildCaseGraph, parseGraphSpec, createGraphScenario } from './graphs.ts';
import { linearConsensusCase } from './linearRounds.ts';

/**
 * Averaging: push-sum, pairwise gossip, linear consensus, and the eigenvalues that predict their convergence.
 */
export const averageCases: Translator = (testCase, effort) => {
  const { scenario: fields, metric } = testCase;
  const protocol = String(fields.protocol ?? '').toLowerCase();
  if (/push-?sum/.test(protocol)) return pushSumCase(testCase, effort);
  if (protocol.includes('pairwise')) return pairwiseCase(testCase, effort);
  // Some cases on linear consensus name no protocol, only its weights, as in "ring n=10, weights 1/3".
  const namesWeights = /weights? 1\/3|metropolis/i.test(`${fields.graph ?? ''} ${fields.weights ?? ''}`);
  if (/linear consensus|degroot/.test(protocol) || namesWeights) return linearConsensusCase(testCase, effort);
  if (testCase.family !== 'average') return null;
  const graphSpec = parseGraphSpec(fields);
  if (graphSpec === null || !/lambda_2\(L\)|algebraic connectivity/.test(metric)) return null;
  return {
    value: algebraicConnectivity(buildCaseGraph(graphSpec, effort.seed)),
    reps: 1,
    scenario: createGraphScenario(graphSpec, effort.seed),
  };
};

/** Round r starts at time r − 1. This stops just before the next, when its messages have arrived. */
const completeRound = (world: World, round: number) => world.advance(round - LATENCY_SECONDS);

/** In push-sum, each agent holds a sum s and a weight w, and estimates the mean as s / w. */
function pushSumCase({ scenario: fields, metric }: Case, { reps, seed }: Effort): Outcome | null {
  const n = typeof fields.n === 'number' ? fields.n : 100;
  const rounds = Number(fields.rounds ?? 60);
  const includesSelf = /incl|self/.test(String(fields.partner ?? ''));
  const scenario = {
    ...defaultScenario,
    agents: n,
    network,
    protocol: {
      id: 'push-sum',
      ...parseInitialValues(String(fields.x ?? '')),
      partner: includesSelf ? 'self' : 'others',
      periodSeconds: 1,
    },
  };
  const example = { scenario: { ...scenario, seed } };
  const meanAtEnd = (read: (state: PushSumState) => number): Outcome => {
    const values = replicate(reps, seed, (runSeed) => {
      const world = startWorld({ ...scenario, seed: runSeed });
      completeRound(world, rounds);
      return read(layerState<PushSumState>(world));
    });
    return { ...meanOf(values), ...example };
  };
  if (/V_1\/V_0|V_t\/V_0/.test(metric)) return meanAtEnd(relativePotential);
  if (metric.includes('log10 max')) return meanAtEnd((state) => Math.log10(maxEstimateError(state)));
  if (/sum s|sum w|mass/.test(metric))
    return { value: maxMassError({ ...scenario, seed }, rounds), reps: 1, ...example };
  return null;
}

/** The potential V = Σ (s − w × mean)², as a share of its initial value. */
const relativePotential = ({ s, w, truth }: PushSumState): number =>
  s.reduce((sum, value, i) => sum + (value - w[i] * truth.mean) ** 2, 0) / truth.disagreement;

const maxEstimateError = ({ s, w, truth }: PushSumState): number =>
  s.reduce((max, value, i) => Math.max(max, Math.abs(value / w[i] - truth.mean)), 0);

/** The largest relative error of Σ s and Σ w at the end of a round, when no message is in flight. */
function maxMassError(scenario: JsonObject, rounds: number): number {
  const world = openWorld(scenario);
  const { s, w, truth } = layerState<PushSumState>(world);
  let worst = 0;
  for (let round = 1; round <= rounds; round++) {
    completeRound(world, round);
    const sum = s.reduce((total, value) => total + value, 0);
    const weight = w.reduce((total, value) => total + value, 0);
    worst = Math.max(
      worst,
      Math.abs(sum - truth.sum) / Math.abs(truth.sum),
      Math.abs(weight - world.n) / world.n,
    );
  }
  return worst;
}

const TICK_SECONDS = 0.01;
/** The total ticks over which the contraction per tick is averaged, enough for a precision of 0.1%. */
const RATIO_TICKS = 120_000;
/** Ticks per run: few enough that the disagreement stays far above rounding error. */
const RUN_TICKS = 60;

/** Stops midway to the next tick, by when this tick's exchange is over. */
const completeTick = (world: World, tick: number) => world.advance((tick + 0.5) * TICK_SECONDS);

/** In pairwise gossip, two agents average their values at each tick of a global clock. */
function pairwiseCase({ scenario: fields, metric }: Case, { reps, seed }: Effort): Outcome | null {
  const graphSpec = parseGraphSpec(fields);
  if (graphSpec === null) return null;
  const description = `${fields.semantics ?? ''} ${fields.update ?? ''}`;
  const graph = buildCaseGraph(graphSpec, seed);
  const samplesEdges = /edge/i.test(description) && !graph.complete;
  const scenario = {
    ...defaultScenario,
    ...graphSpec,
    network: { id: 'constant', meanSeconds: TICK_SECONDS / 10 },
    protocol: {
      id: 'pairwise-averaging',
      clocks: 'ticks',
      choose: samplesEdges ? 'links' : 'agents',
      // A period has one tick per agent.
      periodSeconds: graph.n * TICK_SECONDS,
      initial: /fiedler/i.test(description) ? 'slowest' : 'random',
    },
  };
  const example = { scenario: { ...scenario, seed } };
  if (metric === 'E[||x(t+1)-mean||^2]/||x(t)-mean||^2') {
    const runs = Math.max(reps, Math.ceil(RATIO_TICKS / RUN_TICKS));
    const factors = replicate(runs, seed, (runSeed) => meanContraction({ ...scenario, seed: runSeed }));
    return { ...meanOf(factors), ...example };
  }
  if (metric === 'decay factor per tick of E[x(t)]')
    return { ...measureSlowestDecay(scenario, graph, { reps, seed }), ...example };
  return null;
}

/**
 * The factor by which one tick shrinks the expected values along the Fiedler vector, which is the direction
 * that decays most slowly. The runs start on that vector.
 */
function measureSlowestDecay(scenario: JsonObject, graph: Graph, { reps, seed }: Effort): Outcome {
  const ticks = graph.n;
  const fiedler = atOnce(fiedlerVector(graph));
  const projectOntoFiedler = (runSeed: number): number => {
    const world = startWorld({ ...scenario, seed: runSeed });
    completeTick(world, ticks);
    const { x } = layerState<PairwiseAveragingState>(world);
    return x.reduce((sum, value, i) => sum + value * fiedler[i], 0);
  };
  const { value: remaining, se } = meanOf(replicate(reps, seed, projectOntoFiedler));
  const value = remaining ** (1 / ticks);
  // The standard error of the root follows from the delta method.
  return { value, reps, se: (value * se) / (ticks * remaining) };
}

/** The mean factor by which one tick multiplies the disagreement. */
function meanContraction(scenario: JsonObject): number {
  const world = startWorld(scenario);
  const { x, truth } = layerState<PairwiseAveragingState>(world);
  const disagreement = (): number => x.reduce((sum, value) => sum + (value - truth.mean) ** 2, 0);
  let before = disagreement();
  let sum = 0;
  for (let tick = 1; tick <= RUN_TICKS; tick++) {
    completeTick(world, tick);
    const after = disagreement();
    sum += after / before;
    before = after;
  }
  return sum / RUN_TICKS;
}
