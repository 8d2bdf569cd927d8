/** “What would help?”: the fix, what people try instead, and what each would gain. */
import { maxIndex, sum } from 'd3';
import type { System } from '../../content/yourSystem/starts.ts';
import {
  hasConflicts,
  hasPrice,
  MAX_PROCESS_AGENTS,
  paidStartSeconds,
  runsInWaves,
  SECONDS_PER_HOUR,
  withUsualConflicts,
  workSeconds,
} from '../../engine/contract/processSteps.ts';
import {
  type Proposal,
  changeStep,
  countAgents,
  doubleLimits,
  dropWaves,
  halveStart,
  resize,
  scaleTime,
} from './changes.ts';
import { readCost } from './cost.ts';
import { blameCrowding, NEARLY_AS_MANY } from './diagnosis.ts';
import { growsStale, measurePileGrowth, type ProcessFinding } from './teamSize.ts';
import { canBypassPile, ceilingOf, handsOff, listLimits, tightestOf } from './limits.ts';
import {
  calculatedReading,
  differClearly,
  type Gauge,
  isCalculated,
  readCurvePoint,
  type Reading,
} from './points.ts';
import { keepsUp } from './waits.ts';

/** A step's shortest time. Half of it would be refused. */
const MIN_SECONDS = 1e-6;
/** A simulated change of less than this share reads as none. */
const MIN_SIMULATED_GAIN = 0.005;
const MAX_CHANGES = 4;

export interface Gain {
  change: Proposal;
  /** The relative change of the measure, such as 0.79. Absent if it is within the noise. */
  share?: number;
  /** In place of a share, if work grows stale before or after the change: what the pile does afterwards. */
  pile?: 'grows' | 'stops';
  /** With a price: the dollars that it adds to a batch's bill, or else to a finished task. 0 within the noise. */
  addedCost?: number;
}

export interface Help {
  /** What the changes are judged by: tasks an hour, a batch's time, an arriving task's time, or a pile's growth. */
  measure: 'output' | 'batchTime' | 'taskTime' | 'pileGrowth';
  /** How long a task takes now, and the share of that which it waits. Absent where that has no steady mean. */
  task?: { seconds: number; waitingShare: number };
  /** The share of the working time that goes into passes that are repeated. Absent in waves, and unless a step conflicts. */
  redoneShare?: number;
  /** The arrivals an hour that are left unfinished, where the agents do not keep up. */
  backlogPerHour?: number;
  gains: Gain[];
}

/** A better number of agents, if the finding names one. */
function proposeSize(finding: ProcessFinding): Proposal | undefined {
  const { process, agents, size, diagnosis } = finding;
  if (finding.work === 'arrivals' && finding.keepsUp)
    return agents < MAX_PROCESS_AGENTS ? resize(process, agents + 1, 'One more agent') : undefined;
  if (size === Infinity) return undefined;
  if (finding.work === 'arrivals') return resize(process, size, `Run ${countAgents(size)}`);
  const isPastPeak = finding.work !== 'pile' && diagnosis.shape === 'falls' && agents > size;
  return isPastPeak ? resize(process, size, `Only ${countAgents(size)}`) : undefined;
}

/** Up to four changes. Their order does not depend on their gains, so that the rows hold still during a drag. */
function listChanges(finding: ProcessFinding): Proposal[] {
  const { process, agents, fix, size } = finding;
  const { steps } = process;
  const speedUp = (index: number): Proposal | undefined =>
    steps[index].seconds >= 2 * MIN_SECONDS ? scaleTime(process, index, 1 / 2, 'twice as fast') : undefined;
  const longest = maxIndex(workSeconds(steps, 1));
  const strictest = maxIndex(
    steps.map(({ back, share, conflictAgents }) => (conflictAgents > 0 ? 0 : back * share)),
  );
  const tightest = tightestOf(listLimits(process, agents));
  const [first] = tightest;
  const alternatives = [
    proposeSize(finding),
    tightest.length > 1 && doubleLimits(process, [first]),
    steps[strictest].back > 0 &&
      !hasConflicts(steps[strictest]) &&
      changeStep(process, strictest, { back: steps[strictest].back / 2 }, 'half as many back'),
    size <= NEARLY_AS_MANY * agents && resize(process, size, `Only ${countAgents(size)}`),
    tightest.length > 0 && first.key === 'limit' && first.step !== longest && speedUp(first.step),
  ];
  const crowding = blameCrowding(process, Math.max(2, agents))?.fix;
  const shortSize = finding.work === 'arrivals' && finding.keepsUp ? (finding.short?.size ?? 0) : 0;
  const areWavesBlamed = finding.work === 'batch' && finding.secondsWithoutWaves !== undefined;
  const otherFix = areWavesBlamed ? finding.diagnosis.cause?.fix : runsInWaves(process) && dropWaves(process);
  const fixLabels = [fix, otherFix].flatMap((change) => (change ? change.label : []));
  const isNew = (change?: Proposal | false): boolean => (change ? !fixLabels.includes(change.label) : false);
  const changes = [
    fix,
    otherFix,
    paidStartSeconds(process) > 0 && halveStart(process),
    isNew(crowding) && crowding,
    alternatives.find(isNew),
    shortSize > agents + 1 && resize(process, shortSize, `Run ${countAgents(shortSize)}`),
    speedUp(longest),
  ].flatMap((change) => change || []);
  const doubling =
    2 * agents <= MAX_PROCESS_AGENTS
      ? [{ ...resize(process, 2 * agents, 'Twice the agents'), isDoubling: true }]
      : [];
  return [...changes.slice(0, MAX_CHANGES - doubling.length), ...doubling];
}

function relativeChange(before: Reading, after: Reading): number | undefined {
  const share = after.mean / before.mean - 1;
  if (isCalculated(before) && isCalculated(after)) return share;
  return Math.abs(share) >= MIN_SIMULATED_GAIN && differClearly(before, after) ? share : undefined;
}

async function measureAddedCost(gauge: Gauge, present: System, changed: System): Promise<number> {
  const [before, after] = await Promise.all([readCost(gauge, present), readCost(gauge, changed)]);
  return relativeChange(before, after) ? after.mean - before.mean : 0;
}

function chooseMeasure(finding: ProcessFinding): Help['measure'] {
  if (finding.work === 'batch') return 'batchTime';
  if (finding.work === 'arrivals' && finding.keepsUp) return 'taskTime';
  // Output would reward more of the tasks that skip the pile, while the others are never done.
  return finding.work === 'pile' && finding.growth > 0 && canBypassPile(finding.process)
    ? 'pileGrowth'
    : 'output';
}

async function readMeasure(gauge: Gauge, finding: ProcessFinding, system: System): Promise<Reading> {
  const { process, agents } = system;
  const measure = chooseMeasure(finding);
  if (measure === 'taskTime') return gauge.delay(process, agents);
  if (measure === 'pileGrowth') return calculatedReading(await measurePileGrowth(gauge, system));
  const reading = await readCurvePoint(gauge, system);
  if (finding.work !== 'pile') return reading;
  // A change gets no credit for output that it gains only by starting a pile.
  return { ...reading, mean: Math.min(reading.mean, ceilingOf(listLimits(process, agents))) };
}

function describeTask(finding: ProcessFinding, now: Reading): Help['task'] {
  const { process, agents, rate } = finding;
  if (finding.work === 'arrivals' && finding.waits && !finding.waits.isRough) {
    const { forAgent, atSteps } = finding.waits;
    return { seconds: now.mean, waitingShare: (forAgent + atSteps) / now.mean };
  }
  if (finding.work !== 'endless' || handsOff(process)) return undefined;
  const working = sum(workSeconds(process.steps, agents));
  const unhindered = calculatedReading((SECONDS_PER_HOUR * agents) / working);
  // By Little's law, a task that keeps its agent takes the agents over their rate.
  const seconds = differClearly(now, unhindered) ? (SECONDS_PER_HOUR * agents) / rate : working;
  return { seconds, waitingShare: Math.max(0, 1 - working / seconds) };
}

function findRedoneShare({ process, agents }: System): number | undefined {
  // The busy agents, and so the conflicts, dwindle in each wave, which the formula does not know.
  if (!process.steps.some(hasConflicts) || runsInWaves(process)) return undefined;
  const { steps } = withUsualConflicts(process, agents);
  const once = steps.map((step) => ({ ...step, back: 0 }));
  return 1 - sum(workSeconds(once, agents)) / sum(workSeconds(steps, agents));
}

export async function findHelp(gauge: Gauge, finding: ProcessFinding): Promise<Help> {
  const { process, agents } = finding;
  const measure = chooseMeasure(finding);
  const now = await readMeasure(gauge, finding, finding);
  async function measureGain(change: Proposal): Promise<Gain[]> {
    const system = { process: change.process, agents: change.agents ?? agents };
    if (await growsStale(gauge, system)) return [{ change, pile: 'grows' }];
    if (finding.growsStale) return [{ change, pile: 'stops' }];
    // More agents can hinder each other so much that arrivals have no mean time any more.
    if (measure === 'taskTime' && !(await keepsUp(gauge, system))) return [];
    const share = relativeChange(now, await readMeasure(gauge, finding, system));
    if (!hasPrice(process)) return [{ change, share }];
    return [{ change, share, addedCost: await measureAddedCost(gauge, finding, system) }];
  }
  const gains = (await Promise.all(listChanges(finding).map(measureGain))).flat();
  if (finding.growsStale) return { measure, gains };
  if (finding.work === 'arrivals' && !finding.keepsUp) {
    // Too many agents that conflict fall behind only once a rush has made them all busy.
    const isCertain = agents < finding.size || !process.steps.some(hasConflicts);
    return { measure, gains, backlogPerHour: isCertain ? process.arrivalsPerHour - now.mean : undefined };
  }
  return { measure, gains, task: describeTask(finding, now), redoneShare: findRedoneShare(finding) };
}
