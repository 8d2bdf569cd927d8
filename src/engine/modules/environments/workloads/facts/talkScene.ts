/** Who has told whom, where many agents start with an update. Every such pair gets a line, as wide as its traffic. */
import { degree } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import type { GraphLink, GraphScene, SceneStyle } from '../../../../contract/scene.ts';

/** More lines could not be told apart, so a larger group is drawn as an even sample. */
const MAX_AGENTS = 64;
const [MIDDLE, RING] = [0, 1];

const NEWS: SceneStyle = { label: 'Traffic', colour: 'pink' };
const INFORMED: SceneStyle = { label: 'Has all the news', colour: 'blue' };
const WAITING: SceneStyle = { label: 'Lacks some', colour: 'grey' };

/** A line of the least width stands for up to one message each way. */
const MESSAGES_PER_WEIGHT = 2;

/** No agent or metric reads it. */
export interface ToldPairs {
  /** At `lower * MAX_AGENTS + higher`: the messages between two nodes that have brought news. */
  messages: Uint32Array;
  /** By node: how many messages had reached it when it last got news. The updates of one bundle share that number. */
  lastArrival: Uint32Array;
}

/** Null in studies. */
export function createToldPairs(host: Host): ToldPairs | null {
  if (!host.log) return null;
  return { messages: new Uint32Array(MAX_AGENTS * MAX_AGENTS), lastArrival: new Uint32Array(MAX_AGENTS) };
}

/** Node i is agent i times this. */
const strideOf = (n: number): number => Math.ceil(n / MAX_AGENTS);

/** `from` is -1 if no sender is known. */
export function recordTold(pairs: ToldPairs, { n, messagesReceived }: Host, from: number, to: number): void {
  const stride = strideOf(n);
  if (from < 0 || from % stride !== 0 || to % stride !== 0) return;
  const pair = (Math.min(from, to) * MAX_AGENTS + Math.max(from, to)) / stride;
  const isSameBundle = pairs.messages[pair] > 0 && pairs.lastArrival[to / stride] === messagesReceived[to];
  if (!isSameBundle) pairs.messages[pair] += 1;
  pairs.lastArrival[to / stride] = messagesReceived[to];
}

/** `received` has each agent's number of updates, out of `updates`. */
export function talkScene(
  pairs: ToldPairs,
  { n, graph }: Host,
  received: ArrayLike<number>,
  updates: number,
): GraphScene {
  const stride = strideOf(n);
  const drawn = Array.from({ length: Math.ceil(n / stride) }, (_, node) => node * stride);
  const links: GraphLink[] = [];
  for (const [pair, messages] of pairs.messages.entries())
    if (messages > 0)
      links.push({
        from: Math.floor(pair / MAX_AGENTS),
        to: pair % MAX_AGENTS,
        style: NEWS,
        look: 'thin',
        weight: Math.max(1, messages / MESSAGES_PER_WEIGHT),
      });
  const isHub = (agent: number): boolean => !graph.complete && degree(graph, agent) === n - 1;
  return {
    kind: 'graph',
    label: 'Who told whom',
    ...(stride > 1 && { caption: `${drawn.length} of ${n} agents` }),
    isLabelled: true,
    showsMessages: true,
    layout: 'ring',
    groups: [{ name: 'Hubs' }, { name: 'Agents' }],
    nodes: drawn.map((agent, id) => ({
      id,
      agent,
      group: isHub(agent) ? MIDDLE : RING,
      name: `Agent ${agent}`,
      state: `has ${received[agent]} of ${updates} updates`,
      style: received[agent] >= updates ? INFORMED : WAITING,
    })),
    links,
  };
}
