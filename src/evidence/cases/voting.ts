import { Chance } from '../../engine/math/chance.ts';
import type { PollState } from '../../engine/modules/protocols/opinions/polling/state.ts';
import type { QuorumState } from '../../engine/modules/protocols/replication/partialQuorum/state.ts';
import { openWorld } from '../../engine/open.ts';
import { layerState } from '../layerState.ts';
import { meanOf } from '../summary.ts';
import { juryCorrect, weightedJuryCorrect } from '../theory/jury.ts';
import { majorityAvailability } from '../theory/quorumAvailability.ts';
import { staleRead } from '../theory/staleRead.ts';
import type { Effort, Outcome, Translator } from '../types.ts';

type Fields = Record<string, unknown>;

/** The sample size of the estimates that are shown beside closed forms. */
const MONTE_CARLO_DRAWS = 20_000;

/**
 * Voting. The voter model and majority dynamics are simulated; juries and quorums compare a closed form with
 * an estimate.
 */
export const votingCases: Translator = ({ scenario, metric }, effort) => {
  const model = String(scenario.model ?? scenario.protocol ?? '').toLowerCase();
  const system = String(scenario.system ?? '').toLowerCase();
  if (/^voter/.test(model) || /majority, sync|(\d+)-majority/.test(model))
    return opinionCase(scenario, model, metric, effort);
  if (/jury/.test(model)) return juryCase(scenario, effort);
  if (Array.isArray(scenario.competences)) return weightedJuryCase(scenario, effort);
  if (/majority quorum/.test(system)) return majorityQuorumCase(scenario, effort);
  if (/partial quorum/.test(system)) return partialQuorumCase(scenario, effort);
  return null;
};

const STEP_SECONDS = 0.01;
const ROUND_SECONDS = 1;
const MAX_SECONDS = 1e6;

// The latest runs are cached, because consecutive cases read different metrics from them.
let cachedKey = '';
let cachedRuns: { aWins: number; steps: number }[] = [];

function opinionCase(
  scenario: Fields,
  model: string,
  metric: string,
  { reps, seed }: Effort,
): Outcome | null {
  const n = Number(scenario.n);
  const samples = /(\d+)-majority/.exec(model);
  const share = Number(scenario.initial_A) / n;
  const scenarioToRun = {
    version: 1,
    agents: n,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: samples ? ROUND_SECONDS / 10 : STEP_SECONDS / 10 },
    protocol: samples
      ? {
          id: 'majority-dynamics',
          samples: Number(samples[1]),
          itself: true,
          share,
          periodSeconds: ROUND_SECONDS,
        }
      : { id: 'voter', timing: 'ticks', share, periodSeconds: n * STEP_SECONDS },
    environment: { id: 'facts', limit: 1 },
  };
  const key = JSON.stringify([scenarioToRun, reps, seed]);
  if (key !== cachedKey) {
    cachedRuns = Array.from({ length: reps }, (_, r) =>
      runToConsensus({ ...scenarioToRun, seed: seed + r }, samples !== null),
    );
    cachedKey = key;
  }
  const example = { scenario: { ...scenarioToRun, seed } };
  if (/P\(A wins\)/.test(metric)) return { ...meanOf(cachedRuns.map(({ aWins }) => aWins)), ...example };
  if (/E\[steps to consensus\] ?\/ ?n/.test(metric))
    return { ...meanOf(cachedRuns.map(({ steps }) => steps / n)), ...example };
  if (/E\[(rounds|steps) to consensus\]/.test(metric))
    return { ...meanOf(cachedRuns.map(({ steps }) => steps)), ...example };
  return null;
}

function runToConsensus(scenarioToRun: Fields, isSynchronous: boolean): { aWins: number; steps: number } {
  const world = openWorld(scenarioToRun, [], { checks: false });
  const state = layerState<PollState>(world);
  world.advance(MAX_SECONDS, Infinity, () => state.agreedAt < Infinity);
  // Step s starts at s × STEP_SECONDS, and its reply arrives a fifth of a step later. Round r starts at time
  // r − 1.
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
  if (Math.min(hits, MONTE_CARLO_DRAWS - hits) < 100) return 'too rare';
  const value = hits / MONTE_CARLO_DRAWS;
  return { value, reps: MONTE_CARLO_DRAWS, se: Math.sqrt((value * (1 - value)) / MONTE_CARLO_DRAWS) };
}

/** The number of successes in independent trials with the given probabilities. */
const countSuccesses = (chance: Chance, probabilities: readonly number[]): number =>
  probabilities.reduce((sum, probability) => sum + (chance.flip(probability) ? 1 : 0), 0);

function juryCase(scenario: Fields, { seed }: Effort): Outcome {
  const n = Number(scenario.n);
  const p = Number(scenario.competence);
  const jurors = new Array<number>(n).fill(p);
  const engine = estimateProbability(seed, 'jury', (chance) => {
    const correct = countSuccesses(chance, jurors);
    return 2 * correct > n || (2 * correct === n && chance.flip(0.5));
  });
  return { value: juryCorrect(n, p), reps: 1, engine };
}

function weightedJuryCase(scenario: Fields, { seed }: Effort): Outcome {
  const competences = (scenario.competences as number[]).map(Number);
  const weighting = String(scenario.weights ?? 'equal');
  const weights = Array.isArray(scenario.weights)
    ? (scenario.weights as number[])
    : competences.map((p) => (/log|optimal/i.test(weighting) ? Math.log(p / (1 - p)) : 1));
  const half = weights.reduce((sum, weight) => sum + weight, 0) / 2;
  const engine = estimateProbability(seed, 'jury', (chance) => {
    let correct = 0;
    competences.forEach((p, i) => {
      if (chance.flip(p)) correct += weights[i];
    });
    return correct > half + 1e-12 || (Math.abs(correct - half) <= 1e-12 && chance.flip(0.5));
  });
  return { value: weightedJuryCorrect(competences, weights), reps: 1, engine };
}

function majorityQuorumCase(scenario: Fields, { seed }: Effort): Outcome {
  const n = Number(scenario.n);
  const availability = Number(scenario.node_availability);
  const nodes = new Array<number>(n).fill(availability);
  const engine = estimateProbability(seed, 'quorum', (chance) => 2 * countSuccesses(chance, nodes) > n);
  return { value: majorityAvailability(n, availability), reps: 1, engine };
}

/** The simulated fraction of stale reads. The closed form is quoted in `reading`. */
function partialQuorumCase(scenario: Fields, { seed, reps }: Effort): Outcome {
  const [replicas, read, write] = [Number(scenario.N), Number(scenario.R), Number(scenario.W)];
  const scenarioToRun = {
    version: 1,
    seed,
    agents: replicas,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: STEP_SECONDS },
    protocol: { id: 'partial-quorum', read, write, periodSeconds: ROUND_SECONDS },
    environment: { id: 'facts', limit: 1 },
  };
  const world = openWorld(scenarioToRun);
  const state = layerState<QuorumState>(world);
  const targetReads = Math.max(reps, 2 * MONTE_CARLO_DRAWS);
  world.advance(2 * targetReads * ROUND_SECONDS, Infinity, () => state.reads >= targetReads);
  const value = state.staleReads / state.reads;
  return {
    value,
    reps: state.reads,
    se: Math.sqrt((value * (1 - value)) / state.reads),
    scenario: scenarioToRun,
    reading: `The closed form gives ${staleRead(replicas, read, write).toPrecision(6)}.`,
  };
}
