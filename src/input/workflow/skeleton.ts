/** Turns a flowchart into a workflow. It has no numbers, so all are assumed and marked as such. */
import {
  type AssumableField,
  type Branch,
  END,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../engine/contract/workflow.ts';
import { listSome } from '../report.ts';
import type { Chart, ChartNode } from './flowchart.ts';
import { findLoopBranches, reachableFrom, type Successors } from './shape.ts';

const ASSUMED_CALL = { input: 1000, output: 300, seconds: { base: 3, variation: 0.3 } };
const ASSUMED_REPEATS = 2;
const TOOL_NODE = /^tools?$/i;
const PERCENTAGE = /\b(\d{1,3}(?:\.\d{1,6})?) ?%/;

type Link = ChartNode['links'][number];

/** The links of which a visit takes one. The others always run. */
function findAlternatives(name: string, { nodes, isLangGraph }: Chart, everyLink: Successors): Link[] {
  const { links = [], isDecision = false } = nodes.get(name) ?? {};
  const dotted = links.filter(({ isDotted }) => isDotted);
  if (isLangGraph) return dotted;
  const loopsBack = ({ target }: Link): boolean => reachableFrom(everyLink, [target]).has(name);
  const leavesLoop = links.some(loopsBack) && !links.every(loopsBack);
  const hasDistinctLabels = new Set(links.map(({ label }) => label)).size > 1;
  const isChoice =
    isDecision || leavesLoop || hasDistinctLabels || links.some(({ target }) => target === END);
  return isChoice || dotted.length > 0 ? links : [];
}

function createBranches(links: readonly Link[], alternatives: readonly Link[]): Branch[] {
  const always = links.filter((link) => !alternatives.includes(link));
  const targetsOf = (taken: readonly Link[]): string[] => {
    const targets = [...new Set(taken.map(({ target }) => target))].filter((target) => target !== END);
    return targets.length > 0 ? targets : [END];
  };
  if (alternatives.length < 2) return [{ to: targetsOf(links) }];
  const stated = alternatives.map(({ label }) => Number(PERCENTAGE.exec(label)?.[1]) / 100);
  const total = stated.reduce((sum, p) => sum + (p || 0), 0);
  const isUsable = stated.some(Number.isNaN) ? total <= 1 : Math.abs(total - 1) <= 0.015;
  return alternatives.map((link, i) => ({
    to: targetsOf([...always, link]),
    ...(isUsable && stated[i] >= 0 && { p: stated[i] }),
  }));
}

/** The nodes that certainly run after `node`, whichever branches are drawn, with itself. Loops are not followed. */
function createCertainty(forward: Successors): (node: string) => Set<string> {
  const known = new Map<string, Set<string>>();
  return function certainAfter(node: string): Set<string> {
    let certain = known.get(node);
    if (certain) return certain;
    const [first = [], ...others] = (forward.get(node) ?? []).map((targets) =>
      targets.flatMap((target) => [...certainAfter(target)]),
    );
    certain = new Set([node, ...first.filter((later) => others.every((other) => other.includes(later)))]);
    known.set(node, certain);
    return certain;
  };
}

/** A node joins its predecessors if one fork is certain to run them all. Otherwise it might wait forever. */
function findJoins(forward: Successors): Map<string, string[]> {
  const certainAfter = createCertainty(forward);
  const forks = [...forward.values()]
    .flat()
    .filter((targets) => targets.length > 1)
    .map((targets) => new Set(targets.flatMap((target) => [...certainAfter(target)])));
  const joins = new Map<string, string[]>();
  for (const node of forward.keys()) {
    const sources = [...forward].flatMap(([source, branches]) =>
      branches.length > 0 && branches.every((targets) => targets.includes(node)) && source !== START
        ? source
        : [],
    );
    if (sources.length > 1 && forks.some((fork) => sources.every((source) => fork.has(source))))
      joins.set(node, sources);
  }
  return joins;
}

/** LangGraph draws `Send` as a dotted link without a label or an alternative. */
function findSendTargets({ nodes, isLangGraph }: Chart): string[] {
  return [...nodes].flatMap(([name, { links }]) => {
    const [link, other] = links.filter(({ isDotted }) => isDotted);
    const isSend = isLangGraph && link && !other && !link.label && ![END, name].includes(link.target);
    return isSend ? link.target : [];
  });
}

const successorsOf = (next: ReadonlyMap<string, readonly Branch[]>): Successors =>
  new Map(Array.from(next, ([name, branches]) => [name, branches.map(({ to }) => to)]));

function describeCall(name: string, isMarker: boolean, isWide: boolean): WorkflowNode {
  if (name === START) return {};
  if (isMarker) return { tool: true };
  const call: WorkflowNode = TOOL_NODE.test(name)
    ? { tool: true, seconds: ASSUMED_CALL.seconds, assumed: ['seconds'] }
    : { ...ASSUMED_CALL, assumed: ['seconds', 'input', 'output'] };
  return isWide ? { copies: 'width', ...call, assumed: [...(call.assumed ?? []), 'copies'] } : call;
}

export function createSkeleton(chart: Chart, warnings: string[]): Workflow {
  const everyLink: Successors = new Map(
    Array.from(chart.nodes, ([name, { links }]) => [name, [links.map(({ target }) => target)]]),
  );
  const reached = reachableFrom(everyLink, [START]);
  const kept = [...chart.nodes].filter(([name]) => reached.has(name));
  if (kept.length === 1) throw new RangeError('no node follows the start; expected a link from it');
  const next = new Map(
    kept.map(([name, { links }]) => [name, createBranches(links, findAlternatives(name, chart, everyLink))]),
  );
  const loops = findLoopBranches(successorsOf(next));
  const forward = new Map(
    Array.from(next, ([name, branches]) => [name, branches.filter(({ to }) => !loops.has(to))]),
  );
  const joins = findJoins(successorsOf(forward));
  const wide = findSendTargets(chart).filter((name) => reached.has(name));

  const nodes = kept.map(([name, { isMarker }]): [string, WorkflowNode] => {
    const branches = next.get(name) ?? [];
    const { assumed = [], ...call } = describeCall(name, isMarker, wide.includes(name));
    const isOpen = ({ to, p }: Branch): boolean => loops.has(to) || (branches.length > 1 && p === undefined);
    const marks: AssumableField[] = branches.some(isOpen) ? [...assumed, 'next'] : [...assumed];
    const bounded = branches.map((branch) =>
      loops.has(branch.to) ? { ...branch, atMost: ASSUMED_REPEATS } : branch,
    );
    return [
      name,
      { ...call, join: joins.get(name), next: bounded, assumed: marks.length > 0 ? marks : undefined },
    ];
  });

  const listed = (text: string, names: readonly string[]): string[] =>
    names.length > 0 ? [`${text}: ${listSome(names)}.`] : [];
  const endless = [...forward].flatMap(([name, branches]) => {
    const canEnd = [...reachableFrom(everyLink, [name])].some(
      (later) => later === END || chart.nodes.get(later)?.links.length === 0,
    );
    return branches.length === 0 && !canEnd ? name : [];
  });
  const decisions = kept.flatMap(([name, { isDecision }]) => (isDecision ? name : []));
  warnings.unshift(
    'The numbers are marked “Assumed”; select a node to enter your own.',
    ...listed('Assumed to run as many copies as the width', wide),
    ...listed('Assumed to wait for all predecessors', [...joins.keys()]),
    ...listed('Decisions that are assumed to be model calls', decisions),
    ...listed(
      `No link leaves its loop, so the run is assumed to end after ${ASSUMED_REPEATS} repeats`,
      endless,
    ),
    ...listed(
      'Left out, because no path from the start leads there',
      [...chart.nodes.keys()].filter((name) => !reached.has(name)),
    ),
  );
  return { schedule: 'steps', nodes: Object.fromEntries(nodes) };
}
