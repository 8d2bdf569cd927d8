/**
 * Estimates the memory that a large scenario needs, so that it can be refused before it exhausts the memory.
 */
import type { Graph } from './contract/graph.ts';
import type { Resumable } from './contract/resumable.ts';
import type { Scenario } from './contract/scenario.ts';
import { advanceResumable } from './kernel/advanceResumable.ts';
import { World } from './kernel/world.ts';
import { assembleParts } from './open.ts';
import { completing } from './scenario/parse.ts';
import { estimateBytes } from './session/checkpoints.ts';

type GraphSize = Pick<Graph, 'n' | 'complete'>;

export interface StateBudget {
  bytes: number;
  objects?: number;
  /** Appended to the error message. */
  advice?: string;
}

/** What a browser tab can hold. Objects are limited too, because a checkpoint clones them all in one step. */
export const PAGE_BUDGET: StateBudget = { bytes: 500e6, objects: 500_000 };

const MIN_AGENTS_TO_CHECK = 500;
/** Below this, even a message between every pair of agents fits. */
const MIN_AGENTS_TO_CHECK_MESSAGES = 2000;
/** A message in flight, including the spare capacity of the event queue. */
const BYTES_PER_MESSAGE = 100;
/** How far a small instance runs in search of its largest burst of messages. */
const PROBE_SECONDS = 60;
const PROBE_EVENTS = 2000;
const PROBE_WORK = 100_000;
const PROBE_AGENTS = 64;
/** A second difference below this share of the first one is noise, not quadratic growth. */
const MIN_CURVATURE = 0.1;

/**
 * The most messages that one event sends early in a run. Work limits apply between events, so they cannot stop
 * a synchronous round in which every agent sends to every other.
 */
function* measureLargestBurst(world: World): Resumable<number> {
  let largest = 0;
  for (let event = 0; event < PROBE_EVENTS && world.handled < PROBE_WORK; event++) {
    const before = world.transport.inFlight;
    // A work limit of 1 handles a single event.
    const isDone = yield* advanceResumable(world, PROBE_SECONDS, 1, () => false);
    largest = Math.max(largest, world.transport.inFlight - before);
    if (isDone || world.verdict !== null) break;
    yield;
  }
  return largest;
}

/** The memory that a smaller instance needs. NaN if the scenario is invalid at that size. */
function* measureState(
  scenario: Scenario,
  graph: GraphSize,
  agents: number,
): Resumable<{ bytes: number; objects: number; messages: number }> {
  const size = { bytes: NaN, objects: NaN, messages: 0 };
  try {
    const topology = { id: graph.complete ? 'complete' : 'ring' };
    const world = new World(yield* assembleParts(yield* completing({ ...scenario, agents, topology })));
    yield* world.startup.initialization;
    const objects = new Set<object>();
    const states = world.layers.map(({ state }) => state);
    size.bytes = estimateBytes(states, objects);
    size.objects = objects.size;
    if (graph.complete && graph.n >= MIN_AGENTS_TO_CHECK_MESSAGES)
      size.messages = yield* measureLargestBurst(world);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  return size;
}

/** Extrapolates sizes measured at 1, 2 and 3 times `PROBE_AGENTS`, linearly or with a quadratic term. */
function extrapolate([small, medium, large]: number[], agents: number): number {
  // A size a s + b s² has the second difference 2b. The first difference stands in for a, and constants are ignored.
  const slope = medium - small;
  const curvature = large - medium - slope;
  const scale = agents / PROBE_AGENTS;
  return slope * scale + (curvature > MIN_CURVATURE * slope ? (curvature * scale * scale) / 2 : 0);
}

/**
 * Throws a RangeError if a large scenario's state would exceed the budget. Some modules keep state for every
 * pair of agents, so the size is extrapolated from three small instances before anything large is allocated.
 */
export function* checkStateSize(scenario: Scenario, graph: GraphSize, budget: StateBudget): Resumable {
  const { n } = graph;
  if (n < MIN_AGENTS_TO_CHECK) return;
  const sizes = [];
  for (const multiple of [1, 2, 3]) sizes.push(yield* measureState(scenario, graph, multiple * PROBE_AGENTS));
  const bytes = sizes.map((size) => size.bytes);
  const objects = sizes.map((size) => size.objects);
  const messages = sizes.map((size) => size.messages);
  // Bursts are noisy, and only those that involve most pairs of agents matter.
  const reachesManyPairs = messages[0] > (PROBE_AGENTS * PROBE_AGENTS) / 4;
  // Twice the agents send twice as many messages if growth is linear, and four times as many if it is quadratic.
  const growsQuadratically = messages[1] > 3 * messages[0];
  const isAllToAll = reachesManyPairs && growsQuadratically;
  const burstBytes = (agents: number): number =>
    isAllToAll ? BYTES_PER_MESSAGE * extrapolate(messages, agents) : 0;
  const isTooLarge = (agents: number): boolean =>
    extrapolate(bytes, agents) + burstBytes(agents) > budget.bytes ||
    extrapolate(objects, agents) > (budget.objects ?? Infinity);
  if (!isTooLarge(n)) return;
  // The error suggests the largest multiple of 100 that fits.
  let limit = 100 * Math.floor(n / 100);
  while (isTooLarge(limit)) limit -= 100;
  throw new RangeError(
    `agents: ${n} would need too much memory with these modules; expected at most ${limit}${budget.advice ?? ''}`,
  );
}
