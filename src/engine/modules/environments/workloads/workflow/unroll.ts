/** Draws one run's branches, loops, tokens and failures, which leaves an acyclic graph of calls. */
import type { Chance } from '../../../../contract/chance.ts';
import { DEFAULT_ATTEMPTS } from '../../../../contract/workflow.ts';
import { drawLaw, type Inputs, type PlannedLaw } from './laws.ts';
import type { Settings } from './params.ts';
import { copiesOf, type Plan, type PlannedBranch, type PlannedNode, unboundedTargets } from './plan.ts';
import { presetOf } from './server.ts';

/** Branches have a stream of their own, so that a run takes the same ones at every width. */
const BRANCH_STREAM = 0;
const CALL_STREAM = 1;
export const BACKOFF_STREAM = 2;
export const STREAMS = 3;

export interface Call {
  visit: number;
  copy: number;
  input: number;
  output: number;
  /** The duration of the successful attempt, if no other call slows it. */
  seconds: number;
  /** The attempts that fail first, each with the wait after it. */
  failures: { seconds: number; wait: number }[];
  /** No attempt is left after `failures`. */
  isExhausted: boolean;
}

/** One execution of a node, with all of its copies. The first visit is the start, which has no calls. */
export interface Visit {
  node: number;
  /** The visits whose branches led here. */
  sources: number[];
  /** The visits that must finish first. */
  needs: number[];
  /** How often the node was visited before. */
  repeat: number;
  firstCall: number;
  copies: number;
  /** Whether the branch that it took leads to no other node. */
  isLast: boolean;
}

export interface Unrolled {
  visits: Visit[];
  calls: Call[];
}

/** On a preset server, the time of a call with tokens follows from them. */
function timeLawOf(node: PlannedNode, { input, output }: Inputs, settings: Settings): PlannedLaw {
  const preset = presetOf(settings);
  if (!preset || node.written.tool || input + output === 0) return node.seconds;
  const base = (preset.prefillMs * input + preset.stepMs * output) / 1000;
  return { base, terms: [], noise: [], noiseByRun: [], isRelative: false };
}

function drawCall(
  node: PlannedNode,
  inputs: Inputs,
  settings: Settings,
  chance: Chance,
): Omit<Call, 'visit' | 'copy'> {
  inputs.input = drawLaw(node.input, inputs, chance);
  inputs.output = drawLaw(node.output, inputs, chance);
  const timeLaw = timeLawOf(node, inputs, settings);
  const seconds = drawLaw(timeLaw, inputs, chance, settings.variation);
  const { p = settings.failureRate, attempts = DEFAULT_ATTEMPTS, backoff = 2 } = node.written.failure ?? {};
  const failures: Call['failures'] = [];
  for (let factor = 1; p > 0 && failures.length < attempts && chance.flip(p); factor *= backoff)
    failures.push({
      seconds: drawLaw(node.failedSeconds ?? timeLaw, inputs, chance, settings.variation),
      wait: factor * drawLaw(node.retryWait, inputs, chance),
    });
  const { input, output } = inputs;
  return { input, output, seconds, failures, isExhausted: failures.length === attempts };
}

/** The probabilities of a node's branches, given how often each has been taken. All are 0 if none is left. */
export function weighBranches(
  { branches }: PlannedNode,
  taken: ReadonlyMap<PlannedBranch, number>,
): number[] {
  const isOpen = branches.map((branch) => (taken.get(branch) ?? 0) < branch.atMost);
  const hasChance = branches.some(({ p }, index) => isOpen[index] && p > 0);
  // If only branches of probability 0 are left, they are equally likely.
  const weights = branches.map(({ p }, index) => {
    if (!isOpen[index]) return 0;
    return hasChance ? p : 1;
  });
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  return total > 0 ? weights.map((weight) => weight / total) : weights;
}

function drawTargets(
  node: PlannedNode,
  taken: Map<PlannedBranch, number>,
  chance: Chance,
): readonly number[] {
  const weights = weighBranches(node, taken);
  if (!weights.some((weight) => weight > 0)) return [];
  const branch = node.branches[weights.length === 1 ? 0 : chance.categorical(weights)];
  taken.set(branch, (taken.get(branch) ?? 0) + 1);
  return branch.to;
}

/** The nodes that can follow `pending` without another round of a loop. */
function findAhead(nodes: readonly PlannedNode[], pending: readonly number[]): Set<number> {
  const ahead = new Set(pending.flatMap((node) => unboundedTargets(nodes[node])));
  for (const node of ahead) for (const target of unboundedTargets(nodes[node])) ahead.add(target);
  return ahead;
}

/** Proceeds in steps, as LangGraph does: a node runs once per step, however many nodes led to it. */
export function unroll({ nodes, workflow }: Plan, settings: Settings, chance: Chance): Unrolled {
  const { width } = settings;
  const visits: Visit[] = [
    { node: 0, sources: [], needs: [], repeat: 0, firstCall: 0, copies: 0, isLast: false },
  ];
  const calls: Call[] = [];
  const outputs = nodes.map(() => 0);
  const repeats = nodes.map(() => 0);
  const taken = new Map<PlannedBranch, number>();
  /** For each join, the latest visit of each source that has reached it. */
  const joined = new Map<number, Map<number, number>>();
  const inputs = { width, input: 0, output: 0, outputs, recordedRun: chance.at(BRANCH_STREAM).uniform() };

  /**
   * The visits that trigger `target` now that `visit` has led to it. Empty while a join still waits for
   * others.
   */
  function arrive(target: number, visit: number): number[] {
    const { join } = nodes[target];
    if (!join.includes(visits[visit].node)) return [visit];
    const arrived = (joined.get(target) ?? new Map<number, number>()).set(visits[visit].node, visit);
    joined.set(target, arrived);
    if (arrived.size < join.length) return [];
    joined.delete(target);
    return [...arrived.values()];
  }

  /**
   * An inclusive join does not wait for sources that can no longer arrive. This triggers the joins that no
   * path can reach any more.
   */
  function release(triggered: Map<number, number[]>): void {
    const ahead = findAhead(nodes, [...triggered.keys(), ...joined.keys()]);
    for (const [node, arrived] of joined) {
      if (ahead.has(node)) continue;
      triggered.set(node, [...(triggered.get(node) ?? []), ...arrived.values()]);
      joined.delete(node);
    }
  }

  function addVisit(node: number, sources: number[], step: number[]): number {
    const visit = visits.length;
    const copies = copiesOf(nodes[node], width);
    const needs = workflow.schedule === 'eager' ? sources : step;
    visits.push({
      node,
      sources,
      needs,
      repeat: repeats[node]++,
      firstCall: calls.length,
      copies,
      isLast: false,
    });
    for (let copy = 0; copy < copies; copy++)
      calls.push({ visit, copy, ...drawCall(nodes[node], inputs, settings, chance.at(CALL_STREAM)) });
    return visit;
  }

  for (let step = [0]; step.length > 0; ) {
    const triggered = new Map<number, number[]>();
    for (const index of step) {
      const visit = visits[index];
      const own = calls.slice(visit.firstCall, visit.firstCall + visit.copies);
      outputs[visit.node] = own.reduce((sum, { output }) => sum + output, 0);
      const targets = drawTargets(nodes[visit.node], taken, chance.at(BRANCH_STREAM));
      visit.isLast = targets.length === 0;
      for (const target of targets) {
        const sources = arrive(target, index);
        if (sources.length > 0) triggered.set(target, [...(triggered.get(target) ?? []), ...sources]);
      }
    }
    if (workflow.joins === 'inclusive' && joined.size > 0) release(triggered);
    const previous = step;
    step = Array.from(triggered, ([node, sources]) => addVisit(node, sources, previous));
  }
  return { visits, calls };
}
