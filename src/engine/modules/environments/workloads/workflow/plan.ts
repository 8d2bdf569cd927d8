/**
 * Turns a workflow as written in JSON into a plan, in which nodes refer to each other by index. Refuses a
 * workflow that could loop forever or grow too large. `planWorkflow` is the entry point. The width is the
 * scenario's number of agents, which a node can use as its number of parallel copies. For example:
 *
 *     { "nodes": { "start": { "next": [{ "to": ["Worker"] }] },
 *                  "Worker": { "copies": "width", "seconds": 5, "next": [{ "to": ["end"] }] } } }
 */
import {
  type Amount,
  END,
  MAX_CALLS,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../../../contract/workflow.ts';
import { rejectValue } from '../../../../contract/values.ts';
import { checkRates } from './checks.ts';
import { type PlannedLaw, planLaw } from './laws.ts';
import { assertWorkflow } from './read.ts';

/** Probabilities that were rounded may miss 1 by this much. */
const PROBABILITY_TOLERANCE = 0.02;
/** The index of the start, which makes no calls. */
const START_NODE = 0;

export interface PlannedBranch {
  /** Indices of the next nodes. Empty if the branch leads only to the end. */
  to: number[];
  /** The probability of taking this branch. */
  p: number;
  /** How often one run may take it. A branch is unbounded if this is Infinity. */
  atMost: number;
  /** A check's verdict decides whether it is taken, and its `p` is 0. */
  ifRejected?: true;
}

export interface PlannedNode {
  name: string;
  /** The node as the JSON describes it. */
  written: WorkflowNode;
  /** A law is a formula with noise, from which each call draws its tokens or its duration. */
  input: PlannedLaw;
  output: PlannedLaw;
  seconds: PlannedLaw;
  failedSeconds?: PlannedLaw;
  retryWait: PlannedLaw;
  /** Indices of the nodes that it waits for. */
  join: number[];
  branches: PlannedBranch[];
}

export interface Plan {
  workflow: Workflow;
  /** The first is the start. */
  nodes: PlannedNode[];
  /** An upper bound on each node's visits in one run. */
  maxVisits: number[];
}

export const copiesOf = ({ written: { copies = 1 } }: PlannedNode, width: number): number =>
  copies === 'width' ? width : copies;

/** "Worker 3" for one of several copies. */
export const nameCopy = (node: PlannedNode, copy: number, width: number): string =>
  copiesOf(node, width) > 1 ? `${node.name} ${copy + 1}` : node.name;

/** The index of a node other than the start. `path` names the field for the error. */
function findNode(names: readonly string[], name: string, path: string): number {
  const index = names.indexOf(name);
  return index > START_NODE
    ? index
    : rejectValue(path, name, `one of the nodes ${names.slice(1).join(', ')}`);
}

/** Branches without a probability share equally what the others leave. */
function planBranches(names: readonly string[], name: string, { next = [] }: WorkflowNode): PlannedBranch[] {
  for (const [index, { p, ifRejected }] of next.entries())
    if (ifRejected && p !== undefined)
      rejectValue(`${name}.next[${index}].p`, p, 'none, because this branch has "ifRejected"');
  const drawn = next.filter(({ ifRejected }) => !ifRejected);
  const statedSum = drawn.reduce((sum, { p = 0 }) => sum + p, 0);
  const unstatedCount = drawn.filter(({ p }) => p === undefined).length;
  // A sum below 1 is an error only if no branch is left to take the rest.
  const error = unstatedCount > 0 ? statedSum - 1 : Math.abs(statedSum - 1);
  if (drawn.length > 0 && error > PROBABILITY_TOLERANCE + 1e-9)
    rejectValue(`${name}.next`, Number(statedSum.toPrecision(3)), 'probabilities that sum to 1');
  const equalShare = Math.max(0, 1 - statedSum) / unstatedCount;
  return next.map(({ to, p = equalShare, atMost = Infinity, ifRejected }, index) => ({
    to: [...new Set(to)]
      .filter((target) => target !== END)
      .map((target) => findNode(names, target, `${name}.next[${index}].to`)),
    p,
    atMost,
    ...(ifRejected && { p: 0, ifRejected }),
  }));
}

/** An instant node is a tool that takes no time and cannot fail, whatever numbers it has. */
function withoutWork({ join, next, assumed }: WorkflowNode): WorkflowNode {
  return { instant: true, tool: true, failure: { p: 0 }, join, next, assumed };
}

function planNode(names: readonly string[], name: string, node: WorkflowNode): PlannedNode {
  const written = node.instant ? withoutWork(node) : node;
  // `own` lists the call's own token counts on which the field may depend.
  const planField = (
    field: string,
    amount: Amount | undefined,
    ...own: ('input' | 'output')[]
  ): PlannedLaw => {
    const noiseMultipliesByDefault = field === 'output';
    return planLaw(amount ?? 0, `${name}.${field}`, names, own, noiseMultipliesByDefault);
  };
  const { failure, join = [] } = written;
  // `optional` is for the editor and has no effect on a run, so its names are only checked.
  for (const target of node.optional ?? []) findNode(names, target, `${name}.optional`);
  return {
    name,
    written,
    input: planField('input', written.input),
    output: planField('output', written.output, 'input'),
    seconds: planField('seconds', written.seconds, 'input', 'output'),
    failedSeconds:
      failure?.seconds === undefined
        ? undefined
        : planField('failure.seconds', failure.seconds, 'input', 'output'),
    retryWait: planField('failure.wait', failure?.wait),
    join: [...new Set(join)].map((source) =>
      source === START ? START_NODE : findNode(names, source, `${name}.join`),
    ),
    branches: planBranches(names, name, written),
  };
}

function checkJoins(nodes: readonly PlannedNode[]): void {
  for (const [index, { name, join }] of nodes.entries())
    for (const source of join)
      if (!nodes[source].branches.some(({ to }) => to.includes(index)))
        rejectValue(`${name}.join`, nodes[source].name, `a node that has "${name}" in its next`);
}

export const unboundedTargets = ({ branches }: PlannedNode): number[] =>
  branches.flatMap(({ to, atMost }) => (atMost === Infinity ? to : []));

/** Refuses a cycle of unbounded branches, by depth-first search. */
function checkCycles(nodes: readonly PlannedNode[]): void {
  const cleared = new Set<number>();
  function visit(node: number, path: readonly number[]): void {
    if (cleared.has(node)) return;
    if (path.includes(node)) {
      const cycle = [...path.slice(path.indexOf(node)), node].map((index) => nodes[index].name);
      throw new RangeError(
        `the cycle ${cycle.join(' → ')} has no bound; expected "atMost" on one of its branches`,
      );
    }
    for (const target of unboundedTargets(nodes[node])) visit(target, [...path, node]);
    cleared.add(node);
  }
  for (const node of nodes.keys()) visit(node, []);
}

/**
 * An upper bound on each node's visits in one run. A walk begins at the start, and again at every use of a
 * bounded branch, and follows all unbounded branches at once. Those have no cycle, so it ends.
 */
function boundVisits(nodes: readonly PlannedNode[]): number[] {
  const targets = nodes.map((node) => [...new Set(unboundedTargets(node))]);
  const walksFrom = nodes.map((_, node): number => (node === START_NODE ? 1 : 0));
  for (const { to, atMost } of nodes.flatMap(({ branches }) => branches))
    if (atMost < Infinity) for (const node of to) walksFrom[node] += atMost;
  const visits = nodes.map(() => 0);
  for (const [origin, walks] of walksFrom.entries()) {
    if (walks === 0) continue;
    let frontier = [origin];
    while (frontier.length > 0) {
      for (const node of frontier) visits[node] += walks;
      frontier = [...new Set(frontier.flatMap((node) => targets[node]))];
    }
  }
  return visits;
}

/** An upper bound on the calls of one run, without retries. */
export const maxCalls = ({ nodes, maxVisits }: Plan, width: number): number =>
  nodes.reduce(
    (sum, node, index) => (index === START_NODE ? sum : sum + maxVisits[index] * copiesOf(node, width)),
    0,
  );

export function checkSize(plan: Plan, width: number): void {
  const calls = maxCalls(plan, width);
  if (calls > MAX_CALLS)
    throw new RangeError(
      `the workflow can unroll into ${calls} calls at width ${width}; expected at most ${MAX_CALLS}. Lower the width, the copies or "atMost"`,
    );
}

/** Validates parsed JSON. Throws a RangeError that names the node and the field. */
export function planWorkflow(json: unknown): Plan {
  assertWorkflow(json);
  const names = [START, ...Object.keys(json.nodes).filter((name) => name !== START)];
  const nodes = names.map((name) => planNode(names, name, json.nodes[name]));
  checkJoins(nodes);
  checkCycles(nodes);
  checkRates(nodes);
  const plan = { workflow: json, nodes, maxVisits: boundVisits(nodes) };
  checkSize(plan, 1);
  return Object.freeze(plan);
}

/** The greatest width at which the workflow is not too large. */
export function maxWidth(plan: Plan): number {
  // The number of calls is linear in the width.
  const fixed = maxCalls(plan, 0);
  const perWidth = maxCalls(plan, 1) - fixed;
  return perWidth > 0 ? Math.floor((MAX_CALLS - fixed) / perWidth) : Infinity;
}

const termsOf = ({ nodes }: Plan): PlannedLaw['terms'] =>
  nodes.flatMap(({ input, output, seconds }) => [...input.terms, ...output.terms, ...seconds.terms]);

/** Whether some node's work shrinks with the width. */
export const dividesWork = (plan: Plan): boolean => termsOf(plan).some(({ isPerWidth }) => isPerWidth);

export const usesWidth = (plan: Plan): boolean =>
  plan.nodes.some(({ written }) => written.copies === 'width') ||
  termsOf(plan).some(({ of, isPerWidth }) => of === 'width' || isPerWidth);
