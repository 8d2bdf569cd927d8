/** Who has told whom, where many agents start with an update. Every such pair is drawn, unlike the messages. */
import { degree } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import type { GraphLink, GraphScene, SceneStyle } from '../../../../contract/scene.ts';

/** More lines could not be told apart. */
const MAX_AGENTS = 64;
const [MIDDLE, RING] = [0, 1];

const NEWS: SceneStyle = { label: 'Message that brought news', colour: 'pink' };
const INFORMED: SceneStyle = { label: 'Has all the news', colour: 'blue' };
const WAITING: SceneStyle = { label: 'Lacks some', colour: 'grey' };

/** 1 at `lower * n + higher` for two agents of which one has told the other. No agent or metric reads it. */
export type ToldPairs = Uint8Array;

/** Null in studies, and at sizes that are not drawn. */
export const createToldPairs = ({ log, n }: Host): ToldPairs | null =>
  log && n <= MAX_AGENTS ? new Uint8Array(n * n) : null;

/** `from` is -1 if no sender is known. */
export function recordTold(pairs: ToldPairs, { n }: Host, from: number, to: number): void {
  if (from >= 0) pairs[Math.min(from, to) * n + Math.max(from, to)] = 1;
}

/** `received` has each agent's number of updates, out of `updates`. */
export function talkScene(
  pairs: ToldPairs,
  { n, graph }: Host,
  received: ArrayLike<number>,
  updates: number,
): GraphScene {
  const links: GraphLink[] = [];
  for (const [pair, hasTold] of pairs.entries())
    if (hasTold) links.push({ from: Math.floor(pair / n), to: pair % n, style: NEWS, look: 'thin' });
  const isHub = (agent: number): boolean => !graph.complete && degree(graph, agent) === n - 1;
  return {
    kind: 'graph',
    label: 'Who told whom',
    isLabelled: true,
    showsMessages: true,
    layout: 'ring',
    groups: [{ name: 'Hubs' }, { name: 'Agents' }],
    nodes: Array.from({ length: n }, (_, agent) => ({
      id: agent,
      agent,
      group: isHub(agent) ? MIDDLE : RING,
      name: `Agent ${agent}`,
      state: `has ${received[agent]} of ${updates} updates`,
      style: received[agent] >= updates ? INFORMED : WAITING,
    })),
    links,
  };
}
