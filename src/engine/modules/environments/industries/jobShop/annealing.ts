/**
 * Job shop scheduling by simulated annealing (van Laarhoven, Aarts & Lenstra, Operations Research 40(1),
 * 1992, section 2). A move swaps two operations that are adjacent on one machine and on a critical path,
 * which can never create a cycle. The search starts from the schedule of the most-work-remaining rule,
 * and cools geometrically.
 */
import type { Chance } from '../../../../contract/chance.ts';
import { exp, log } from '../../../../math/index.ts';
import { scheduleByRule, makespanLowerBound } from '../../../tasks/jobShop.ts';
import type { JobShop } from '../../../tasks/read/jobShop.ts';

/**
 * A schedule as an oriented disjunctive graph: each operation is linked to its neighbours within its job and
 * on its machine. Arrays are indexed by operation, and -1 means that there is no neighbour.
 */
interface DisjunctiveGraph {
  machine: Int32Array;
  job: Int32Array;
  duration: Float64Array;
  jobPrevious: Int32Array;
  jobNext: Int32Array;
  machinePrevious: Int32Array;
  machineNext: Int32Array;
  /** Scratch space for the topological sort. */
  inDegree: Uint8Array;
  ready: Int32Array;
}

/** A cap on operations × moves, which is about a second of computation. */
const MAX_EFFORT = 2e7;
/** About a millisecond of computation on a small instance. */
const MOVES_PER_YIELD = 100;
/** Temperatures, as fractions of the initial makespan. */
const INITIAL_TEMPERATURE = 0.06;
const FINAL_TEMPERATURE = 0.003;

/** Returns the best schedule found, as the job order of each machine. Yields counts of the moves it makes. */
export function* planByAnnealing(
  shop: JobShop,
  rng: Chance,
  maxMoves: number,
): Generator<number, { orders: number[][]; makespan: number }> {
  const graph = buildInitialGraph(shop);
  const operationCount = graph.machine.length;
  const starts = new Float64Array(operationCount);
  const lowerBound = makespanLowerBound(shop);
  let current = computeStartTimes(graph, starts);
  let best = current;
  let orders = readMachineOrders(graph, shop.machines);
  const moves = Math.min(maxMoves, Math.floor(MAX_EFFORT / Math.max(1, operationCount)));
  // The factor per move that takes the temperature from its initial to its final value in `moves` moves.
  const cooling = exp(log(FINAL_TEMPERATURE / INITIAL_TEMPERATURE) / Math.max(1, moves));
  let temperature = Math.max(1e-9, current * INITIAL_TEMPERATURE);
  for (let i = 0; i < moves && best > lowerBound; i++) {
    temperature *= cooling;
    if (i % MOVES_PER_YIELD === MOVES_PER_YIELD - 1) yield MOVES_PER_YIELD;
    const candidates = findCriticalSwaps(graph, starts, current);
    if (candidates.length === 0) break;
    const operation = candidates[rng.below(candidates.length)];
    swapWithNext(graph, operation);
    const makespan = computeStartTimes(graph, starts);
    if (makespan <= current || rng.uniform() < exp((current - makespan) / temperature)) {
      current = makespan;
      if (current < best) {
        best = current;
        orders = readMachineOrders(graph, shop.machines);
      }
    } else {
      // Undo the rejected move. The operation that it was swapped with is now its predecessor.
      swapWithNext(graph, graph.machinePrevious[operation]);
      computeStartTimes(graph, starts);
    }
  }
  return { orders, makespan: best };
}

function buildInitialGraph(shop: JobShop): DisjunctiveGraph {
  const { starts } = scheduleByRule(shop, 'most-work-left');
  const operations = shop.jobs.flatMap((jobOperations, job) =>
    jobOperations.map(({ machine, duration }, index) => ({
      job,
      machine,
      duration,
      start: starts[job][index],
      isFirst: index === 0,
      isLast: index === jobOperations.length - 1,
    })),
  );
  const n = operations.length;
  const graph: DisjunctiveGraph = {
    machine: Int32Array.from(operations, ({ machine }) => machine),
    job: Int32Array.from(operations, ({ job }) => job),
    duration: Float64Array.from(operations, ({ duration }) => duration),
    jobPrevious: Int32Array.from(operations, ({ isFirst }, i) => (isFirst ? -1 : i - 1)),
    jobNext: Int32Array.from(operations, ({ isLast }, i) => (isLast ? -1 : i + 1)),
    machinePrevious: new Int32Array(n).fill(-1),
    machineNext: new Int32Array(n).fill(-1),
    inDegree: new Uint8Array(n),
    ready: new Int32Array(n),
  };
  const lastOnMachine = new Int32Array(shop.machines).fill(-1);
  // Zero-length operations can share a start time with another, so ties go to the one that ends first.
  const byStartTime = operations
    .map((_, i) => i)
    .sort(
      (a, b) =>
        operations[a].start - operations[b].start || operations[a].duration - operations[b].duration || a - b,
    );
  for (const i of byStartTime) {
    const { machine } = operations[i];
    graph.machinePrevious[i] = lastOnMachine[machine];
    if (lastOnMachine[machine] >= 0) graph.machineNext[lastOnMachine[machine]] = i;
    lastOnMachine[machine] = i;
  }
  return graph;
}

/** Writes the earliest start times (longest paths, in topological order) and returns the makespan. */
function computeStartTimes(
  { duration, jobPrevious, jobNext, machinePrevious, machineNext, inDegree, ready }: DisjunctiveGraph,
  starts: Float64Array,
): number {
  const n = starts.length;
  let readyCount = 0;
  for (let i = 0; i < n; i++) {
    inDegree[i] = (jobPrevious[i] >= 0 ? 1 : 0) + (machinePrevious[i] >= 0 ? 1 : 0);
    if (inDegree[i] === 0) ready[readyCount++] = i;
  }
  let makespan = 0;
  for (let head = 0; head < readyCount; head++) {
    const i = ready[head];
    const inJob = jobPrevious[i];
    const onMachine = machinePrevious[i];
    starts[i] = Math.max(
      inJob < 0 ? 0 : starts[inJob] + duration[inJob],
      onMachine < 0 ? 0 : starts[onMachine] + duration[onMachine],
    );
    makespan = Math.max(makespan, starts[i] + duration[i]);
    if (jobNext[i] >= 0 && --inDegree[jobNext[i]] === 0) ready[readyCount++] = jobNext[i];
    if (machineNext[i] >= 0 && --inDegree[machineNext[i]] === 0) ready[readyCount++] = machineNext[i];
  }
  return makespan;
}

/** Follows one critical path backwards, and returns each operation on it that can swap with its successor. */
function findCriticalSwaps(
  { job, duration, jobPrevious, machinePrevious }: DisjunctiveGraph,
  starts: Float64Array,
  makespan: number,
): number[] {
  const swaps: number[] = [];
  let operation = starts.findIndex((start, i) => start + duration[i] === makespan);
  while (operation >= 0) {
    const onMachine = machinePrevious[operation];
    const inJob = jobPrevious[operation];
    const start = starts[operation];
    // The path continues with the predecessor that ends exactly when this operation starts.
    if (onMachine >= 0 && starts[onMachine] + duration[onMachine] === start) {
      // Two operations of one job must keep their order.
      if (job[onMachine] !== job[operation]) swaps.push(onMachine);
      operation = onMachine;
    } else if (inJob >= 0 && starts[inJob] + duration[inJob] === start) operation = inJob;
    else break;
  }
  return swaps;
}

/** Swaps an operation with the next one on its machine. */
function swapWithNext({ machinePrevious, machineNext }: DisjunctiveGraph, left: number): void {
  const right = machineNext[left];
  const predecessor = machinePrevious[left];
  const successor = machineNext[right];
  if (predecessor >= 0) machineNext[predecessor] = right;
  if (successor >= 0) machinePrevious[successor] = left;
  machinePrevious[right] = predecessor;
  machineNext[right] = left;
  machinePrevious[left] = right;
  machineNext[left] = successor;
}

function readMachineOrders(
  { machine, job, machinePrevious, machineNext }: DisjunctiveGraph,
  machines: number,
): number[][] {
  const orders: number[][] = Array.from({ length: machines }, () => []);
  for (let head = 0; head < machine.length; head++) {
    if (machinePrevious[head] >= 0) continue;
    for (let i = head; i >= 0; i = machineNext[i]) orders[machine[head]].push(job[i]);
  }
  return orders;
}
