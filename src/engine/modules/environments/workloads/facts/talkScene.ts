/** Who has told whom, where many agents start with an update. Every such pair is drawn, unlike the messages. */
import { degree } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import type { GraphLink, GraphScene, SceneStyle } from '../../../../contract/scene.ts';

/** More lines could not be told apart, so a larger group is drawn as an even sample. */
const MAX_AGENTS = 64;
const [MIDDLE, RING] = [0, 1];

const NEWS: SceneStyle = { label: 'Message that brought news', colour: 'pink' };
const INFORMED: SceneStyle = { label: 'Has all the news', colour: 'blue' };
const WAITING: SceneStyle = { label: 'Lacks some', colour: 'grey' };

/** 1 at `lower * MAX_AGENTS + higher` for two nodes of which one has told the other. No agent or metric reads it. */
export type ToldPairs = Uint8Array;

/** Null in studies. */
export const createToldPairs = ({ log }: Host): ToldPairs | null =>
  log ? new Uint8Array(MAX_AGENTS * MAX_AGENTS) : null;

/** Node i is agent i times this. */
const strideOf = (n: number): number => Math.ceil(n / MAX_AGENTS);

/** `from` is -1 if no sender is known. */
export function recordTold(pairs: ToldPairs, { n }: Host, from: number, to: number): void {
  const stride = strideOf(n);
  if (from < 0 || from % stride !== 0 || to % stride !== 0) return;
  pairs[(Math.min(from, to) * MAX_AGENTS + Math.max(from, to)) / stride] = 1;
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
  for (const [pair, hasTold] of pairs.entries())
    if (hasTold)
      links.push({ from: Math.floor(pair / MAX_AGENTS), to: pair % MAX_AGENTS, style: NEWS, look: 'thin' });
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
