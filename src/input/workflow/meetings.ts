/** Proposes what parallel results do where they meet: from the chart's words, and then from its shape. */
import { END, type Meeting, type Workflow } from '../../engine/contract/workflow.ts';
import { hasCopies } from '../../engine/contract/workflowRates.ts';
import { namesModel } from './activity.ts';
import type { ClassifiedChart } from './arrows.ts';
import { WORDS } from './meanings.ts';
import { JUDGE } from './nodePatterns.ts';
import { listPredecessors } from './predecessors.ts';
import { listTargets, mapNodes, markAssumed } from './wiring.ts';

type Nodes = Workflow['nodes'];

/** The nodes that receive parallel results, up to the first model call that has no copies. */
function listReceivers({ kinds }: ClassifiedChart, nodes: Nodes, first: readonly string[]): string[] {
  const receivers = new Set(first);
  for (const name of receivers) {
    const handsOn = name !== END && (kinds.get(name) !== 'modelCall' || hasCopies(nodes[name]));
    if (handsOn && nodes[name].next?.length === 1)
      for (const target of listTargets(nodes[name])) receivers.add(target);
  }
  return [...receivers].filter((name) => name !== END);
}

/** `sources` are the nodes whose results meet, or one node with copies. Undefined if nothing tells. */
function readMeeting(
  chart: ClassifiedChart,
  nodes: Nodes,
  sources: readonly string[],
  first: readonly string[],
): Meeting | undefined {
  const receivers = listReceivers(chart, nodes, first);
  const says =
    (pattern: RegExp) =>
    (name: string): boolean =>
      pattern.test(chart.nodes.get(name)?.words ?? '');
  if (receivers.some(says(WORDS.majority))) return 'majority';
  const makers = sources.filter((name) => chart.kinds.get(name) === 'modelCall' && !says(WORDS.judges)(name));
  const isCopied = makers.some((name) => hasCopies(nodes[name]));
  if (receivers.length === 0 || (makers.length < 2 && !isCopied)) return 'all';
  if (receivers.some(says(WORDS.pick))) return 'pick';
  if (makers.some(says(WORDS.parts))) return 'all';
  if (makers.some(says(WORDS.rivals))) return undefined;
  if (makers.flatMap((name) => listPredecessors(nodes, name)).some(says(WORDS.parts))) return 'all';
  // Nodes that do different jobs are all needed. Those that differ only by a number or a model may be rivals.
  const drawn = makers.flatMap((name) => chart.nodes.get(name) ?? []);
  const jobs = new Set(drawn.map(({ title }) => title.replace(/ (?:\d+|\w)$/, '')));
  const areAlike = isCopied
    ? drawn.some(({ label }) => /×|\bx ?[\dnk]/i.test(label))
    : jobs.size === 1 || drawn.every(namesModel);
  return areAlike || receivers.some(says(JUDGE)) ? undefined : 'all';
}

export const proposeMeetings = (chart: ClassifiedChart, nodes: Nodes): Nodes =>
  mapNodes(nodes, (node, name) => {
    const isCopied = hasCopies(node) && !node.tool && !node.instant;
    if (!node.join && !isCopied) return node;
    const sources = node.join?.flatMap((source) =>
      nodes[source].instant || nodes[source].tool ? [source, ...listPredecessors(nodes, source)] : source,
    );
    const meeting = sources
      ? readMeeting(chart, nodes, [...new Set(sources)], [name])
      : readMeeting(chart, nodes, [name], listTargets(node));
    if (!meeting) return { ...node, ask: [...(node.ask ?? []), 'meeting'] };
    if (meeting === 'all') return markAssumed(node, { meeting: true });
    return markAssumed(
      { ...node, ...(sources ? { meeting } : { work: meeting === 'pick' ? 'best' : 'vote' }) },
      { meeting: true },
    );
  });
