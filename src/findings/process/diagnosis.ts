/** How a process's output changes with more agents, what causes that, and the change that removes the cause. */
import { maxIndex } from 'd3';
import type { System } from '../../content/process/starts.ts';
import { MAX_PROCESS_AGENTS, type Process } from '../../engine/contract/processSteps.ts';
import { losesMuch } from '../shape.ts';
import { type Change, doubleLimits, dropSlowdown } from './changes.ts';
import { ceilingOf, listLimits, slowdownCeiling, slowdownSeconds, tightestOf } from './limits.ts';
import type { Gauge } from './points.ts';
import { largestSize, type Survey, survey } from './survey.ts';

/** A fall counts if it shows within this many times the bend, or at the visitor's size. */
const FALL_REACH = 4;
/** A smaller gain is not worth a sentence, and does not confirm a cause. */
export const WORTHWHILE = 1.05;

export interface Diagnosis extends Survey {
  /** "linear": nothing limits the output. "far": a limit does, but beyond all sizes. */
  shape: 'linear' | 'far' | 'levels' | 'falls';
  /** Absent if nothing holds the agents back, as in a batch that only waits for its slowest task. */
  cause?: { kind: 'queue' | 'slowdown'; steps: number[]; fix: Change };
}

/** Blames a slowed step: one whose limit binds, or else the one that other agents slow the most. */
async function blameSlowdown(gauge: Gauge, process: Process, size: number): Promise<Diagnosis['cause']> {
  const held = tightestOf(listLimits(process, size)).find(
    ({ step, key, perHour }) =>
      key === 'limit' && process.steps[step].extraSeconds > 0 && perHour < slowdownCeiling(process),
  );
  const step = held?.step ?? maxIndex(slowdownSeconds(process));
  if (process.steps[step].extraSeconds === 0) return undefined;
  const fixes = [dropSlowdown(process, step), ...(held ? [doubleLimits(process, [held])] : [])];
  const rates = await Promise.all(fixes.map((fix) => gauge.rate(fix.process, size)));
  return { kind: 'slowdown', steps: [step], fix: fixes[maxIndex(rates)] };
}

function blameQueue(process: Process, size: number): Diagnosis['cause'] {
  const limits = listLimits(process, size);
  if (limits.length === 0 || ceilingOf(limits) > slowdownCeiling(process)) return undefined;
  const tightest = tightestOf(limits);
  const steps = [...new Set(tightest.map(({ step }) => step))];
  return { kind: 'queue', steps, fix: doubleLimits(process, tightest) };
}

export async function diagnose(gauge: Gauge, { process, agents }: System): Promise<Diagnosis> {
  const found = await survey(gauge, process);
  const { most, peak, bend } = found;
  const far = Math.min(MAX_PROCESS_AGENTS, Math.max(agents, FALL_REACH * bend));
  if (bend < Infinity && far > peak && losesMuch(most - (await gauge.rate(process, far)), most)) {
    const cause = await blameSlowdown(gauge, process, far);
    if (cause) return { ...found, shape: 'falls', cause };
  }
  const size = Math.min(MAX_PROCESS_AGENTS, Math.max(agents, bend, 2));
  const cause = blameQueue(process, size) ?? (await blameSlowdown(gauge, process, size));
  if (process.tasks > 0 && bend < Infinity) {
    // A batch also levels off when every task has its own agent, and then no limit is to blame.
    const isConfirmed =
      cause && (await gauge.rate(cause.fix.process, largestSize(process))) >= WORTHWHILE * most;
    return { ...found, shape: 'levels', cause: isConfirmed ? cause : undefined };
  }
  if (!cause) return { ...found, shape: 'linear' };
  const isFar = bend === Infinity && (cause.kind === 'queue' || most === Infinity);
  return { ...found, shape: isFar ? 'far' : 'levels', cause };
}
