/**
 * The agents and tools that a what-if replay can change. Numbered copies, such as worker-1 and worker-2,
 * count as one.
 */
import { RETRY_SPAN_NAME, type Step, type Trace } from '../model.ts';
import { getOrCreate, withoutSerial } from '../values.ts';

const NONE = -1;

export interface Target {
  name: string;
  /** An agent stands for its model calls. Each of its tools is a target of its own. */
  kind: 'agent' | 'tool';
  /** How many agents or tools it stands for, if more than one. */
  copies?: number;
}

export interface Targets {
  list: Target[];
  /** By step: an index into `list`, or NONE for a wait or a retry. */
  ofStep: Int32Array;
}

export function findTargets({ steps, spans, participants }: Trace): Targets {
  const targetOf = ({ kind, span, start, end, name = spans[span].name }: Step): Target | undefined => {
    if (kind === 'tool') return { kind, name };
    const isAgentWork = kind === 'llm' || (kind === 'other' && end > start && name !== RETRY_SPAN_NAME);
    return isAgentWork ? { kind: 'agent', name: participants[spans[span].participant].name } : undefined;
  };
  const ofStep = new Int32Array(steps.length).fill(NONE);
  const stems = new Map<string, string>();
  /** By kind and stem, in order of their first step. */
  const found = new Map<string, { index: number; first: Target; names: Set<string> }>();
  for (let step = 0; step < steps.length; step++) {
    const first = targetOf(steps[step]);
    if (!first) continue;
    const key = `${first.kind} ${getOrCreate(stems, first.name, () => withoutSerial(first.name))}`;
    const { index, names } = getOrCreate(found, key, () => ({
      index: found.size,
      first,
      names: new Set<string>(),
    }));
    names.add(first.name);
    ofStep[step] = index;
  }
  const list = [...found.values()].map(({ first: { kind, name }, names }) =>
    names.size > 1 ? { kind, name: withoutSerial(name), copies: names.size } : { kind, name },
  );
  return { list, ofStep };
}

/**
 * Groups steps into runs of the `chosen` targets (indices into `list`), in order of their first step. A run is one
 * invocation of an agent or tool, with everything nested in it. If there is only one, each chosen step is a run instead.
 */
export function findRuns(
  { steps, spans }: Trace,
  { list, ofStep }: Targets,
  chosen: readonly number[],
): number[][] {
  const chosenSteps = [...steps.keys()].filter((step) => chosen.includes(ofStep[step]));
  const isAgent = (step: number): boolean => list[ofStep[step]].kind === 'agent';
  const chosenAgents = new Set(
    chosenSteps.filter(isAgent).map((step) => spans[steps[step].span].participant),
  );
  const chosenSpans = new Set(chosenSteps.map((step) => steps[step].span));
  // For each span, the span that begins its run: the outermost chosen one at or above it. Parents precede their children.
  const runOfSpan = new Int32Array(spans.length).fill(NONE);
  for (const [index, { parent, participant, kind }] of spans.entries()) {
    const begins = chosenSpans.has(index) || (kind === 'agent' && chosenAgents.has(participant));
    if (parent >= 0 && runOfSpan[parent] !== NONE) runOfSpan[index] = runOfSpan[parent];
    else if (begins) runOfSpan[index] = index;
  }
  const runs = new Map<number, number[]>();
  for (const [index, { span }] of steps.entries())
    if (runOfSpan[span] !== NONE) getOrCreate(runs, runOfSpan[span], () => []).push(index);
  return runs.size > 1 ? [...runs.values()] : chosenSteps.map((step) => [step]);
}
