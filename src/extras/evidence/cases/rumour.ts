/**
 * Runs the cases of cases.json on rumour mongering (Demers et al. 1987). Agents, which the paper calls sites, pass
 * on an update in each cycle until they lose interest. They do so after k contacts (counter) or with probability
 * 1/k per contact (coin), counting either every contact (blind) or only those that knew the update (feedback).
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { RumourState } from '../../../engine/modules/protocols/dissemination/rumour/state.ts';
import { layerState } from '../layerState.ts';
import { defaultScenario, startWorld } from '../simulation.ts';
import { captureNumbers, meanOf, textOf } from '../summary.ts';
import type { Effort, Outcome, Translator } from '../types.ts';
import { readArrivalTimes } from './spread.ts';

const PERIOD_SECONDS = 2;
/** Approximates the limit n → ∞ in cases that give no size. */
const DEFAULT_SITES = 1000;
/** Stops a run whose rumour never dies out. */
const MAX_CYCLES = 5000;

/** The measures of Demers et al. for one run. Times are in cycles (rounds). */
interface RunResult {
  /** The share of sites that never got the update. */
  residue: number;
  /** Messages per site. */
  m: number;
  /** The mean and the latest time at which a site got the update. */
  tAve: number;
  tLast: number;
  /** When the last site lost interest. */
  tQuiesce: number;
  /** 1 if the number of messages differs from (k + 1) × sites reached − 1, otherwise 0. */
  identityViolated: number;
}

/** Rumour mongering, configured by the case's keys or by the text of its `variant`. */
export const rumourCases: Translator = ({ scenario: fields, metric }, effort) => {
  if (fields.protocol !== 'rumour') return null;
  const measure = measures.find(({ pattern }) => pattern.test(metric));
  if (!measure) return null;
  const k = Number(fields.k ?? 1);
  const n = typeof fields.n === 'number' ? fields.n : DEFAULT_SITES;
  const scenario = {
    ...defaultScenario,
    agents: n,
    network: { id: 'constant', meanSeconds: 0.1 },
    protocol: { id: 'rumour', ...parseVariant(fields), k, periodSeconds: PERIOD_SECONDS },
  };
  const values = simulateCached(scenario, k, requiredEffort(fields, effort)).map(measure.read);
  const outcome: Outcome = measure.isTotal
    ? { value: values.reduce((sum, value) => sum + value, 0), reps: values.length }
    : meanOf(values);
  return { ...outcome, scenario: { ...scenario, seed: effort.seed } };
};

/** What each of the cases' metrics reads from a run. Runs are averaged, or added up if `isTotal`. */
const measures: { pattern: RegExp; read: (run: RunResult) => number; isTotal?: boolean }[] = [
  { pattern: /^residue$/, read: (run) => run.residue },
  { pattern: /^m$/, read: (run) => run.m },
  { pattern: /^t_ave$/, read: (run) => run.tAve },
  { pattern: /^t_last$/, read: (run) => run.tLast },
  { pattern: /^t_quiesce$/, read: (run) => run.tQuiesce },
  { pattern: /^runs violating total messages/, read: (run) => run.identityViolated, isTotal: true },
];

/** Raises the number of replicates to the case's own minimum, as in "reps": ">=1000". */
function requiredEffort(fields: JsonObject, { reps, seed }: Effort): Effort {
  const { minimum = 0 } = captureNumbers(/(?<minimum>\d+)/, textOf(fields.reps));
  return { reps: Math.max(reps, minimum), seed };
}

/** The protocol's parameters, from the case's keys (mode, feedback, coin, reset, …) or its `variant` text. */
function parseVariant(fields: JsonObject): Record<string, string | number | boolean> {
  const variant = textOf(fields.variant).toLowerCase();
  const parseFlag = (key: string, phrase: RegExp): boolean =>
    key in fields ? fields[key] === true : phrase.test(variant);
  const parseCount = (key: string, phrase: RegExp): number =>
    Number(fields[key] ?? captureNumbers(phrase, variant).count ?? 0);
  const modeInVariant = /push-?pull|push|pull/.exec(variant)?.[0];
  const mode = textOf(fields.mode ?? modeInVariant ?? 'push');
  const hasFeedback = parseFlag('feedback', /\bfeedback\b/) && !parseFlag('blind', /\bblind\b/);
  return {
    mode: /push.?pull/.test(mode) ? 'push-pull' : mode,
    response: hasFeedback ? 'feedback' : 'blind',
    tiring: parseFlag('coin', /\bcoin\b/) ? 'coin' : 'counter',
    reset: parseFlag('reset', /\bresets?\b/) && !/without reset|no reset/.test(variant),
    // Feedback uses the state at the start of the cycle only if the variant says so.
    judged: /start-of-cycle|per cycle/.test(variant) ? 'round' : 'live',
    fanout: parseCount('fanout', /fan-?out (?<count>\d+)/) || 1,
    // A site accepts this many contacts per cycle, where 0 is no limit. A caller that it rejects hunts for another.
    connectionLimit: parseCount('connection_limit', /connection limit (?<count>\d+)/),
    hunts: parseCount('hunt', /hunt(?:ing|s)? (?:limit )?(?<count>\d+)/),
  };
}

const runCache = new Map<string, RunResult[]>();

/** Results are cached, because several cases read different metrics from the same runs. */
function simulateCached(scenario: JsonObject, k: number, { reps, seed }: Effort): RunResult[] {
  const key = JSON.stringify([scenario, reps, seed]);
  const runs =
    runCache.get(key) ?? Array.from({ length: reps }, (_, r) => simulate({ ...scenario, seed: seed + r }, k));
  runCache.set(key, runs);
  return runs;
}

function simulate(scenario: JsonObject, k: number): RunResult {
  const world = startWorld(scenario);
  const state = layerState<RumourState>(world);
  // Blind senders lose interest as they send, so the run also waits for their last messages to arrive.
  // Index 0 is the only update.
  const hasEnded = () => state.infective[0] === 0 && world.transport.inFlight === 0;
  world.advance(MAX_CYCLES * PERIOD_SECONDS, Infinity, hasEnded);
  const cycles = readArrivalTimes(world)
    .filter((time) => time < Infinity)
    .map(toCycle);
  return {
    residue: 1 - cycles.length / world.n,
    m: state.rumoursSent / world.n,
    tAve: cycles.reduce((sum, value) => sum + value, 0) / cycles.length,
    tLast: cycles.reduce((max, value) => Math.max(max, value), 0),
    tQuiesce: toCycle(state.quiescentAt[0]),
    identityViolated: state.rumoursSent === (k + 1) * cycles.length - 1 ? 0 : 1,
  };
}

/** The cycle that contains a time. Cycle c is the interval ((c − 1) × period, c × period]. */
const toCycle = (seconds: number): number => Math.ceil(seconds / PERIOD_SECONDS - 1e-9);
