/** Proposes what parallel results do where they meet: from the chart's words, and then from its shape. */
import { END, type Meeting, type Workflow, type WorkflowNode } from '../../engine/contract/workflow.ts';
import { hasCopies } from '../../engine/contract/workflowRates.ts';
import { namesModel } from './activity.ts';
import type { ClassifiedChart } from './arrows.ts';
import { WORDS } from './meanings.ts';
import { JUDGE } from './nodePatterns.ts';
import { listPredecessors } from './predecessors.ts';
import { linksFrom } from './shape.ts';
import { toJob, toWords } from './vocabulary.ts';
import { listTargets, mapNodes, markAssumed, withQuestion } from './wiring.ts';

type Nodes = Workflow['nodes'];

/** The nodes that receive parallel results, up to the first model call, and before the work fans out again. */
function listReceivers({ kinds }: ClassifiedChart, nodes: Nodes, first: readonly string[]): string[] {
  const receivers = new Set<string>();
  function receive(name: string): void {
    if (name === END || receivers.has(name) || hasCopies(nodes[name])) return;
    receivers.add(name);
    const targets = listTargets(nodes[name]);
    if (kinds.get(name) !== 'modelCall' && targets.length === 1) receive(targets[0]);
  }
  for (const name of first) receive(name);
  return [...receivers];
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
  if (receivers.some(says(WORDS.unanimous))) return 'all';
  if (receivers.some(says(WORDS.majority))) return 'majority';
  const makers = sources.filter((name) => chart.kinds.get(name) === 'modelCall' && !says(WORDS.judges)(name));
  const isCopied = makers.some((name) => hasCopies(nodes[name]));
  // A chart may name the rivals' results, as "Option A" and "Option B", and not what makes them.
  const hasRivals = sources.filter(says(WORDS.rivals)).length > 1;
  if (first.every((name) => name === END) || (makers.length < 2 && !isCopied && !hasRivals)) return 'all';
  if (receivers.some(says(WORDS.pick))) return 'pick';
  if (makers.some(says(WORDS.parts))) return 'all';
  const isVoter = (name: string): boolean =>
    [
      chart.nodes.get(name)?.area ?? '',
      ...linksFrom(chart.links, name).map(({ label }) => toWords(label)),
    ].some((words) => WORDS.majority.test(words));
  if (receivers.length > 0 && makers.length > 0 && makers.every(isVoter)) return 'majority';
  if (hasRivals || makers.some(says(WORDS.rivals))) return undefined;
  if (makers.flatMap((name) => listPredecessors(nodes, name)).some(says(WORDS.parts))) return 'all';
  // Nodes that do different jobs are all needed. Those that differ only by a number or a model may be rivals.
  const drawn = makers.flatMap((name) => chart.nodes.get(name) ?? []);
  const jobs = new Set(drawn.map(({ title }) => toJob(title)));
  const areAlike = isCopied
    ? drawn.some(({ label }) => /×|\bx ?[\dnk]/i.test(label))
    : jobs.size === 1 || drawn.every(namesModel);
  return areAlike || receivers.some(says(JUDGE)) ? undefined : 'all';
}

function proposeMeeting(chart: ClassifiedChart, nodes: Nodes, name: string): WorkflowNode {
  const node = nodes[name];
  if (!node.join) return node;
  const sources = node.join.flatMap((source) =>
    nodes[source].instant || nodes[source].tool ? [source, ...listPredecessors(nodes, source)] : source,
  );
  const meeting = readMeeting(chart, nodes, [...new Set(sources)], [name]);
  if (!meeting) return withQuestion(node, 'meeting');
  return markAssumed(meeting === 'all' ? node : { ...node, meeting }, { meeting: true });
}

function proposeWork(chart: ClassifiedChart, nodes: Nodes, name: string): WorkflowNode {
  const node = nodes[name];
  if (!hasCopies(node) || node.tool || node.instant) return node;
  const meeting = readMeeting(chart, nodes, [name], listTargets(node));
  if (!meeting) return withQuestion(node, 'copies');
  const work = meeting === 'pick' ? 'best' : 'vote';
  return markAssumed(meeting === 'all' ? node : { ...node, work }, { meeting: true });
}

export function proposeMeetings(chart: ClassifiedChart, nodes: Nodes): Nodes {
  const joined = mapNodes(nodes, (_, name) => proposeMeeting(chart, nodes, name));
  return mapNodes(joined, (_, name) => proposeWork(chart, joined, name));
}
