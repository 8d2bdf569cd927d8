/** The finding of a process, as data: how many agents are worth running, where the rest wait, and what a fix does. */
import type { System } from '../../content/yourSystem/starts.ts';
import {
  agentStepCount,
  hasConflicts,
  hasPrice,
  MAX_PROCESS_AGENTS,
  type Process,
  runsInWaves,
} from '../../engine/contract/processSteps.ts';
import { type Proposal, doubleLimits, dropWaves, raiseLimits } from './changes.ts';
import { readCost } from './cost.ts';
import { type Diagnosis, diagnose, sizeOf, WORTHWHILE } from './diagnosis.ts';
import { ceilingOf, listLaterLimits, listLimits, tightestOf } from './limits.ts';
import { BACKLOG_PER_HOUR, differClearly, type Gauge, isCalculated, type Reading } from './points.ts';
import { findFirstSize, type Survey, survey } from './survey.ts';
import {
  findNeededSize,
  findShortWaits,
  keepsUp,
  MAX_STEADY_LOAD,
  measureWaits,
  type ShortWaits,
  type Waits,
} from './waits.ts';

/** A pile that grows by less than this share of the output may be noise. */
const MIN_GROWTH = 0.025;
const NO_TIME = 1e-6;
/** Agents in line add conflicts, so a limit that these clog needs more to spare. */
const MAX_CLOGGED_LOAD = 0.9;

interface Basis extends System {
  diagnosis: Diagnosis;
  /** The visitor's tasks an hour, if work never ran out. */
  rate: number;
  /** Work grows stale at the visitor's size, so `rate` and whatever follows from it must not be shown. */
  growsStale: boolean;
  /** Whether `size` comes from the formula. */
  isCalculated: boolean;
  /** The size that the headline names. Infinity if it names none. */
  size: number;
  fix?: Proposal;
  /** With a price: the visitor's bill for a batch, or else their cost of a finished task. */
  cost?: number;
}

/** Work never runs out, and each task keeps its agent or finds no tighter limit after leaving it. */
export interface EndlessFinding extends Basis {
  work: 'endless';
  /** With the fix. The gain is a factor at the visitor's size, and 1 within the noise. */
  fixed?: Survey & { gain: number };
}

export interface BatchFinding extends Basis {
  work: 'batch';
  seconds: number;
  /** The time without waves, if they are what holds the batch back. Its fix then removes them. */
  secondsWithoutWaves?: number;
}

/** Its `size` is the fewest agents that keep up. */
export interface ArrivalsFinding extends Basis {
  work: 'arrivals';
  keepsUp: boolean;
  /** Absent unless the agents keep up. */
  waits?: Waits;
  /** Absent if no size keeps up. */
  short?: ShortWaits;
  /** The fewest agents that keep up with the fix, where none do without it. */
  sizeWithFix?: number;
}

/** Its `size` is the fewest agents that hand off more than the later steps can take. */
export interface PileFinding extends Basis {
  work: 'pile';
  steps: number[];
  /** Tasks an hour, at the visitor's size. 0 if the pile does not clearly grow. */
  growth: number;
}

export type ProcessFinding = EndlessFinding | BatchFinding | ArrivalsFinding | PileFinding;

/** Doubling may be too little for the demand, or far more than it needs. Undefined if no limit is to blame. */
async function raiseToDemand(
  gauge: Gauge,
  { process, agents, diagnosis }: Basis,
): Promise<Proposal | undefined> {
  const kind = diagnosis.cause?.kind;
  if (kind !== 'queue' && kind !== 'clog') return undefined;
  const wanted = process.arrivalsPerHour / (kind === 'clog' ? MAX_CLOGGED_LOAD : MAX_STEADY_LOAD);
  const unlimited = { ...process, steps: process.steps.map((step) => ({ ...step, limit: 0, rate: 0 })) };
  // The team that the demand needs has more conflicts than the visitor's.
  const size =
    kind === 'clog' ? await findFirstSize(gauge, unlimited, () => wanted, MAX_PROCESS_AGENTS) : agents;
  if (size === Infinity) return undefined;
  const tooLow = listLimits(process, size).filter(({ perHour }) => perHour < wanted);
  return tooLow.length > 0 ? raiseLimits(process, tooLow, wanted) : undefined;
}

async function findArrivals(gauge: Gauge, basis: Basis): Promise<ArrivalsFinding> {
  const { process, agents, diagnosis } = basis;
  const isKeepingUp = await keepsUp(gauge, basis);
  // Noise must not put the threshold above a size that keeps up.
  const size = Math.min(
    await findNeededSize(gauge, process, diagnosis.peak),
    isKeepingUp ? agents : Infinity,
  );
  const finding = { ...basis, work: 'arrivals', size, keepsUp: isKeepingUp } as const;
  if (size < Infinity) {
    const [short, waits] = await Promise.all([
      findShortWaits(gauge, process, size),
      isKeepingUp ? measureWaits(gauge, basis) : undefined,
    ]);
    // The longest line need not be at the tightest limit, since many slots share a load better than one.
    const limit = waits?.longest?.limit;
    const isUnblamed =
      limit && diagnosis.cause?.kind === 'queue' && !diagnosis.cause.steps.includes(limit.step);
    return { ...finding, short, waits, fix: isUnblamed ? doubleLimits(process, [limit]) : basis.fix };
  }
  if (!basis.fix) return finding;
  const fix = (await raiseToDemand(gauge, basis)) ?? basis.fix;
  const { peak } = await survey(gauge, fix.process);
  return { ...finding, fix, sizeWithFix: await findNeededSize(gauge, fix.process, peak) };
}

/** The pile's growth is the difference of two simulated flows, so it is rounded to their noise. */
function readGrowth({ mean, means }: Reading): number {
  const growth = Math.max(0, means[BACKLOG_PER_HOUR]);
  const precision = 10 ** Math.round(Math.log10(MIN_GROWTH * (mean + growth)));
  return precision * Math.round(growth / precision);
}

/** If the steps after the hand-off took no time, they would finish whatever the agents hand them, rework included. */
function withoutLaterSteps(process: Process): Process {
  const steps = process.steps.map((step, index) =>
    index < agentStepCount(process)
      ? step
      : { ...step, seconds: NO_TIME, p95Seconds: 0, extraSeconds: 0, limit: 0, rate: 0 },
  );
  return { ...process, steps, handOffAfter: 0 };
}

/**
 * Whether work piles up on its way to a step with conflicts. Real work then conflicts more the longer it has waited.
 * The rule for conflicts counts only the busy agents, so it would predict far too much output.
 */
export async function growsStale(gauge: Gauge, { process, agents }: System): Promise<boolean> {
  const lastMerge = process.steps.findLastIndex(hasConflicts);
  const capacity = ceilingOf(listLaterLimits(process, agents).filter(({ step }) => step <= lastMerge));
  const demand = process.arrivalsPerHour || Infinity;
  if (capacity === Infinity || demand < capacity) return false;
  const offered = await gauge.rate(withoutLaterSteps(process), agents);
  // A batch's pile stops growing, and matters only if it holds more work than the agents do.
  if (process.tasks > 0) return process.tasks * (1 - capacity / offered) > agents;
  return offered >= capacity * (1 - NO_TIME);
}

/** The tasks an hour by which the pile after the hand-off grows. 0 if it does not clearly grow. */
export async function measurePileGrowth(gauge: Gauge, { process, agents }: System): Promise<number> {
  const limits = listLaterLimits(process, agents);
  const offered = await gauge.rate(withoutLaterSteps(process), agents);
  if (offered <= (1 + MIN_GROWTH) * ceilingOf(limits)) return 0;
  // Rework or a second limit would change what reaches the step.
  if (limits.length > 1 || process.steps.slice(agentStepCount(process)).some(({ back }) => back > 0))
    return readGrowth(await gauge.output(process, agents));
  return (offered - limits[0].perHour) * process.steps[limits[0].step].share;
}

/** Undefined if the steps after the hand-off keep up with any number of agents. */
async function findPile(gauge: Gauge, basis: Basis): Promise<PileFinding | undefined> {
  const { process, agents } = basis;
  if (listLaterLimits(process, agents).length === 0) return undefined;
  const unhindered = withoutLaterSteps(process);
  const capacityAt = (size: number): number => ceilingOf(listLaterLimits(process, size)) * (1 - NO_TIME);
  const size = await findFirstSize(gauge, unhindered, capacityAt, MAX_PROCESS_AGENTS);
  if (size === Infinity) return undefined;
  const tightest = tightestOf(listLaterLimits(process, Math.max(size, agents)));
  return {
    ...basis,
    work: 'pile',
    size,
    isCalculated: isCalculated(await gauge.output(unhindered, size)),
    steps: [...new Set(tightest.map(({ step }) => step))],
    growth: await measurePileGrowth(gauge, basis),
    fix: doubleLimits(process, tightest),
  };
}

async function findEndless(gauge: Gauge, basis: Basis): Promise<EndlessFinding> {
  const { process, agents, fix } = basis;
  if (!fix) return { ...basis, work: 'endless' };
  const [before, after, found] = await Promise.all([
    gauge.output(process, agents),
    gauge.output(fix.process, agents),
    survey(gauge, fix.process),
  ]);
  const gain = differClearly(before, after) ? after.mean / before.mean : 1;
  return { ...basis, work: 'endless', fixed: { ...found, gain } };
}

/** Waves are to blame if the visitor's batch gains clearly without them, and no less than from the other fix. */
async function findBatch(gauge: Gauge, basis: Basis, own: Reading): Promise<BatchFinding> {
  const { process, agents, fix } = basis;
  const finding = { ...basis, work: 'batch', seconds: own.mean } as const;
  if (!runsInWaves(process)) return finding;
  const change = dropWaves(process);
  const [free, fixed] = await Promise.all([
    gauge.output(change.process, agents),
    fix ? gauge.output(fix.process, agents) : own,
  ]);
  const gainsClearly = own.mean >= WORTHWHILE * free.mean && differClearly(own, free);
  const isBlamed =
    gainsClearly &&
    free.mean <= fixed.mean &&
    !(await growsStale(gauge, { process: change.process, agents }));
  return isBlamed ? { ...finding, fix: change, secondsWithoutWaves: free.mean } : finding;
}

export async function findProcess(gauge: Gauge, system: System): Promise<ProcessFinding> {
  const { process, agents } = system;
  const own = await gauge.output(process, agents);
  const diagnosis = await diagnose(gauge.rough(process), system);
  const basis: Basis = {
    ...system,
    diagnosis,
    rate: await gauge.rate(process, agents),
    growsStale: await growsStale(gauge, system),
    isCalculated: isCalculated(own),
    size: sizeOf(diagnosis),
    fix: diagnosis.cause?.fix,
    ...(hasPrice(process) && { cost: (await readCost(gauge, system)).mean }),
  };
  if (process.tasks > 0) return findBatch(gauge, basis, own);
  if (process.arrivalsPerHour > 0) return findArrivals(gauge, basis);
  return (await findPile(gauge, basis)) ?? findEndless(gauge, basis);
}
