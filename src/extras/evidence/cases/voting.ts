/**
 * Runs the cases of cases.json on voting. A case is a reference figure, with its experiment described in the
 * source's own terms.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import { Chance } from '../../../engine/math/chance.ts';
import type { PollState } from '../../../engine/modules/protocols/opinions/polling/state.ts';
import type { QuorumState } from '../../../engine/modules/protocols/replication/partialQuorum/state.ts';
import { openWorld } from '../../../engine/open.ts';
import { layerState } from '../layerState.ts';
import { defaultScenario, startWorld } from '../simulation.ts';
import { meanOf, proportionOf, textOf } from '../summary.ts';
import { juryCorrect, weightedJuryCorrect } from '../theory/jury.ts';
import { majorityAvailability } from '../theory/quorumAvailability.ts';
import { staleRead } from '../theory/staleRead.ts';
import type { Effort, Outcome, Translator } from '../types.ts';

/** The sample size of the estimates that are shown beside closed forms. */
const MONTE_CARLO_DRAWS = 20_000;
/** An estimate is not shown if either outcome occurred less often than this. */
const MIN_OCCURRENCES = 100;
/** Sums of weights that differ by no more than this are tied. */
const TIE_TOLERANCE = 1e-12;

/**
 * Voting. The voter model and majority dynamics are simulated; juries and quorums compare a closed form with
 * an estimate.
 */
export const votingCases: Translator = ({ scenario: fields, metric }, effort) => {
  const model = String(fields.model ?? fields.protocol ?? '').toLowerCase();
  const system = String(fields.system ?? '').toLowerCase();
  if (model.startsWith('voter') || /\d-majority/.test(model))
    return opinionCase(fields, model, metric, effort);
  if (model.includes('jury')) return juryCase(fields, effort);
  if (Array.isArray(fields.competences)) return weightedJuryCase(fields, effort);
  if (system.includes('majority quorum')) return majorityQuorumCase(fields, effort);
  if (system.includes('partial quorum')) return partialQuorumCase(fields, effort);
  return null;
};

const STEP_SECONDS = 0.01;
const ROUND_SECONDS = 1;
const MAX_SECONDS = 1e6;

/** A run that has reached consensus. `aWins` is 1 if opinion A won, and otherwise 0. */
interface Consensus {
  aWins: number;
  steps: number;
}

/** The latest runs, kept because consecutive cases read different metrics from them. */
let cache: { key: string; runs: Consensus[] } | null = null;

/** The voter model, in which one agent acts per step, or "3-majority", in which all act in each round. */
function opinionCase(
  fields: JsonObject,
  model: string,
  metric: string,
  { reps, seed }: Effort,
): Outcome | null {
  const n = Number(fields.n);
  // `initial_A` agents start with opinion A, and the others with B.
  const share = Number(fields.initial_A) / n;
  const samples = /(\d+)-majority/.exec(model)?.[1];
  const isSynchronous = samples !== undefined;
  const protocol = isSynchronous
    ? { id: 'majority-dynamics', samples: Number(samples), itself: true, share, periodSeconds: ROUND_SECONDS }
    : { id: 'voter', timing: 'ticks', share, periodSeconds: n * STEP_SECONDS };
  const scenario = {
    ...defaultScenario,
    agents: n,
    network: { id: 'constant', meanSeconds: (isSynchronous ? ROUND_SECONDS : STEP_SECONDS) / 10 },
    protocol,
  };
  const key = JSON.stringify([scenario, reps, seed]);
  if (cache?.key !== key) {
    const runs = Array.from({ length: reps }, (_, r) =>
      runToConsensus({ ...scenario, seed: seed + r }, isSynchronous),
    );
    cache = { key, runs };
  }
  const { runs } = cache;
  const estimate = (read: (run: Consensus) => number): Outcome => ({
    ...meanOf(runs.map(read)),
    scenario: { ...scenario, seed },
  });
  if (metric.includes('P(A wins)')) return estimate(({ aWins }) => aWins);
  if (/E\[steps to consensus\] ?\/ ?n/.test(metric)) return estimate(({ steps }) => steps / n);
  if (/E\[(rounds|steps) to consensus\]/.test(metric)) return estimate(({ steps }) => steps);
  return null;
}

function runToConsensus(scenario: JsonObject, isSynchronous: boolean): Consensus {
  const world = startWorld(scenario);
  const state = layerState<PollState>(world);
  world.advance(MAX_SECONDS, Infinity, () => state.agreedAt < Infinity);
  // Step s starts at s × STEP_SECONDS, and its reply arrives a fifth of a step later. Round r starts at time
  // r − 1. The 0.05 keeps a rounding error from counting one step too few.
  const steps = isSynchronous
    ? Math.floor(state.agreedAt / ROUND_SECONDS) + 1
    : Math.floor(state.agreedAt / STEP_SECONDS + 0.05);
  return { aWins: state.countA > 0 ? 1 : 0, steps: state.agreedAt === 0 ? 0 : steps };
}

/** A Monte Carlo estimate of a probability, using the engine's random generator. */
function estimateProbability(
  seed: number,
  label: string,
  draw: (chance: Chance) => boolean,
): NonNullable<Outcome['engine']> {
  const chance = new Chance(seed, label);
  let hits = 0;
  for (let i = 0; i < MONTE_CARLO_DRAWS; i++) if (draw(chance)) hits += 1;
  if (Math.min(hits, MONTE_CARLO_DRAWS - hits) < MIN_OCCURRENCES) return 'too rare';
  return proportionOf(hits / MONTE_CARLO_DRAWS, MONTE_CARLO_DRAWS);
}

/** The number of successes in independent trials with the given probabilities. */
const countSuccesses = (chance: Chance, probabilities: readonly number[]): number =>
  probabilities.reduce((sum, probability) => sum + (chance.flip(probability) ? 1 : 0), 0);

function juryCase(fields: JsonObject, { seed }: Effort): Outcome {
  const n = Number(fields.n);
  const p = Number(fields.competence);
  const jurors = new Array<number>(n).fill(p);
  const engine = estimateProbability(seed, 'jury', (chance) => {
    const correct = countSuccesses(chance, jurors);
    const isTied = 2 * correct === n;
    return isTied ? chance.flip(0.5) : 2 * correct > n;
  });
  return { value: juryCorrect(n, p), reps: 1, engine };
}

/** The jurors' weights: a list, or the log-odds of each competence, which are optimal, or equal. */
function parseWeights(weights: unknown, competences: readonly number[]): number[] {
  if (Array.isArray(weights)) return weights as number[];
  const usesLogOdds = /log|optimal/i.test(textOf(weights));
  return competences.map((p) => (usesLogOdds ? Math.log(p / (1 - p)) : 1));
}

function weightedJuryCase(fields: JsonObject, { seed }: Effort): Outcome {
  const competences = (fields.competences as number[]).map(Number);
  const weights = parseWeights(fields.weights, competences);
  const half = weights.reduce((sum, weight) => sum + weight, 0) / 2;
  const engine = estimateProbability(seed, 'jury', (chance) => {
    let correct = 0;
    for (const [juror, p] of competences.entries()) if (chance.flip(p)) correct += weights[juror];
    const isTied = Math.abs(correct - half) <= TIE_TOLERANCE;
    return isTied ? chance.flip(0.5) : correct > half;
  });
  return { value: weightedJuryCorrect(competences, weights), reps: 1, engine };
}

function majorityQuorumCase(fields: JsonObject, { seed }: Effort): Outcome {
  const n = Number(fields.n);
  const availability = Number(fields.node_availability);
  const nodes = new Array<number>(n).fill(availability);
  const engine = estimateProbability(seed, 'quorum', (chance) => 2 * countSuccesses(chance, nodes) > n);
  return { value: majorityAvailability(n, availability), reps: 1, engine };
}

/** The simulated fraction of stale reads. The closed form is quoted in `reading`. */
function partialQuorumCase(fields: JsonObject, { seed, reps }: Effort): Outcome {
  const [replicas, read, write] = [Number(fields.N), Number(fields.R), Number(fields.W)];
  const scenario = {
    ...defaultScenario,
    seed,
    agents: replicas,
    network: { id: 'constant', meanSeconds: STEP_SECONDS },
    protocol: { id: 'partial-quorum', read, write, periodSeconds: ROUND_SECONDS },
  };
  const world = openWorld(scenario);
  const state = layerState<QuorumState>(world);
  const targetReads = Math.max(reps, 2 * MONTE_CARLO_DRAWS);
  world.advance(2 * targetReads * ROUND_SECONDS, Infinity, () => state.reads >= targetReads);
  return {
    ...proportionOf(state.staleReads / state.reads, state.reads),
    scenario,
    reading: `The closed form gives ${staleRead(replicas, read, write).toPrecision(6)}.`,
  };
}
