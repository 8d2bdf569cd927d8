// How the news of the latest crash has spread, as a tree from the crashed member.

import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { findLatestCrash } from './channels.ts';
import { ALIVE, type SwimState } from './state.ts';

const MAX_MEMBERS = 128;
/** The most members whose points are large enough for a number, and the most with points of medium size. */
const MAX_NODES = 16;
const MAX_MEDIUM_POINTS = 40;
/** The tree has room for this many steps from the start, so that it seldom has to shrink. */
const MIN_STEPS = 4;
/** Above the members, whose heights are between 0 and 1. */
const HEADING_HEIGHT = 1.06;

const CRASHED: SceneStyle = { label: '', colour: 'ink', glyph: '×' };
const UNAWARE: SceneStyle = { label: 'Unaware', colour: 'grey' };
const AWARE: SceneStyle = { label: 'Suspects or knows', colour: 'blue' };
const ACCUSED: SceneStyle = { label: 'Falsely suspected', colour: 'wrong' };
const SILENCE: SceneStyle = { label: 'Ping without an answer', colour: 'wrong' };
const TOLD: SceneStyle = { label: 'Who told whom', colour: 'blue' };

/** By member: the steps from the crashed one, and a height from 0 to 1. */
type Places = Map<number, PlotPosition>;

/** Leaves are evenly spaced, and a parent is centred on its children. */
function layOutTree(root: number, parents: ReadonlyMap<number, number>): Places {
  const rows = new Map<number, PlotPosition>();
  let leaves = 0;
  const place = (member: number, depth: number): number => {
    const children = [...parents.keys()].filter((child) => parents.get(child) === member);
    const childRows = children.map((child) => place(child, depth + 1));
    const row = children.length === 0 ? leaves++ : (childRows[0] + childRows[childRows.length - 1]) / 2;
    rows.set(member, [depth, row]);
    return row;
  };
  place(root, 0);
  const places = Array.from(rows, ([member, [depth, row]]): [number, PlotPosition] => [
    member,
    [depth, 1 - (row + 0.5) / leaves],
  ]);
  return new Map(places);
}

/** For each running member that takes `crashed` to be down, who told it, or else `crashed` itself. */
function listParents({ status, told }: SwimState, { n, alive }: Host, crashed: number): Map<number, number> {
  const isAware = (agent: number): boolean => alive[agent] === 1 && status[agent * n + crashed] !== ALIVE;
  const parents = new Map<number, number>();
  for (let agent = 0; agent < n; agent++) {
    const news = told[agent];
    if (isAware(agent)) parents.set(agent, news?.about === crashed && isAware(news.by) ? news.by : crashed);
  }
  return parents;
}

export function newsScenes(state: SwimState, host: Host): PlotScene[] {
  const { n, alive } = host;
  if (n > MAX_MEMBERS) return [];
  const crashed = findLatestCrash(state, host);
  const parents = crashed < 0 ? new Map<number, number>() : listParents(state, host, crashed);
  const places: Places = crashed < 0 ? new Map() : layOutTree(crashed, parents);
  const depth = Math.max(0, ...Array.from(places.values(), ([steps]) => steps));

  // Members that have not heard of the crash are placed in a grid to the right of the tree.
  const unaware = [...alive.keys()].filter((agent) => alive[agent] && !places.has(agent));
  const blockRows = Math.ceil(Math.sqrt(3 * n));
  const blockColumns = Math.ceil(unaware.length / blockRows);
  const spacing = n <= MAX_NODES ? 0.8 : 0.4;
  const end = Math.max(MIN_STEPS, unaware.length > 0 ? depth + 1 + spacing * (blockColumns - 1) : depth);
  for (const [index, agent] of unaware.entries())
    places.set(agent, [
      end - spacing * Math.floor(index / blockRows),
      1 - ((index % blockRows) + 0.5) / blockRows,
    ]);

  const styleOf = (agent: number): SceneStyle => {
    if (agent === crashed) return CRASHED;
    if (state.suspectedBy[agent] + state.deadBy[agent] > 0) return ACCUSED;
    return parents.has(agent) ? AWARE : UNAWARE;
  };
  const smallSize = n <= MAX_MEDIUM_POINTS ? 'large' : undefined;
  const points = Array.from(
    places,
    ([agent, at]): PlotPoint => ({
      name: `Agent ${agent}`,
      agent,
      at,
      style: styleOf(agent),
      text: agent === crashed ? undefined : String(agent),
      size: n <= MAX_NODES ? 'node' : smallSize,
    }),
  );
  const lines = [...parents].flatMap(([child, parent]): PlotLine[] => {
    const [from, to] = [places.get(parent), places.get(child)];
    if (!from || !to) return [];
    const positions = [from, to];
    return [
      parent === crashed
        ? { positions, style: SILENCE, look: 'dashed' }
        : { positions, style: TOLD, look: 'thick' },
    ];
  });
  const heading = (x: number, text: string, { colour }: SceneStyle) =>
    ({ at: [x, HEADING_HEIGHT], text, colour }) as const;
  return [
    {
      kind: 'plot',
      label: 'How the news spread',
      x: { range: [-0.4, end + 0.4] },
      y: { range: [0, HEADING_HEIGHT + 0.02] },
      lines,
      points,
      landmarks: [
        ...(crashed >= 0 ? [heading(0, 'Crashed', CRASHED)] : []),
        ...(depth >= 1 ? [heading(1, 'Noticed', SILENCE)] : []),
        ...(depth >= 2 ? [heading(1 + depth / 2, 'Were told', TOLD)] : []),
      ],
    },
  ];
}
