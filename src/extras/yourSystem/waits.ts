/** Whether agents keep up with arrivals, where tasks then wait, and how many agents make the waits short. */
import { maxIndex, sum } from 'd3';
import type { System } from '../../content/yourSystem/starts.ts';
import {
  MAX_PROCESS_AGENTS,
  relativeVariance,
  type Process,
  SECONDS_PER_HOUR,
  withUsualConflicts,
  workSeconds,
} from '../../engine/contract/processSteps.ts';
import { meanQueueLength } from './erlang.ts';
import { agentSeconds, type Limit, listLimits, upperBound } from './limits.ts';
import { type Gauge, isCalculated, STEP_WAIT_SECONDS, WAIT_SECONDS } from './points.ts';
import { bisect, findFirstSize, ROUNDING } from './survey.ts';

/** Above this share of its capacity, a queue swings too slowly for a simulation to measure its mean well. */
export const MAX_STEADY_LOAD = 0.97;
/** Waits are short up to these shares of a task's working time. */
const SHORT = { forAgent: 0.1, atSteps: 0.25 };

/** Mean seconds of an arriving task. */
export interface Waits {
  working: number;
  forAgent: number;
  atSteps: number;
  /** The limit with the longest line, and about how much of `atSteps` is spent there. */
  longest?: { limit: Limit; seconds: number };
  /** Whether they are long, and too noisy to be quoted. */
  isRough: boolean;
}

/** The fewest agents with short waits, or else the limit at which waits stay long. */
export interface ShortWaits {
  size?: number;
  obstacle?: Limit;
}

/** Agents that can only just match the arrivals fall ever further behind, so they must exceed them. */
const demandOf = ({ arrivalsPerHour }: Process): number => arrivalsPerHour * (1 + ROUNDING);

async function capacityOf(gauge: Gauge, { process, agents }: System): Promise<number> {
  return Math.min(upperBound(process, agents), await gauge.rate(process, agents));
}

export const keepsUp = async (gauge: Gauge, system: System): Promise<boolean> =>
  (await capacityOf(gauge, system)) >= demandOf(system.process);

/** The fewest agents that keep up, or Infinity. */
export const findNeededSize = (gauge: Gauge, process: Process, peak: number): Promise<number> =>
  findFirstSize(gauge, process, () => demandOf(process), peak);

/** The line that a limit would have on its own. It serves only to share the measured wait among the limits. */
function estimateLine({ steps, arrivalsPerHour }: Process, { step, key, perHour }: Limit): number {
  const { limit, rate, uses } = steps[step];
  const load = Math.min(1 - ROUNDING, arrivalsPerHour / perHour);
  // A bucket is one steady server, whose line shows only beyond the passes that it holds.
  if (key === 'rate') return (meanQueueLength(1, load) / 2) * load ** (2 * (rate / uses - 1));
  // Allen and Cunneen's factor.
  return (meanQueueLength(limit, limit * load) * (1 + relativeVariance(steps[step]))) / 2;
}

/** Only agents that keep up have such means. */
export async function measureWaits(gauge: Gauge, system: System): Promise<Waits> {
  const { process, agents } = system;
  const reading = await gauge.delay(process, agents);
  const { [WAIT_SECONDS]: forAgent, [STEP_WAIT_SECONDS]: atSteps } = reading.means;
  const usual = withUsualConflicts(process, agents);
  const working = sum(workSeconds(usual.steps, agents));
  const isNearlyFull = process.arrivalsPerHour > MAX_STEADY_LOAD * (await capacityOf(gauge, system));
  const isRough = !isCalculated(reading) && isNearlyFull && forAgent + atSteps > working;
  const waits = { working, forAgent, atSteps, isRough };
  if (atSteps === 0) return waits;
  const limits = listLimits(usual, agents);
  const lines = limits.map((limit) => estimateLine(usual, limit));
  const index = maxIndex(lines);
  return { ...waits, longest: { limit: limits[index], seconds: atSteps * (lines[index] / sum(lines) || 1) } };
}

/** The size that Erlang's formula suggests. Starting there avoids the sizes near full load, which are slow to simulate. */
function guessShortSize(process: Process, needed: number): number {
  const perSecond = process.arrivalsPerHour / SECONDS_PER_HOUR;
  const load = perSecond * agentSeconds(process, needed);
  const shortLine = SHORT.forAgent * perSecond * sum(workSeconds(process.steps, needed));
  let size = needed;
  while (size < MAX_PROCESS_AGENTS && meanQueueLength(size, load) > shortLine) size++;
  return size;
}

/** Searches upwards from the fewest agents that keep up. */
export async function findShortWaits(gauge: Gauge, process: Process, needed: number): Promise<ShortWaits> {
  /** Undefined if more agents would still help. */
  async function judge(agents: number): Promise<ShortWaits | undefined> {
    if (!(await keepsUp(gauge, { process, agents }))) return {};
    const { working, forAgent, atSteps, longest } = await measureWaits(gauge, { process, agents });
    if (atSteps > SHORT.atSteps * working) return { obstacle: longest?.limit };
    return forAgent <= SHORT.forAgent * working ? { size: agents } : undefined;
  }
  let [low, high] = [needed, guessShortSize(process, needed)];
  let verdict = await judge(high);
  for (let stride = 1; !verdict && high < MAX_PROCESS_AGENTS; stride *= 2) {
    [low, high] = [high + 1, Math.min(MAX_PROCESS_AGENTS, high + stride)];
    verdict = await judge(high);
  }
  if (!verdict?.size) return verdict ?? {};
  return { size: await bisect(async (agents) => (await judge(agents))?.size !== undefined, low, high) };
}
