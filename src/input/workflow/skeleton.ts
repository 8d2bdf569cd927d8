/**
 * Turns a chart into a workflow. Every node and arrow is kept, also if no run takes it, and whatever the chart does not
 * settle is marked as assumed, so that the editor can change it.
 *
 * `createSkeleton`, at the end, is the entry point. A `Reading` is a chart's node with its guessed kind and routing.
 * After a visit a run takes one of the branches in `next`, which has targets (`to`), a probability (`p`) and, in a
 * loop, a limit on how often it is taken (`atMost`).
 */
import {
  type AssumableField,
  type Branch,
  END,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../engine/contract/workflow.ts';
import type { Link } from './diagram.ts';
import { type Flow, findFlow } from './flow.ts';
import type { Chart, ChartNode } from './flowchart.ts';
import { listGuesses, type Reading } from './guesses.ts';
import { ASSUMED_TIME, ASSUMED_TOKENS, guessKinds, isWork, type NodeKind } from './kinds.ts';
import { withNodeKinds } from './nodeKinds.ts';
import { guessReading } from './predecessors.ts';
import { guessRouting } from './routing.ts';
import { goesBack, linksFrom, reachableAlong } from './shape.ts';
import { LOOP_LIMIT, REPEAT_LIMIT, toWords } from './vocabulary.ts';
import { boundLoops, findJoins, findReached, listEntryCandidates, listTargets, mapNodes } from './wiring.ts';

/** Adds the fields that are set to true to the node's list of assumed fields, in the order given. */
function markAssumed(node: WorkflowNode, fields: Partial<Record<AssumableField, boolean>>): WorkflowNode {
  const keys = (Object.keys(fields) as AssumableField[]).filter((key) => fields[key]);
  return keys.length > 0 ? { ...node, assumed: [...(node.assumed ?? []), ...keys] } : node;
}

function describeWork(kind: NodeKind, { isWide }: ChartNode): WorkflowNode {
  if (kind === 'junction') return { instant: true };
  if (!isWork(kind)) return { instant: true, assumed: ['kind'] };
  const work: WorkflowNode =
    kind === 'tool'
      ? { tool: true, ...ASSUMED_TIME, assumed: ['kind', 'seconds'] }
      : { ...ASSUMED_TOKENS, ...ASSUMED_TIME, assumed: ['kind', 'seconds', 'input', 'output'] };
  return isWide ? markAssumed({ copies: 'width', ...work }, { copies: true }) : work;
}

/** The links that may or may not start their target. A link without one arrowhead may also run backwards. */
function findOptionalLinks(chart: Chart, flow: Flow, readings: readonly Reading[]): Link[] {
  const undirected = chart.links.filter(({ arrowheads }) => arrowheads !== 1);
  const isOnlyArrow = (link: Link): boolean =>
    linksFrom(chart.links, link.source).every(({ target }) => target === link.target);
  return [
    ...flow.reads,
    ...flow.replies,
    ...flow.remarks,
    ...readings.flatMap(({ sideEffects }) => sideEffects),
    ...chart.links.filter((link) => link.isDotted && !chart.isLangGraph && isOnlyArrow(link)),
    ...undirected,
    ...undirected.map((link) => ({ ...link, source: link.target, target: link.source })),
  ].filter(({ source, target }) => [source, target].every((name) => name !== START && name !== END));
}

function createNode(
  { name, node, kind, next, guess, sideEffects }: Reading,
  optionalLinks: readonly Link[],
): WorkflowNode {
  const created: WorkflowNode = { ...(name !== START && describeWork(kind, node)), next };
  const outgoing = optionalLinks.filter(({ source }) => source === name);
  const optional = [...new Set(outgoing.map(({ target }) => target))];
  const lacksProbabilities = next.filter(({ p }) => p === undefined).length > 1;
  const isRoutingGuessed = guess !== undefined || (sideEffects.length > 0 && listTargets(created).length > 1);
  const marked = markAssumed(created, { next: lacksProbabilities, routing: isRoutingGuessed });
  return optional.length > 0 ? markAssumed({ ...marked, optional }, { optional: true }) : marked;
}

/**
 * The digits of a limit such as "max 5 steps" on the way from the nodes `first` back to `name`. A limit inside
 * another loop belongs to that loop.
 */
function findLoopLimit({ nodes, links }: Chart, name: string, first: readonly string[]): string | undefined {
  const otherLinks = links.filter(({ source }) => source !== name);
  const ahead = reachableAlong(otherLinks, first);
  for (const { source, target, label } of otherLinks) {
    const limit = LOOP_LIMIT.exec(`${nodes.get(source)?.words}\n${toWords(label)}`);
    if (!limit) continue;
    const isOnTheWay = ahead.has(source) && reachableAlong(otherLinks, [target]).has(name);
    if (!isOnTheWay) continue;
    const next = linksFrom(otherLinks, source).map((link) => link.target);
    const isInOtherLoop = reachableAlong(otherLinks, next).has(source);
    if (!isInOtherLoop) return limit[0].replace(/\D/g, '');
  }
  return undefined;
}

/**
 * Replaces the assumed repeat limit of a node's loops with one that a label states, such as "retry, max 3", on the
 * branch, on the node or further round the loop.
 */
function withStatedBounds(chart: Chart, name: string, { next = [], ...node }: WorkflowNode): WorkflowNode {
  const { nodes, links } = chart;
  const otherLinks = links.filter(({ source }) => source !== name);
  const isInLoop = ({ target }: Link): boolean => reachableAlong(otherLinks, [target]).has(name);
  function findStatedLimit(branch: Branch): string | undefined {
    // A branch with p = 1 calls subroutines exactly once, and is no loop that a label could limit.
    if (branch.atMost === undefined || branch.p === 1) return undefined;
    const returning = otherLinks.filter((link) => branch.to.includes(link.source) && isInLoop(link));
    const labels = [
      branch.label,
      nodes.get(name)?.label,
      ...returning.map(({ label }) => label),
      ...branch.to,
    ];
    return REPEAT_LIMIT.exec(labels.join('\n'))?.[1] ?? findLoopLimit(chart, name, branch.to);
  }
  const stated = next.map(findStatedLimit);
  // Only a limit on the branch itself is sure to be its own.
  const isSettled = next.every(({ atMost, label = '' }) => atMost === undefined || REPEAT_LIMIT.test(label));
  return {
    ...node,
    ...(isSettled && node.assumed && { assumed: node.assumed.filter((field) => field !== 'loop') }),
    next: next.map((branch, i) => (stated[i] ? { ...branch, atMost: Number(stated[i]) } : branch)),
  };
}

/** The targets of the branches that close a loop, where the branch or its node states a limit. */
function listLimitedBranches({ links }: Flow, { name, node, next }: Reading): (readonly string[])[] {
  const closesLoop = (target: string): boolean => goesBack(links, { source: name, target });
  const hasExit = next.some(({ to }) => !to.some(closesLoop));
  if (!hasExit) return [];
  const isLimited = (label = ''): boolean => REPEAT_LIMIT.test(label) || LOOP_LIMIT.test(node.words);
  return next.flatMap(({ to, label, atMost }) =>
    atMost === undefined && isLimited(label) && to.every(closesLoop) ? [to] : [],
  );
}

/** The nodes that the editor offers as a start: those that were guessed to be one, and those that no run reaches. */
function listOptionalEntries(nodes: Workflow['nodes'], { hasStart }: Flow): string[] {
  const reached = findReached(nodes);
  const guessedFirst = hasStart ? [] : listTargets(nodes[START]);
  return listEntryCandidates(nodes).filter((name) => !reached.has(name) || guessedFirst.includes(name));
}

export function createSkeleton(
  chart: Chart,
  warnings: string[],
  chosenKinds: Readonly<Record<string, string>> = {},
): Workflow {
  const kinds = guessKinds(chart);
  const flow = findFlow(chart, kinds);
  if (!flow.links.some(({ source, target }) => source === START && target !== END))
    throw new RangeError('no node follows the start; expected a link from it');
  const context = { ...chart, links: flow.links, kinds };
  const readings = Array.from(
    chart.nodes,
    ([name, node]): Reading => ({
      name,
      node,
      kind: kinds.get(name) ?? 'modelCall',
      ...guessRouting(context, name, node),
    }),
  );
  const optional = findOptionalLinks(chart, flow, readings);
  const bounded = boundLoops(
    Object.fromEntries(readings.map((reading) => [reading.name, createNode(reading, optional)])),
    readings.flatMap((reading) => listLimitedBranches(flow, reading)),
  );
  const joins = findJoins(bounded);
  const entries = listOptionalEntries(bounded, flow);
  const nodes = mapNodes(bounded, (node, name) => {
    const joined = { ...withStatedBounds(chart, name, node), join: joins.get(name) };
    return markAssumed(joined, { join: joins.has(name), entry: entries.includes(name) });
  });
  const typed = withNodeKinds({ schedule: 'steps', joins: 'inclusive', nodes }, chosenKinds);
  const workflow = { ...typed, nodes: mapNodes(typed.nodes, (_, name) => guessReading(typed.nodes, name)) };
  warnings.unshift(...listGuesses(workflow.nodes, flow, readings));
  return workflow;
}
