/**
 * The exact long-run throughput of a closed queueing network (Gordon and Newell, 1967), by Buzen's convolution (1973).
 * Mean-value analysis is no substitute: it subtracts, and loses all its digits where a step has several slots.
 */
import {
  agentCapacityPerHour,
  agentStepCount,
  isExponential,
  MAX_PROCESS_AGENTS,
  type Process,
  SECONDS_PER_HOUR,
  workSeconds,
} from '../../../../contract/processSteps.ts';

/**
 * The constant for no agents. With loads scaled to the highest possible throughput, the constants grow by a factor of
 * up to e¹⁰³⁰ for 1,000 agents, which fits in a double only if they start this low.
 */
const FIRST_CONSTANT = 1e-230;

/** Whether the formula holds, for identical agents without faults. */
export function isExact(process: Process): boolean {
  const { steps, arrivalsPerHour, tasks } = process;
  const isClosed = arrivalsPerHour === 0 && tasks === 0 && agentStepCount(process) === steps.length;
  return (
    isClosed &&
    steps.every((step) => step.share === 0 || (step.rate === 0 && (step.limit === 0 || isExponential(step))))
  );
}

/** Adds a step with a limit to the normalizing constants, from the size `first` on. */
function convolve(before: Float64Array, load: number, limit: number, first: number): Float64Array {
  const after = new Float64Array(before.length);
  const factors = Float64Array.from({ length: limit + 1 }, (_, busy) => load / busy);
  // The weights are geometric once every slot is taken, so their part of the sum is carried along.
  let tail = 0;
  for (let size = 0; size < before.length; size++) {
    if (size >= limit) tail = before[size - limit] + factors[limit] * tail;
    if (size < first) continue;
    // Horner's rule, because a weight on its own can overflow.
    let total = tail;
    for (let busy = Math.min(limit, size + 1); busy >= 1; busy--)
      total = before[size - busy + 1] + factors[busy] * total;
    after[size] = total;
  }
  return after;
}

/** Tasks an hour of a process for which `isExact` holds. NaN beyond `MAX_PROCESS_AGENTS`. */
export function exactThroughput(process: Process, agents: number): number {
  if (agents > MAX_PROCESS_AGENTS) return NaN;
  const scale = agentCapacityPerHour(process, agents);
  const stations = workSeconds(process.steps, agents).map((seconds, index) => ({
    load: (scale * seconds) / SECONDS_PER_HOUR,
    limit: process.steps[index].limit || Infinity,
  }));
  const freeLoad = stations.reduce((total, { load, limit }) => (limit >= agents ? total + load : total), 0);
  let constants: Float64Array = new Float64Array(agents + 1).fill(FIRST_CONSTANT);
  for (let size = 1; size <= agents; size++) constants[size] = (constants[size - 1] * freeLoad) / size;
  // The largest limit costs the most, so it comes last, where only the last two sizes are needed.
  const limited = stations.filter(({ limit }) => limit < agents).sort((a, b) => a.limit - b.limit);
  for (const [index, { load, limit }] of limited.entries())
    constants = convolve(constants, load, limit, index === limited.length - 1 ? agents - 1 : 0);
  return (scale * constants[agents - 1]) / constants[agents];
}
