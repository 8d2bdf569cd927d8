/**
 * Runs the cases of cases.json on Byzantine fault tolerance. A case is a reference figure, with its experiment
 * described in the source's own terms.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import { verdictOf } from '../../../engine/kernel/outcome.ts';
import type { World } from '../../../engine/kernel/world.ts';
import {
  NEW_VIEW,
  REPLY,
  REQUEST,
  WISH,
} from '../../../engine/modules/protocols/byzantine/hotstuff/messages.ts';
import { countMessages } from '../../../engine/modules/protocols/byzantine/oralMessages/paths.ts';
import { maxFaulty } from '../../../engine/modules/protocols/byzantine/shared/quorums.ts';
import { openWorld } from '../../../engine/open.ts';
import { layerState } from '../layerState.ts';
import { defaultScenario } from '../simulation.ts';
import { captureNumbers, meanOf, textOf } from '../summary.ts';
import type { Effort, Outcome, Translator } from '../types.ts';
import type { State as HotStuffState } from '../../../engine/modules/protocols/byzantine/hotstuff/state.ts';
import type { State as OralState } from '../../../engine/modules/protocols/byzantine/oralMessages/state.ts';

const DELAY_SECONDS = 0.1;
/** A timeout, in message delays, that never expires, so that no retransmission adds to the counts. */
const NEVER = 1000;
/** How long a run is watched for a violation of safety, in each of the two experiments on it. */
const CONFLICT_RUN_SECONDS = 12;
const TOLERANCE_RUN_SECONDS = 5;
/** A number of Byzantine replicas counts as tolerated if none of this many seeds violates safety. */
const SEEDS_PER_FAULT_COUNT = 40;

/**
 * Byzantine agreement: message counts of PBFT, HotStuff and OM(m), the number of faults tolerated, and safety
 * within that bound.
 */
export const bftCases: Translator = ({ scenario: fields, metric }, effort) => {
  const protocol = textOf(fields.protocol).toLowerCase();
  if (/byzantine f tolerated/i.test(metric)) return findFaultTolerance(Number(fields.n), effort);
  if (protocol.includes('pbft')) {
    if (/conflict/i.test(metric)) return countConflicts(fields, effort);
    if (/slope/i.test(metric)) return messageGrowthExponent(fields.n as readonly number[], effort.seed);
    return /messages/i.test(metric) ? pbftMessages(Number(fields.n), effort.seed) : null;
  }
  if (protocol.includes('hotstuff') && /messages per view/i.test(metric)) {
    const isChained = !protocol.includes('basic');
    return hotstuffMessagesPerView(Number(fields.n), isChained, effort.seed);
  }
  if (/om\(m\)|oral/.test(protocol) && /messages/i.test(metric))
    return oralMessages(Number(fields.n), Number(fields.m), effort.seed);
  return null;
};

/** A scenario with `limit` requests, so far apart that each completes long before the next. */
const isolatedRequests = (agents: number, seed: number, protocol: JsonObject, limit: number): JsonObject => ({
  ...defaultScenario,
  seed,
  agents,
  network: { id: 'constant', meanSeconds: DELAY_SECONDS },
  protocol: { ...protocol, timeoutDelays: NEVER, retryDelays: NEVER },
  environment: { id: 'records', limit, rate: 0.02, timeoutSeconds: 1000 },
});

function runToCompletion(scenario: JsonObject): World {
  const world = openWorld(scenario);
  const maxSeconds = 1e5;
  const maxWork = 1e7;
  world.advance(maxSeconds, maxWork, () => verdictOf(world).state !== 'running');
  // The client can finish before the last message has arrived.
  world.advance(world.now + 20 * DELAY_SECONDS, maxWork);
  return world;
}

function runOneRequest(n: number, seed: number): { messages: number; scenario: JsonObject } {
  const scenario = isolatedRequests(n, seed, { id: 'pbft', statusDelays: NEVER }, 1);
  return { messages: runToCompletion(scenario).transport.sent, scenario };
}

function pbftMessages(n: number, seed: number): Outcome {
  const { messages, scenario } = runOneRequest(n, seed);
  const reading = 'The client is a separate process, so its request and the n replies count as messages.';
  return { value: messages, reps: 1, engine: { value: messages, reps: 1, se: 0 }, scenario, reading };
}

/** The least-squares slope of log(messages) against log(n). */
function messageGrowthExponent(sizes: readonly number[], seed: number): Outcome {
  const runs = sizes.map((n) => runOneRequest(n, seed));
  const x = sizes.map(Math.log);
  const y = runs.map(({ messages }) => Math.log(messages));
  const meanX = meanOf(x).value;
  const meanY = meanOf(y).value;
  const products = x.reduce((sum, xi, i) => sum + (xi - meanX) * (y[i] - meanY), 0);
  const squares = x.reduce((sum, xi) => sum + (xi - meanX) ** 2, 0);
  return { value: products / squares, reps: sizes.length, scenario: runs[0].scenario };
}

/** Measures the extra messages and views that a second request causes, excluding client traffic. */
function hotstuffMessagesPerView(n: number, chained: boolean, seed: number): Outcome {
  const protocol = { id: chained ? 'hotstuff' : 'basic-hotstuff', resendDelays: NEVER };
  const [afterOne, afterTwo] = [1, 2].map((limit) =>
    layerState<HotStuffState>(runToCompletion(isolatedRequests(n, seed, protocol, limit))),
  );
  let messages = 0;
  // WISH messages only synchronize views.
  afterTwo.sent.forEach((count, kind) => {
    if (kind !== REQUEST && kind !== REPLY && kind !== WISH) messages += count - afterOne.sent[kind];
  });
  const value = messages / (afterTwo.highestView - afterOne.highestView);
  const reading = chained
    ? 'A view is a proposal and the votes for it; four of them commit a request.'
    : `The ${afterTwo.sent[NEW_VIEW] - afterOne.sent[NEW_VIEW]} new-view messages after a decision open the next view.`;
  return {
    value,
    reps: 1,
    engine: { value, reps: 1, se: 0 },
    scenario: isolatedRequests(n, seed, protocol, 2),
    reading,
  };
}

/** The messages of Lamport's OM(m) among n generals, by the formula and as sent in the engine. */
function oralMessages(n: number, m: number, seed: number): Outcome {
  const scenario = {
    ...defaultScenario,
    seed,
    agents: n,
    network: { id: 'constant', meanSeconds: DELAY_SECONDS },
    protocol: { id: 'oral-messages', traitorsProvidedFor: m, periodSeconds: 1 },
  };
  const world = openWorld(scenario);
  // OM(m) takes m + 1 rounds of one second, so this leaves time to spare.
  world.advance(m + 3);
  const { sent } = layerState<OralState>(world);
  return { value: countMessages(n, m), reps: 1, engine: { value: sent, reps: 1, se: 0 }, scenario };
}

/**
 * PBFT under an equivocating first primary and colluding backups, on a network that delays, reorders,
 * duplicates and loses.
 */
function byzantineScenario(agents: number, liars: number, seed: number): JsonObject {
  return {
    ...defaultScenario,
    seed,
    agents,
    network: { id: 'exponential', meanSeconds: DELAY_SECONDS, loss: 0.05, duplication: 0.1, reordering: 0.2 },
    protocol: { id: 'pbft', batch: 1, checkpointPeriod: 4 },
    environment: { id: 'records', limit: 10, rate: 5 },
    faults: [{ id: 'byzantine', liars, behaviour: 'equivocating', who: 'first' }],
  };
}

/** Whether an invariant is violated within the given simulated time. */
function violatesSafety(scenario: JsonObject, seconds: number): boolean {
  const world = openWorld(scenario);
  const maxWork = 1e6;
  world.advance(seconds, maxWork);
  return world.verdict?.state === 'violated';
}

/** Counts the runs in which honest replicas conflict. The case asks for f or f + 1 Byzantine replicas. */
function countConflicts(fields: JsonObject, { seed }: Effort): Outcome {
  const sizes = (Array.isArray(fields.n) ? fields.n : [fields.n]).map(Number);
  const seeds = Number(fields.seeds ?? 1000);
  const faultDescription = textOf(fields.byzantine);
  // f is the number of liars that the protocol should tolerate. The description has a form such as "f = 1" or "f + 1".
  const beyondBound = /f\s*\+\s*1/.test(faultDescription) ? 1 : 0;
  const { statedF } = captureNumbers(/f\s*=\s*(?<statedF>\d+)/, faultDescription);
  let value = 0;
  for (const n of sizes)
    for (let r = 0; r < seeds; r++) {
      const liars = (statedF ?? maxFaulty(n)) + beyondBound;
      if (violatesSafety(byzantineScenario(n, liars, seed + r), CONFLICT_RUN_SECONDS)) value += 1;
    }
  const reps = sizes.length * seeds;
  const reading = `${seeds} seeds for each size; all invariants are checked after every event, and any violation counts.`;
  return {
    value,
    reps,
    engine: { value, reps, se: 0 },
    scenario: byzantineScenario(sizes[0], maxFaulty(sizes[0]), seed),
    reading,
  };
}

/** Adds Byzantine replicas until PBFT violates safety. */
function findFaultTolerance(n: number, { seed }: Effort): Outcome {
  let tolerated = 0;
  const isViolatedWith = (liars: number) =>
    Array.from({ length: SEEDS_PER_FAULT_COUNT }, (_, r) => seed + r).some((runSeed) =>
      violatesSafety(byzantineScenario(n, liars, runSeed), TOLERANCE_RUN_SECONDS),
    );
  while (tolerated < n && !isViolatedWith(tolerated + 1)) tolerated += 1;
  const reading =
    'Simulated as the largest number of Byzantine replicas for which honest replicas agree on every seed.';
  return {
    value: maxFaulty(n),
    reps: 1,
    engine: { value: tolerated, reps: SEEDS_PER_FAULT_COUNT, se: 0 },
    scenario: byzantineScenario(n, tolerated + 1, seed),
    reading,
  };
}
