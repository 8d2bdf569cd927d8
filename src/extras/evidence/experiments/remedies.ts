/** Compares simulated mitigations with their closed forms. `remedyCases`, at the end, lists the experiments. */
import { log, pow } from '../../../engine/math/index.ts';
import { metricValues } from '../../../engine/kernel/outcome.ts';
import { layerState } from '../layerState.ts';
import { runCorruptedStream, type StreamState, openArqStream } from '../cases/streamed.ts';
import { reedSolomonFailure } from '../theory/codes.ts';
import { erlangB } from '../theory/erlang.ts';
import { hammingBlockError } from '../theory/hamming.ts';
import { juryCorrect } from '../theory/jury.ts';
import { serviceScenario, type ServiceSetup } from '../cases/serving.ts';
import { CLOSED_LOOP, defaultScenario, finalMetric, runFor } from '../simulation.ts';
import { proportionOf, proportionTolerance } from '../summary.ts';
import type { Case, Outcome, Experiment } from '../types.ts';

const caseDefaults = { family: 'reliab', how: 'engine', kind: 'closed' } as const;

const MESSAGES = 20_000;
/** The propagation delay, in units of a message's transmission time. */
const DELAY = 4;

/**
 * The link utilization of stop-and-wait, selective repeat and go-back-N. A frame takes one unit of time to
 * transmit and `delay` to propagate, and is lost with probability `loss`. Acks take no time to transmit and
 * are never lost. Stallings, Data and Computer Communications, 8th edition, 2007, appendix 7A.
 */
const arqUtilisation = {
  wait: (_window: number, delay: number, loss: number): number => (1 - loss) / (1 + 2 * delay),
  selective: (window: number, delay: number, loss: number): number =>
    Math.min(1, window / (1 + 2 * delay)) * (1 - loss),
  back: (window: number, delay: number, loss: number): number =>
    window >= 1 + 2 * delay
      ? (1 - loss) / (1 + 2 * delay * loss)
      : (window * (1 - loss)) / ((1 + 2 * delay) * (1 - loss + window * loss)),
};

const arqExperiment = (
  scheme: keyof typeof arqUtilisation,
  { window, loss }: { window: number; loss: number },
): Experiment => ({
  ...caseDefaults,
  id: `REMEDY-${scheme}-${window}-${loss}`,
  scenario: { protocol: scheme, window, loss, delay_in_messages: DELAY },
  metric: 'link utilization',
  expected: arqUtilisation[scheme](window, DELAY, loss),
  tol: { type: 'rel', value: 0.01 },
  source: 'Stallings, Data and Computer Communications, 2007, appendix 7A',
  run({ seed }) {
    const world = openArqStream({ scheme, window }, { count: MESSAGES, delay: DELAY, loss, seed });
    const state = layerState<StreamState>(world);
    world.advance(1e9, Infinity, () => state.received >= MESSAGES);
    return { value: state.received / state.lastAt, reps: MESSAGES };
  },
});

/** The tasks, messages or seconds in one of the experiments below. */
const TRIALS = 20_000;
const DIFFICULTY = 0.5;
/** In the team model, the log-odds of a correct step are this multiple of skill − difficulty. */
const LOGIT_SLOPE = 8;

/**
 * The accuracy of a vote on yes/no steps, each answered correctly with probability p. `spread` varies the
 * difficulty between tasks.
 */
function measureVoteAccuracy(
  copies: object,
  { p, spread }: { p: number; spread: number },
  seed: number,
): Outcome {
  const scenario = {
    ...defaultScenario,
    agents: 1,
    environment: {
      id: 'tasks',
      arrivals: CLOSED_LOOP,
      limit: TRIALS,
      steps: 1,
      difficulty: DIFFICULTY,
      spread,
      tools: 1,
    },
    // This skill gives the log-odds of p at the mean difficulty.
    population: { id: 'alike', skill: DIFFICULTY + log(p / (1 - p)) / LOGIT_SLOPE },
    // With `sameError` at 1, all wrong answers agree, which makes the step a yes/no question.
    architecture: { id: 'single', tests: false, tries: 'once', sameError: 1, budget: 10_000 },
    remedies: [{ id: 'copies', ...copies }],
  };
  const accuracy = finalMetric({ ...scenario, seed }, 'environment.stepsRight') / 100;
  return { ...proportionOf(accuracy, TRIALS), scenario: { ...scenario, seed } };
}

/**
 * The accuracy of n jurors who find the same tasks hard: Condorcet’s formula averaged over uniformly
 * distributed difficulty, by the midpoint rule.
 */
function correlatedJury(n: number, p: number, spread: number): number {
  const intervals = 10_000;
  let sum = 0;
  for (let i = 0; i < intervals; i++) {
    const extraDifficulty = spread * ((2 * (i + 0.5)) / intervals - 1);
    sum += juryCorrect(n, 1 / (1 + Math.exp(LOGIT_SLOPE * extraDifficulty) * ((1 - p) / p)));
  }
  return sum / intervals;
}

/** The fraction of messages that an error-correcting code fails to deliver. */
const residualErrorExperiment = (
  code: object,
  { bytes, bitErrors }: { bytes: number; bitErrors: number },
  description: Pick<Case, 'metric' | 'expected' | 'source'> & { expected: number },
): Experiment => ({
  ...caseDefaults,
  id: `REMEDY-code-${Object.values(code).join('-')}`,
  scenario: { ...code, bytes, bit_error: bitErrors },
  ...description,
  tol: proportionTolerance(description.expected, TRIALS),
  run({ seed }) {
    const world = runCorruptedStream([{ id: 'correct', ...code }], {
      count: TRIALS,
      bytes,
      bitErrors,
      seed,
    });
    return proportionOf(1 - layerState<StreamState>(world).received / TRIALS, TRIALS);
  },
});

const SERVERS = 5;
/** The offered load, in erlangs. */
const OFFERED = 4;

/** The rejection rate when the concurrency limit equals the number of servers: an Erlang loss system. */
function measureRejectionRate(seed: number): Outcome {
  const setup: ServiceSetup = {
    agents: SERVERS,
    environment: { rate: OFFERED, services: [[1]] },
    architecture: { id: 'monolith', layout: 'pooled' },
  };
  // Each server has one place, so no request waits.
  const scenario = { ...serviceScenario(setup, seed), remedies: [{ id: 'shed', places: 1 }] };
  const world = runFor(scenario, TRIALS);
  return { value: metricValues(world)['remedies.0.turned-away'] / 100, reps: TRIALS * OFFERED, scenario };
}

const HEALING_AGENTS = 400;
const CRASHED_HUBS = 160;

/** The fraction of survivors that a broadcast reaches after the hubs crash and the topology heals. */
function measureReachAfterHealing(seed: number): Outcome {
  const scenario = {
    ...defaultScenario,
    seed,
    agents: HEALING_AGENTS,
    topology: { id: 'barabasi-albert', links: 2 },
    environment: { id: 'facts', limit: 2, origin: HEALING_AGENTS - 1 },
    faults: [{ id: 'crash', law: 'once', lastsSeconds: 0, who: 'connected', many: CRASHED_HUBS }],
    remedies: [{ id: 'heal', noticeSeconds: 0 }],
  };
  const world = runFor(scenario, 1000);
  // The first broadcast overlaps the crashes, so the second is measured.
  return { value: world.items.reached[1] / (HEALING_AGENTS - CRASHED_HUBS), reps: 1, scenario };
}

/** The bit error rate at which 5% of bytes are wrong. */
const BIT_ERROR_RATE = 1 - pow(0.95, 1 / 8);

// The closed forms for three ways of voting among copies that are each correct with probability 0.7.
const bestOfThree = 0.7 * 0.7 * (3 - 2 * 0.7);
const aheadByThree = pow(0.7, 3) / (pow(0.7, 3) + pow(0.3, 3));
const correlated = correlatedJury(5, 0.7, 0.3);

export const remedyCases: readonly Experiment[] = [
  arqExperiment('wait', { window: 1, loss: 0.05 }),
  arqExperiment('wait', { window: 1, loss: 0.2 }),
  arqExperiment('selective', { window: 4, loss: 0 }),
  arqExperiment('selective', { window: 512, loss: 0.05 }),
  arqExperiment('back', { window: 4, loss: 0 }),
  arqExperiment('back', { window: 9, loss: 0.05 }),
  arqExperiment('back', { window: 9, loss: 0.2 }),
  {
    ...caseDefaults,
    id: 'REMEDY-triple',
    scenario: { system: 'triple modular redundancy, perfect voter', module_reliability: 0.7 },
    metric: 'reliability p²(3 − 2p)',
    expected: bestOfThree,
    tol: proportionTolerance(bestOfThree, TRIALS),
    source: 'Lyons & Vanderkulk, IBM Journal of Research and Development 6(2), 1962',
    run: ({ seed }) => measureVoteAccuracy({ copies: 3 }, { p: 0.7, spread: 0 }, seed),
  },
  {
    ...caseDefaults,
    id: 'REMEDY-ahead-by-three',
    scenario: { votes: 'until one answer of two is ahead by three', competence: 0.7 },
    metric: 'P(correct) = p³/(p³ + (1 − p)³)',
    expected: aheadByThree,
    tol: proportionTolerance(aheadByThree, TRIALS),
    source: 'Gambler’s ruin, as in arXiv:2511.09030',
    run: ({ seed }) =>
      measureVoteAccuracy({ copies: 99, rule: 'ahead', lead: 3 }, { p: 0.7, spread: 0 }, seed),
  },
  {
    ...caseDefaults,
    id: 'REMEDY-jury-correlated',
    scenario: { jurors: 5, competence: 0.7, spread_of_difficulty: 0.3 },
    metric: 'P(correct) of a majority whose members err on the same tasks',
    expected: correlated,
    tol: proportionTolerance(correlated, TRIALS),
    source:
      'Condorcet 1785, averaged over tasks of unequal difficulty; Ladha, American Journal of Political Science 36(3), 1992',
    run: ({ seed }) => measureVoteAccuracy({ copies: 5 }, { p: 0.7, spread: 0.3 }, seed),
  },
  {
    ...caseDefaults,
    id: 'REMEDY-shed',
    scenario: { servers: SERVERS, offered: OFFERED, capacity: SERVERS },
    metric: 'share of requests rejected',
    expected: erlangB(SERVERS, OFFERED),
    tol: { type: 'abs', value: 0.01 },
    source: 'Erlang’s loss formula',
    run: ({ seed }) => measureRejectionRate(seed),
  },
  {
    ...caseDefaults,
    id: 'REMEDY-heal',
    scenario: {
      graph: 'Barabási–Albert',
      agents: HEALING_AGENTS,
      failed: `the ${CRASHED_HUBS} best connected`,
    },
    metric: 'share of surviving agents reached by a broadcast',
    expected: 1,
    tol: { type: 'exact' },
    source:
      'Neighbours of a failed node are relinked and stay connected: Hayes, Rustagi, Saia & Trehan, PODC 2008',
    run: ({ seed }) => measureReachAfterHealing(seed),
  },
  residualErrorExperiment(
    { code: 'hamming' },
    { bytes: 8, bitErrors: 0.01 },
    {
      metric: 'P(any of 16 words is wrong after decoding)',
      expected: 1 - pow(1 - hammingBlockError(0.01), 16),
      source: 'Two flipped bits or more of seven: Hamming, Bell System Technical Journal 29(2), 1950',
    },
  ),
  residualErrorExperiment(
    { code: 'extended' },
    { bytes: 8, bitErrors: 0.01 },
    {
      metric: 'P(any of 16 words has more than one flipped bit)',
      expected: 1 - pow(pow(0.99, 8) + 8 * 0.01 * pow(0.99, 7), 16),
      source: 'Binomial distribution of eight bits: Hamming, Bell System Technical Journal 29(2), 1950',
    },
  ),
  residualErrorExperiment(
    { code: 'reed-solomon', dataBytes: 223, checkBytes: 32 },
    { bytes: 223, bitErrors: BIT_ERROR_RATE },
    {
      metric: 'P(more than 16 bytes of 255 are wrong)',
      expected: reedSolomonFailure(255, 223, 0.05),
      source: 'Bounded-distance decoding: Reed & Solomon, SIAM Journal 8(2), 1960',
    },
  ),
];
