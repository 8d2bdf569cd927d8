/** What a process costs: a batch's bill, or else the dollars for each finished task. */
import { sum } from 'd3';
import type { System } from '../../content/yourSystem/starts.ts';
import {
  agentCapacityPerHour,
  hasConflicts,
  passesPerTask,
  SECONDS_PER_HOUR,
  type Step,
} from '../../engine/contract/processSteps.ts';
import { ceilingOf, listLaterLimits } from './limits.ts';
import { calculatedReading, type Gauge, readCurvePoint, type Reading } from './points.ts';

/** The price of one task's passes, with their rework, while `busy` agents hold a task. */
const priceOfPasses = (steps: readonly Step[], busy: number): number =>
  sum(passesPerTask(steps, busy), (passes, index) => passes * steps[index].price);

/** The part of that price which goes into passes that are repeated. */
export function priceOfRework(steps: readonly Step[], busy: number): number {
  const once = steps.map((step) => ({ ...step, back: 0 }));
  return priceOfPasses(steps, busy) - priceOfPasses(once, busy);
}

/** Whether no formula gives the passes that are paid for each finished task. */
function hasUnknownPasses({ process, agents }: System, point: Reading): boolean {
  const { steps, tasks, arrivalsPerHour } = process;
  if (steps.every(({ price }) => price === 0)) return false;
  // Conflicts follow the busy agents, whose number varies unless there is always a task for each.
  if (tasks > 0) return steps.some(hasConflicts);
  const demand = arrivalsPerHour || Infinity;
  if (point.mean >= demand && steps.some(hasConflicts)) return true;
  // The tasks of a growing pile are paid for, and never finished.
  const offered = Math.min(demand, agentCapacityPerHour(process, agents));
  return offered >= ceilingOf(listLaterLimits(process, agents));
}

/** The agents' part follows from the system's point on the first curve, so that the two curves agree. */
export async function readCost(gauge: Gauge, system: System): Promise<Reading> {
  const { process, agents } = system;
  const point = await readCurvePoint(gauge, system);
  if (hasUnknownPasses(system, point)) return gauge.cost(process, agents);
  const { steps, tasks, agentPrice } = process;
  const passes = (tasks || 1) * priceOfPasses(steps, agents);
  if (agentPrice === 0) return calculatedReading(passes);
  const costAt = (value: number): number =>
    passes + agentPrice * agents * (tasks > 0 ? value / SECONDS_PER_HOUR : 1 / value);
  return { mean: costAt(point.mean), outcomes: point.outcomes.map(costAt), means: {} };
}
