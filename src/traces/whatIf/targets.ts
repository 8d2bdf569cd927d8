/** The agents and tools that a replay can change. Numbered copies count as one. */
import { group } from 'd3';
import type { Step, Trace } from '../model.ts';
import { getOrCreate, withoutSerial } from '../values.ts';

export interface Target {
  name: string;
  /** An agent stands for its model calls. Each of its tools is a target of its own. */
  kind: 'agent' | 'tool';
}

export interface Targets {
  list: Target[];
  /** By step: an index into `list`, or -1 for a wait or a message. */
  ofStep: Int32Array;
}

export function findTargets({ steps, spans, participants }: Trace): Targets {
  const describe = ({ kind, span }: Step): Target | undefined => {
    if (kind === 'tool') return { kind, name: spans[span].name };
    return kind === 'llm' ? { kind: 'agent', name: participants[spans[span].participant].name } : undefined;
  };
  const members = steps.flatMap((step, index) => {
    const target = describe(step);
    return target ? { ...target, index } : [];
  });
  const ofStep = new Int32Array(steps.length).fill(-1);
  const copies = group(members, ({ kind, name }) => `${kind} ${withoutSerial(name)}`);
  const list = [...copies.values()].map((own, target): Target => {
    for (const { index } of own) ofStep[index] = target;
    const [{ kind, name }] = own;
    return { kind, name: own.every((other) => other.name === name) ? name : withoutSerial(name) };
  });
  return { list, ofStep };
}

/**
 * The steps of each run of some targets, in order of their first step. A run of an agent includes its tools and
 * helpers. If a lone target has one run only, each of its calls counts as one.
 */
export function findRuns(
  { steps, spans }: Trace,
  { list, ofStep }: Targets,
  chosen: readonly number[],
): number[][] {
  const own = [...steps.keys()].filter((step) => chosen.includes(ofStep[step]));
  const isAgent = (step: number): boolean => list[ofStep[step]].kind === 'agent';
  const agents = new Set(own.filter(isAgent).map((step) => spans[steps[step].span].participant));
  const calls = new Set(own.map((step) => steps[step].span));
  // For each span, the span that begins its run: the outermost chosen one at or above it, or -1.
  const outermost = new Int32Array(spans.length).fill(-1);
  for (const [index, { parent, participant, kind }] of spans.entries()) {
    const begins = calls.has(index) || (kind === 'agent' && agents.has(participant));
    if (parent >= 0 && outermost[parent] >= 0) outermost[index] = outermost[parent];
    else if (begins) outermost[index] = index;
  }
  const runs = new Map<number, number[]>();
  for (const [index, { span }] of steps.entries())
    if (outermost[span] >= 0) getOrCreate(runs, outermost[span], () => []).push(index);
  return runs.size > 1 ? [...runs.values()] : own.map((step) => [step]);
}
