/**
 * Finds the order of work in a flowchart: where a run starts, and which links pass control, as opposed to supplying
 * data, returning a reply or making a remark. `findFlow` is the entry point.
 */

import { greatest } from 'd3';
import { END, START } from '../../engine/contract/workflow.ts';
import { type Link, plainLink } from './diagram.ts';
import type { Chart } from './flowchart.ts';
import { isWork, type NodeKind } from './kinds.ts';
import { goesBack, hasLinkBack, isDeadEnd, linksFrom, reachableAlong } from './shape.ts';
import {
  isCondition,
  PERSON_NAME,
  REPLY_WORD,
  REQUEST_WORD,
  RETRY,
  START_WORD,
  toWords,
} from './vocabulary.ts';

type Kinds = ReadonlyMap<string, NodeKind>;

/** When the start is guessed, a label or kind that suggests it counts as much as reaching this many more nodes. */
const START_BONUS = 1.5;
/** A node that names a request is preferred as the start only if it reaches this many nodes, itself included. */
const MIN_REQUEST_REACH = 3;

export interface Flow {
  /** The links that are followed. Some may be out of the start's reach. */
  links: Link[];
  /** Links from a store that start nothing. */
  reads: Link[];
  /** Links back to the person or input that started the run. They end it. */
  replies: Link[];
  /** Dotted links that would close a loop without a way out. They only carry a remark or data. */
  remarks: Link[];
  /** Whether the chart marks its start. */
  hasStart: boolean;
}

/**
 * Whether a link from a store (a database or file) only supplies data. That needs a target that also runs without the
 * link. A solid link still passes control if a writer in the same flow has no other way to continue.
 */
function isRead(link: Link, links: readonly Link[], kinds: Kinds): boolean {
  if (kinds.get(link.source) !== 'store') return false;
  const nonStoreLinks = links.filter(({ source }) => kinds.get(source) !== 'store');
  const isReached = (along: readonly Link[]): boolean => reachableAlong(along, [START]).has(link.target);
  const isReachedOnlyThroughStores = (): boolean => isReached(links) && !isReached(nonStoreLinks);
  if (!link.isDotted && isReachedOnlyThroughStores()) return false;

  const writers = links.filter(({ target }) => target === link.source).map(({ source }) => source);
  const afterTarget = reachableAlong(nonStoreLinks, [link.target]);
  // The target runs without the link if another leads to it, or if it comes before a node that fills the store.
  const runsWithout =
    nonStoreLinks.some(({ target }) => target === link.target) || writers.some((one) => afterTarget.has(one));
  if (!runsWithout) return false;
  if (link.isDotted) return true;

  const backwards = nonStoreLinks.map(({ source, target }) => ({ source: target, target: source }));
  const upstream = reachableAlong(backwards, [link.target]);
  // Documents are often indexed by a flow of their own, which no request runs.
  const isInSameFlow = (writer: string): boolean =>
    [...reachableAlong(backwards, [writer])].some((one) => upstream.has(one));
  const leadsOnlyToStore = (writer: string): boolean =>
    linksFrom(links, writer).every(({ target }) => target === link.source);
  return !writers.some((writer) => isInSameFlow(writer) && leadsOnlyToStore(writer));
}

/**
 * One node of each part of the chart that nothing else leads to, with the nodes that it reaches. Of a cycle, a person
 * or a "Start" node is chosen, or else the one written first.
 */
function findRoots({ nodes }: Chart, links: readonly Link[]): Map<string, Set<string>> {
  const candidates = [...nodes].filter(([name]) => name !== START);
  const reachOf = new Map(candidates.map(([name]) => [name, reachableAlong(links, [name])]));
  const preferred = candidates.filter(([, { words }]) => PERSON_NAME.test(words) || START_WORD.test(words));
  const roots = new Map<string, Set<string>>();
  for (const [name] of [...preferred, ...candidates]) {
    const reached = reachOf.get(name) ?? new Set();
    const upstream = [...reachOf.keys()].filter((other) => reachOf.get(other)?.has(name));
    const isOnlyReachedFromOwnCycle = upstream.every((other) => reached.has(other));
    const hasRoot = upstream.some((other) => roots.has(other));
    if (isOnlyReachedFromOwnCycle && !hasRoot) roots.set(name, reached);
  }
  return roots;
}

/** Whether the link returns to a person who is written before all else in that loop, and so begins it. */
function returnsToPerson({ nodes }: Chart, links: readonly Link[], { source, target }: Link): boolean {
  if (!PERSON_NAME.test(nodes.get(target)?.words ?? '')) return false;
  const later = reachableAlong(links, [target]);
  return later.has(source) && [...nodes.keys()].find((name) => later.has(name)) === target;
}

/**
 * The nodes at which a run starts, in a chart that marks no start. The main one is the user's request, or else the
 * root that reaches the most nodes. Another root also starts if it does work of its own and then joins the main
 * one's paths.
 */
function findEntries(chart: Chart, links: readonly Link[], kinds: Kinds): string[] {
  const forward = links.filter((link) => !returnsToPerson(chart, links, link));
  const roots = Array.from(findRoots(chart, forward), ([name, reached]) => ({ name, reached }));
  if (links.length === 0) return roots.map(({ name }) => name);

  const onlySuppliesData = (name: string): boolean =>
    kinds.get(name) === 'store' || linksFrom(links, name).every(({ isDotted }) => isDotted);
  const namesRequest = (name: string): boolean => REQUEST_WORD.test(chart.nodes.get(name)?.words ?? '');
  const requests = roots.filter(
    ({ name, reached }) =>
      namesRequest(name) && kinds.get(name) === 'noWork' && reached.size >= MIN_REQUEST_REACH,
  );
  const main = greatest(requests.length > 0 ? requests : roots, ({ name, reached }) => {
    // +1 for a label that names a request, and -1 for a node that only supplies data.
    const hints = Number(namesRequest(name)) - Number(onlySuppliesData(name));
    return reached.size + START_BONUS * hints;
  });
  if (!main) return [];

  const entries = roots.filter(({ name, reached }) => {
    if (name === main.name) return true;
    const joinsMain = [...reached].some((node) => node !== END && main.reached.has(node));
    const doesOwnWork = [...reached].some((node) => !main.reached.has(node) && isWork(kinds.get(node)));
    return joinsMain && doesOwnWork && !onlySuppliesData(name);
  });
  return entries.map(({ name }) => name);
}

const reachesDeadEnd = (links: readonly Link[], first: readonly string[]): boolean =>
  [...reachableAlong(links, first)].some((name) => isDeadEnd(links, name));

/**
 * Whether a dotted link back is only an annotation: it has no condition, and it is a labelled link to its own node,
 * doubles a solid link, or would close a loop that no run could leave.
 */
function isRemark(link: Link, links: readonly Link[]): boolean {
  if (!link.isDotted || isCondition(link.label) || !goesBack(links, link)) return false;
  if (link.source === link.target) return link.label !== '';
  const doublesSolidLink = links.some(
    ({ source, target, isDotted }) => !isDotted && source === link.source && target === link.target,
  );
  if (doublesSolidLink) return true;
  return !reachesDeadEnd(links, [link.target]);
}

/**
 * Whether an answer goes back to the code that took the request, in a chart that has no other end. `origins` are
 * `START` and the input nodes, and that code is a direct successor of one of them.
 */
function repliesToEntry(
  { nodes, isLangGraph }: Chart,
  kinds: Kinds,
  links: readonly Link[],
  link: Link,
  origins: readonly string[],
): boolean {
  const isEntry = links.some(({ source, target }) => origins.includes(source) && target === link.target);
  if (isLangGraph || !isEntry || kinds.get(link.target) === 'modelCall' || isCondition(link.label))
    return false;
  if (!REPLY_WORD.test(`${nodes.get(link.source)?.words} ${toWords(link.label)}`)) return false;
  if (linksFrom(links, link.source).length !== 1) return false;
  // With arrows both ways, the link returns from a helper that the entry has called.
  if (hasLinkBack(links, link)) return false;
  const later = [...reachableAlong(links, [link.target])];
  const endsRun = (name: string): boolean =>
    kinds.get(name) !== 'store' && linksFrom(links, name).every(({ target }) => origins.includes(target));
  return later.includes(link.source) && !later.some(endsRun);
}

/** Sorts the chart's links by their role, and links `START` to the guessed entries if the chart has no start. */
export function findFlow(chart: Chart, kinds: Kinds): Flow {
  const reads = chart.links.filter((link) => isRead(link, chart.links, kinds));
  const control = chart.links.filter((link) => !reads.includes(link));
  const hasStart = control.some(({ source }) => source === START);
  const entries = hasStart ? [] : findEntries(chart, control, kinds);
  const replies = findReplies(chart, kinds, control, entries);
  const links = [
    ...entries.map((name) => plainLink(START, name)),
    ...control.map((link) => (replies.includes(link) ? { ...link, target: END } : link)),
  ];
  const remarks = chart.isLangGraph ? [] : links.filter((link) => isRemark(link, links));
  return { links: links.filter((link) => !remarks.includes(link)), reads, replies, remarks, hasStart };
}

/** The links that return an answer to where the run started, and so end it. */
function findReplies(chart: Chart, kinds: Kinds, links: readonly Link[], entries: readonly string[]): Link[] {
  const inputs = entries.filter(
    (name) => kinds.get(name) === 'noWork' && chart.nodes.get(name)?.shape !== 'decision',
  );
  // A step that retries goes back to the input, if the run can end elsewhere.
  const isRetry = ({ source, label }: Link): boolean =>
    RETRY.test(`${chart.nodes.get(source)?.words} ${toWords(label)}`) && reachesDeadEnd(links, inputs);
  const origins = [...inputs, START];
  return links.filter(
    (link) =>
      (inputs.includes(link.target) || repliesToEntry(chart, kinds, links, link, origins)) && !isRetry(link),
  );
}
