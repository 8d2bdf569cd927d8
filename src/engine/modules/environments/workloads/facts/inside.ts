/** Who has told an agent the news, and by which path it came. */
import { formatQuantity } from '../../../../contract/format.ts';
import { listNeighbours } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import { type Inside, MAX_DECIDING_AGENTS, type Recall } from '../../../../contract/inside.ts';
import { counted } from '../../../../contract/wording.ts';
import { readReceivedCount } from './arrivalTimes.ts';
import type { SpreadTree } from './spreadTree.ts';
import type { FactsState } from './state.ts';

/** The kind of decision whose facts are the agent that last brought news. */
export const TOLD = 'told';

export function inside(
  state: FactsState,
  host: Host,
  _values: unknown,
  agent: number,
  recall: Recall,
): Inside | undefined {
  const { spreadTree: tree, newestSlot, toldPairs, created } = state;
  if (!tree || newestSlot < 0 || host.isEpidemic) return undefined;
  if (toldPairs) return explainCollection(state, host, agent, recall);
  const news = created > 1 ? 'the latest news' : 'the news';
  const node = tree.nodeOf[agent];
  if (node < 0)
    return { sentence: `Nobody has told it ${news} yet. ${describeWait(tree, host, agent)}`.trim() };
  const path: number[] = [];
  for (let link = node; link >= 0; link = tree.parents[link]) path.unshift(tree.agents[link]);
  const told = tree.parents.subarray(0, tree.count).filter((parent) => parent === node).length;
  const onward = told > 0 ? ` It was the first to tell ${counted(told, 'other')}.` : '';
  if (path.length === 1) return { sentence: `It had ${news} from the start.${onward}` };
  const from = path[path.length - 2];
  const origin = path.length > 2 ? `${path.length - 1} hops from the source` : 'first-hand';
  const seconds = tree.seconds[node];
  return {
    hears: [{ label: 'The news', from }],
    path,
    sentence: `Agent ${from} told it ${news} after ${formatQuantity(seconds, 's', 2)}, ${origin}.${onward}`,
    ...(created === 1 && {
      milestone: { at: host.items.bornAt[newestSlot] + seconds, label: 'hears the news' },
    }),
  };
}

/** Where many agents start with news of their own. */
function explainCollection(state: FactsState, { n }: Host, agent: number, recall: Recall): Inside {
  const count = readReceivedCount(state)[agent];
  const holding =
    count >= state.created
      ? `It has all ${count} pieces of news.`
      : `It has ${count} of the ${state.created} pieces of news.`;
  const told = n <= MAX_DECIDING_AGENTS ? recall<number>(agent, TOLD) : undefined;
  if (!told) return { sentence: count > 1 ? holding : `${holding} Nobody has told it any yet.` };
  const hears = [{ label: 'News', from: told.facts }];
  return {
    at: told.at,
    hears,
    sentence: `${holding} Agent ${told.facts} was the last to tell it something new.`,
  };
}

function describeWait(tree: SpreadTree, host: Host, agent: number): string {
  const { graph, alive } = host;
  if (graph.complete) return `So far, ${tree.count} of ${host.n} know it.`;
  if (host.down > 0 && !listReachable(host, agent).some((other) => tree.nodeOf[other] >= 0))
    return 'Crashes have cut it off from all who know it.';
  const neighbours = listNeighbours(graph, agent).filter((other) => alive[other]);
  const knowing = neighbours.filter((other) => tree.nodeOf[other] >= 0).length;
  if (neighbours.length === 0) return '';
  if (neighbours.length === 1)
    return `Its only neighbour ${knowing > 0 ? 'knows it' : 'does not know it either'}.`;
  return `Of its ${counted(neighbours.length, 'neighbour')}, ${knowing || 'none'} ${knowing > 1 ? 'know' : 'knows'} it.`;
}

/** The running agents to which a path leads, also over the links that mitigations have added. */
function listReachable(host: Host, agent: number): number[] {
  const added = new Map<number, number[]>();
  const pairs = host.addedLinks();
  for (const [i, end] of pairs.entries())
    added.set(end, [...(added.get(end) ?? []), pairs[i % 2 === 0 ? i + 1 : i - 1]]);
  const reached = new Set([agent]);
  // The loop also visits the agents that it adds.
  for (const one of reached)
    for (const other of [...listNeighbours(host.graph, one), ...(added.get(one) ?? [])])
      if (host.alive[other]) reached.add(other);
  return [...reached];
}
