/**
 * Recognizes a node of a flowchart that calls other nodes like subroutines, and then continues. In
 * "A --> B --> A; A --> C", A calls B and goes on to C. `outgoing` are the node's links, and `otherLinks` the rest of
 * the chart's.
 */

import { END, START } from '../../engine/contract/workflow.ts';
import { type ClassifiedChart, isConditional } from './arrows.ts';
import type { Link } from './diagram.ts';
import type { ChartNode } from './flowchart.ts';
import { JUDGE } from './nodePatterns.ts';
import { linksFrom, reachableAlong } from './shape.ts';
import { CHOOSER_NAME, NUMBERED, ROUTER_NAME } from './vocabulary.ts';

/** Whether every arrow has a label and a labelled arrow back, so that the labels name requests and not cases. */
function labelsNameRequests(outgoing: readonly Link[], otherLinks: readonly Link[]): boolean {
  return outgoing.every(({ source, target, label }) => {
    if (!label || /tool/i.test(label)) return false;
    if (target === END) return true;
    return otherLinks.some((link) => link.source === target && link.target === source && link.label);
  });
}

/** Whether labels such as "Task 1" to "Task N" name the parts of one job. */
function labelsNumberParts(outgoing: readonly Link[]): boolean {
  const numbered = outgoing.filter(({ label }) => NUMBERED.test(label));
  const stems = new Set(numbered.map(({ label }) => label.replace(NUMBERED, '')));
  return numbered.length > 1 && stems.size === 1;
}

/** Whether a link's target has an arrow back to the link's source. */
function returnsToCaller({ source: caller, target: callee }: Link, otherLinks: readonly Link[]): boolean {
  const onward = linksFrom(otherLinks, callee);
  // A dotted arrow back, beside a solid one that goes on, is a loop and not a return.
  const continuesElsewhere = onward.some(
    (link) => link.target !== caller && !link.isDotted && isConditional(link),
  );
  return onward.some((link) => link.target === caller && !(link.isDotted && continuesElsewhere));
}

/**
 * The links that act as subroutine calls: their targets are reached only from this node and return to it. Returns
 * none unless exactly one other link continues the flow.
 */
export function findCalls(
  { links, kinds }: ClassifiedChart,
  outgoing: readonly Link[],
  node: ChartNode,
): Link[] {
  if (node.takes || outgoing.some(isConditional) || ROUTER_NAME.test(node.words) || JUDGE.test(node.title))
    return [];
  const otherLinks = links.filter((link) => !outgoing.includes(link));
  const areRequests = labelsNameRequests(outgoing, otherLinks);
  const labels = new Set(outgoing.map(({ label }) => label).filter(Boolean));
  const labelsNameCases = labels.size > 1 && !areRequests && !labelsNumberParts(outgoing);
  if (labelsNameCases) return [];

  const reachedOtherwise = reachableAlong(otherLinks, [START]);
  const calls = outgoing.filter(
    (link) => !reachedOtherwise.has(link.target) && returnsToCaller(link, otherLinks),
  );
  if (calls.length !== outgoing.length - 1) return [];
  const usesServices = areRequests && calls.some(({ target }) => kinds.get(target) !== 'modelCall');
  if (usesServices) return calls;

  // An agent chooses among its workers, and decides whether to use its tools, so it does not make every such call.
  const choosesWorker = CHOOSER_NAME.test(node.words) && calls.length > 1;
  const isToolLoop = calls.some(
    ({ target }) => kinds.get(target) === 'tool' && linksFrom(otherLinks, target).length === 1,
  );
  return choosesWorker || isToolLoop ? [] : calls;
}
