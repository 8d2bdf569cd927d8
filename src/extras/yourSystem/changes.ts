/** The changes to a process that the page proposes. */
import { formatNumber } from '../../engine/contract/format.ts';
import type { Process, Step } from '../../engine/contract/processSteps.ts';
import { formatLimit } from '../../engine/contract/processText.ts';
import type { Limit } from './limits.ts';

export interface Proposal {
  /** Its row under “What would help?”, and the name of its line. */
  label: string;
  /** Its name within the headline. */
  short: string;
  /** As the subject of a sentence that follows the one about its cause: "Doubling that step’s limit". */
  action?: string;
  /** The name of the one step that it changes. */
  step?: string;
  process: Process;
  /** Default: the visitor's. */
  agents?: number;
  /** It is the row for twice the agents, which every list ends with. */
  isDoubling?: boolean;
}

export function changeStep(process: Process, index: number, values: Partial<Step>, short: string): Proposal {
  const step = process.steps[index];
  const steps = process.steps.with(index, { ...step, ...values });
  return { label: `${step.name}: ${short}`, short, step: step.name, process: { ...process, steps } };
}

/** Multiplies all of a step's times, the slow ones too. */
export function scaleTime(process: Process, index: number, factor: number, short: string): Proposal {
  const { seconds, p95Seconds } = process.steps[index];
  return changeStep(process, index, { seconds: factor * seconds, p95Seconds: factor * p95Seconds }, short);
}

export const dropWaves = (process: Process): Proposal => ({
  label: 'Without waves',
  short: 'no waves',
  process: { ...process, waves: false },
});

export const dropSlowdown = (process: Process, index: number): Proposal => ({
  ...changeStep(process, index, { extraSeconds: 0 }, 'no slowdown'),
  action: 'Removing that slowdown',
});

/** Halves the odds of a conflict, at every size. */
export function halveConflicts(process: Process, index: number): Proposal {
  const { back } = process.steps[index];
  const change = changeStep(process, index, { back: back / (2 - back) }, 'half as many conflicts');
  return { ...change, action: 'Halving the conflicts' };
}

export const halveStart = (process: Process): Proposal => ({
  label: 'Start twice as fast',
  short: 'a start twice as fast',
  process: { ...process, startSeconds: process.startSeconds / 2 },
});

function changeLimits(
  process: Process,
  limits: readonly Limit[],
  raise: (value: number, limit: Limit) => number,
  verbs: [string, string],
): Proposal {
  let { steps } = process;
  for (const limit of limits) {
    const step = steps[limit.step];
    steps = steps.with(limit.step, { ...step, [limit.key]: raise(step[limit.key], limit) });
  }
  if (limits.length === 1) {
    const [{ step, key }] = limits;
    const raised = { ...steps[step], [key === 'limit' ? 'rate' : 'limit']: 0 };
    return changeStep(process, step, steps[step], formatLimit(raised));
  }
  const which = limits.length === 2 ? 'both' : `all ${limits.length}`;
  const [order, result] = verbs;
  return { label: `${order} ${which} limits`, short: `${which} ${result}`, process: { ...process, steps } };
}

export const doubleLimits = (process: Process, limits: readonly Limit[]): Proposal => ({
  ...changeLimits(process, limits, (value) => 2 * value, ['Double', 'doubled']),
  action: limits.length === 1 ? 'Doubling that step’s limit' : 'Doubling those limits',
});

/** Raises each limit to the first whole number, of two significant digits for a rate, that allows `perHour`. */
export function raiseLimits(process: Process, limits: readonly Limit[], perHour: number): Proposal {
  function raise(value: number, limit: Limit): number {
    const needed = (value * perHour) / limit.perHour;
    const unit = limit.key === 'rate' ? Math.max(1, 10 ** Math.floor(Math.log10(needed) - 1)) : 1;
    return unit * Math.ceil(needed / unit);
  }
  return changeLimits(process, limits, raise, ['Raise', 'raised']);
}

export const countAgents = (agents: number): string =>
  `${formatNumber(agents)} agent${agents === 1 ? '' : 's'}`;

export const resize = (process: Process, agents: number, label: string): Proposal => ({
  label,
  short: label,
  process,
  agents,
});
