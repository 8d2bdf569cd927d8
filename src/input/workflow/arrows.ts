/**
 * Heuristics for what the arrows of a flowchart mean: a side effect, an exception, a choice or work in parallel.
 * `routing.ts` turns the answers into branches. `outgoing` is always a list of the links that leave one node.
 *
 * A node's `takes` is set if the notation says that it takes 'one' arrow, as a diamond or a state does, or 'all'.
 */

import { END } from '../../engine/contract/workflow.ts';
import type { Link } from './diagram.ts';
import type { Chart, ChartNode } from './flowchart.ts';
import type { NodeKind } from './kinds.ts';
import { WORDS } from './meanings.ts';
import { goesBack, hasLinkBack, isDeadEnd, reachableAlong } from './shape.ts';
import {
  CHOOSER_NAME,
  COORDINATOR_NAME,
  ENDING,
  EXCEPTION,
  FORK_NAME,
  isCondition,
  MERGER_NAME,
  OUTCOME,
  PARALLEL,
  ROUTER_NAME,
  SPLITTER_NAME,
  toWords,
  UNCONDITIONAL,
} from './vocabulary.ts';

/** The whole chart, with the guessed kind of each node. */
export interface ClassifiedChart extends Chart {
  kinds: ReadonlyMap<string, NodeKind>;
}

export const isConditional = ({ label }: Link): boolean => isCondition(label);

/** Whether the link lies on a cycle. `goesBack` is stricter: it holds only for the link that closes the cycle. */
export const isOnCycle = ({ links }: ClassifiedChart, { source, target }: Link): boolean =>
  reachableAlong(links, [target]).has(source);

/** Whether the link leads to a way for the run to end, such as "Aborted", and not to a by-product. */
export function endsRun({ links, nodes, kinds }: ClassifiedChart, { target, arrowheads }: Link): boolean {
  if (arrowheads !== 1 || kinds.get(target) !== 'noWork' || !isDeadEnd(links, target)) return false;
  const hasSolidEntry = links.some((link) => link.target === target && !link.isDotted);
  return hasSolidEntry || ENDING.test(nodes.get(target)?.words ?? '');
}

const isSolidArrow = ({ isDotted, arrowheads }: Link): boolean => !isDotted && arrowheads === 1;

/** Whether a link leads to a store, from which the flow does not end, return or reach a model call. */
function onlyStores({ links, kinds }: ClassifiedChart, { source, target }: Link): boolean {
  if (kinds.get(target) !== 'store') return false;
  const after = [...reachableAlong(links, [target])];
  return after.every((name) => name !== END && name !== source && kinds.get(name) !== 'modelCall');
}

/**
 * Whether a link is taken in addition to the main flow. That is a link to a store after which no model is called, or
 * a dotted or undirected link beside a solid arrow, unless it has a condition, ends the run or loops back.
 */
export function isSideEffect(
  chart: ClassifiedChart,
  link: Link,
  outgoing: readonly Link[],
  node: ChartNode,
): boolean {
  if (link.target === END || isConditional(link) || endsRun(chart, link)) return false;
  if (node.takes === 'one' && isSolidArrow(link)) return false;
  if (onlyStores(chart, link)) return true;
  const solidCount = outgoing.filter(isSolidArrow).length;
  if (isSolidArrow(link) || solidCount === 0 || isOnCycle(chart, link)) return false;
  // At a decision with one solid arrow, the other link must be its alternative.
  return node.takes !== 'one' || solidCount > 1;
}

/**
 * Whether a node's only arrow is taken just in an exceptional case. In "Test -->|fails| Fix -->|retry| Test" that
 * holds for "fails", but not for "retry", whose node is itself only reached under a condition.
 */
export function isException({ nodes, links }: ClassifiedChart, { source, label }: Link): boolean {
  const { shape, takes } = nodes.get(source) ?? {};
  if (!EXCEPTION.test(toWords(label))) return false;
  // A diamond's test can go the other way, whereas a state waits until its only transition fires.
  if (takes) return shape === 'decision';
  return !links.filter(({ target }) => target === source).every(isConditional);
}

/** Whether all of the links' paths first meet at a node such as "Merge". */
export function meetAtMerger(
  { nodes, links }: ClassifiedChart,
  outgoing: readonly Link[],
  merger = MERGER_NAME,
): boolean {
  const onward = links.filter(({ source }) => source !== outgoing[0].source);
  const [first, ...others] = outgoing.map(({ target }) => reachableAlong(onward, [target]));
  const meeting = [...first].find((name) => others.every((reached) => reached.has(name)));
  return merger.test(nodes.get(meeting ?? END)?.words ?? '');
}

/** Whether the links lead into a subgraph with a title such as "Parallel research". */
const entersParallelArea = ({ nodes }: ClassifiedChart, outgoing: readonly Link[]): boolean =>
  outgoing.every(({ target }) => PARALLEL.test(nodes.get(target)?.area ?? ''));

/** Whether an arrow has a condition or ends the run, or some arrows stay in a loop while others leave it. */
function showsChoice(chart: ClassifiedChart, outgoing: readonly Link[]): boolean {
  const holdsForOnlySome = (test: (link: Link) => boolean): boolean =>
    outgoing.some(test) && !outgoing.every(test);
  return (
    outgoing.some((link) => isConditional(link) || link.target === END) ||
    holdsForOnlySome((link) => isOnCycle(chart, link)) ||
    holdsForOnlySome((link) => goesBack(chart.links, link))
  );
}

/** Whether a link leads to a tool or store from which no arrow goes on. */
function leadsToService({ kinds, links }: ClassifiedChart, { target }: Link): boolean {
  const kind = kinds.get(target);
  return (kind === 'tool' || kind === 'store') && isDeadEnd(links, target);
}

/** Whether the targets exclude each other: outcomes such as "Success" and "Failure", or a call and a return. */
function hasExclusiveTargets({ nodes, links }: ClassifiedChart, outgoing: readonly Link[]): boolean {
  const outcomes = outgoing.filter(({ target }) => OUTCOME.test(nodes.get(target)?.title ?? ''));
  return outcomes.length >= outgoing.length / 2 || outgoing.some((link) => hasLinkBack(links, link));
}

/** Whether one of the links is taken or all. The signs are tested from the strongest to the weakest. */
export function guessTaken(
  chart: ClassifiedChart,
  outgoing: readonly Link[],
  { words, takes }: ChartNode,
): 'one' | 'all' {
  // A node that is called just "fan-in" waits for all of its sources.
  if (meetAtMerger(chart, outgoing, WORDS.fanIn)) return 'all';
  if (showsChoice(chart, outgoing)) return 'one';
  const labels = outgoing.map(({ label }) => toWords(label)).filter(Boolean);
  const isDispatch = labels.length > 0 && labels.every((label) => FORK_NAME.test(label));
  if (isDispatch || SPLITTER_NAME.test(words) || entersParallelArea(chart, outgoing)) return 'all';
  if (labels.length === 0 && FORK_NAME.test(words) && meetAtMerger(chart, outgoing)) return 'all';
  // Labels such as "Path 1" name no cases if the paths are voted on.
  if (!ROUTER_NAME.test(words) && meetAtMerger(chart, outgoing, WORDS.majority)) return 'all';
  if (takes) return takes;

  const caseLabels = [...new Set(labels)].filter((label) => !UNCONDITIONAL.test(label));
  if (caseLabels.length === 0 && outgoing.some(({ label }) => label)) return 'all';
  if (ROUTER_NAME.test(words)) return 'one';
  if (meetAtMerger(chart, outgoing)) return 'all';

  // Services are all used, and their labels say for what.
  const toSteps = outgoing.filter((link) => !leadsToService(chart, link));
  if (!CHOOSER_NAME.test(words) && toSteps.length < 2) return 'all';

  // Phrases on a coordinator's arrows describe the parts of the work, whereas single words name cases.
  const phrases = caseLabels.filter((label) => label.includes(' '));
  const assignsParts = COORDINATOR_NAME.test(words) && phrases.length > caseLabels.length / 2;
  if (assignsParts && !outgoing.some((link) => isOnCycle(chart, link))) return 'all';

  if (caseLabels.length > 1 || outgoing.every(({ isDotted }) => isDotted)) return 'one';
  return hasExclusiveTargets(chart, outgoing) ? 'one' : 'all';
}
