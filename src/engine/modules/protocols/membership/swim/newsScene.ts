// Draws how the news of the latest crash has spread, as a tree over the time since the crash, with a row for
// each member in it. Those that have not heard of the crash stand to the right of it. Rows run from y = -n up to 0.

import { formatQuantity } from '../../../../contract/format.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { findLatestCrash } from './channels.ts';
import { ALIVE, type SwimState } from './state.ts';

const MAX_MEMBERS = 128;
/** Up to this number of members, they are drawn as nodes that fill their rows, joined by thick lines. */
const MAX_NODES = 24;
/** The least length of the time axis. */
const MIN_SECONDS = 1;
/** As shares of the time axis: the margin on each side of the tree, a node's width, and the distance to its label. */
const X_MARGIN = 0.09;
const NODE_WIDTH = 0.1;
const LABEL_OFFSET = 0.18;
/** From the crashed member down to its label, as a share of the height of all rows. */
const LABEL_DROP = 0.1;
/** The strip for the phases' names above the tree, as the same share. */
const PHASE_HEIGHT = 0.12;
/** A phase that takes a smaller share of the time axis has no room for its name. */
const MIN_LABELLED_PHASE = 0.25;

const CRASHED: SceneStyle = { label: '', colour: 'wrong', glyph: '×' };
const UNAWARE: SceneStyle = { label: 'Unaware', colour: 'grey' };
const NOTICED: SceneStyle = { label: 'Noticed by itself', colour: 'ink', glyph: '!' };
const INFORMED: SceneStyle = { label: 'Was told', colour: 'blue' };
const ACCUSED: SceneStyle = { label: 'Falsely suspected', colour: 'wrong', pale: true };
const SILENCE: SceneStyle = { label: 'Failed ping', colour: 'wrong' };
const UNNOTICED: SceneStyle = { label: '', colour: 'grey' };
const SPREADING: SceneStyle = { label: '', colour: 'paleBlue' };
const TOLD: SceneStyle = { label: 'Message', colour: 'pink' };

/** A text at a position in the picture. */
type Landmark = NonNullable<PlotScene['landmarks']>[number];

interface NewsTree {
  /** The crashed member at the root, or NO_AGENT if there is none. */
  crashed: number;
  /**
   * For each member that has heard of the crash: who told it, or the crashed member if it noticed by itself.
   */
  parents: Map<number, number>;
  /** For the members in the tree, in the order of their rows: the seconds from the crash until they knew. */
  delays: Map<number, number>;
}

interface Phase {
  name: string;
  from: number;
  to: number;
  style: SceneStyle;
  isOver: boolean;
}

const findHeightRange = (n: number): [number, number] => [-(1 + LABEL_DROP / 2) * n, PHASE_HEIGHT * n];

export function newsScenes(state: SwimState, host: Host): PlotScene[] {
  if (host.n > MAX_MEMBERS) return [];
  const tree = buildTree(state, host);
  const { positions, end } = placeMembers(state, host, tree);
  const phases = listPhases(tree, end);
  const hasNodes = host.n <= MAX_NODES;
  const points = [...positions].map(
    ([agent, at]): PlotPoint => ({
      name: `Agent ${agent}`,
      agent,
      at,
      style: styleMember(state, tree, agent),
      size: hasNodes || agent === tree.crashed ? 'node' : 'small',
      room: hasNodes ? [NODE_WIDTH * end, agent === tree.crashed ? 2 : 1] : undefined,
    }),
  );
  return [
    {
      kind: 'plot',
      label: 'How the news spread',
      x: {
        label: tree.crashed === NO_AGENT ? undefined : 'Time since the crash',
        unit: 's',
        range: [-X_MARGIN * end, (1 + X_MARGIN + NODE_WIDTH / 2) * end],
      },
      y: { range: findHeightRange(host.n) },
      lines: [...phases.map((phase) => shadePhase(phase, host)), ...drawEdges(tree, positions, hasNodes)],
      points,
      landmarks: [
        ...phases.flatMap((phase) => labelPhase(phase, end, host)),
        ...labelMembers(tree, positions, end, host),
      ],
    },
  ];
}

/** Also returns the `end` of the time axis: the present, or the time by which every running member had heard. */
function placeMembers(
  { crashedAt }: SwimState,
  host: Host,
  { crashed, delays }: NewsTree,
): { positions: Map<number, PlotPosition>; end: number } {
  const unaware = [...host.alive.keys()].filter((agent) => host.alive[agent] && !delays.has(agent));
  const elapsed = crashed === NO_AGENT ? 0 : host.now - crashedAt[crashed];
  const end = Math.max(MIN_SECONDS, unaware.length > 0 ? elapsed : Math.max(...delays.values()));
  const pastTheEnd = unaware.map((agent): [number, number] => [agent, (1 + X_MARGIN) * end]);
  return { positions: new Map([...placeInRows([...delays], host), ...placeInRows(pastTheEnd, host)]), end };
}

/** Spreads members evenly over the picture's height, each at its time. */
function placeInRows(times: [agent: number, seconds: number][], { n }: Host): [number, PlotPosition][] {
  const rowHeight = n / times.length;
  return times.map(([agent, seconds], row) => [agent, [seconds, -(row + 0.5) * rowHeight]]);
}

function buildTree(state: SwimState, host: Host): NewsTree {
  const crashed = findLatestCrash(state, host);
  if (crashed === NO_AGENT) return { crashed, parents: new Map(), delays: new Map() };
  const parents = findParents(state, host, crashed);
  const delays = new Map<number, number>();
  const delayOf = (member: number): number => measureDelay(state, crashed, member);
  /** A member stands between its branches, with the earlier ones further out, so that no lines cross. */
  function addSubtree(member: number): void {
    const children = [...parents.keys()].filter((child) => parents.get(child) === member);
    children.sort((a, b) => delayOf(a) - delayOf(b));
    const above = children.filter((_, index) => index % 2 === 0);
    const below = children.filter((_, index) => index % 2 === 1).toReversed();
    for (const child of above) addSubtree(child);
    delays.set(member, delayOf(member));
    for (const child of below) addSubtree(child);
  }
  addSubtree(crashed);
  return { crashed, parents, delays };
}

function findParents({ status, told }: SwimState, { n, alive }: Host, crashed: number): Map<number, number> {
  // `status[agent * n + member]` is what the agent believes about the member.
  const isAware = (agent: number): boolean => alive[agent] === 1 && status[agent * n + crashed] !== ALIVE;
  const parents = new Map<number, number>();
  for (let agent = 0; agent < n; agent++) {
    if (!isAware(agent)) continue;
    // Who last told this agent of a crash, and of whose.
    const news = told[agent];
    const wasTold = news?.about === crashed && isAware(news.by);
    parents.set(agent, wasTold ? news.by : crashed);
  }
  return parents;
}

/** How long after the crash a member learned of it. 0 if it suspected the crashed member already. */
function measureDelay({ learned, crashedAt }: SwimState, crashed: number, agent: number): number {
  const news = learned[agent];
  return news?.about === crashed ? Math.max(0, news.at - crashedAt[crashed]) : 0;
}

function styleMember(
  { suspectedBy, deadBy }: SwimState,
  { crashed, parents }: NewsTree,
  agent: number,
): SceneStyle {
  if (agent === crashed) return CRASHED;
  const accuserCount = suspectedBy[agent] + deadBy[agent];
  if (accuserCount > 0) return ACCUSED;
  if (!parents.has(agent)) return UNAWARE;
  return parents.get(agent) === crashed ? NOTICED : INFORMED;
}

function drawEdges(
  { crashed, parents }: NewsTree,
  positions: ReadonlyMap<number, PlotPosition>,
  isThick: boolean,
): PlotLine[] {
  const lines: PlotLine[] = [];
  for (const [child, parent] of parents) {
    const from = positions.get(parent);
    const to = positions.get(child);
    if (!from || !to) continue;
    if (parent === crashed) lines.push({ positions: [from, to], style: SILENCE, look: 'dashed' });
    else lines.push({ positions: [from, to], style: TOLD, look: isThick ? undefined : 'thin' });
  }
  return lines;
}

/** The time until the first member noticed the crash, and the time in which the news has spread since. */
function listPhases({ crashed, parents, delays }: NewsTree, end: number): Phase[] {
  if (crashed === NO_AGENT) return [];
  const wasAnyTold = [...parents.values()].some((parent) => parent !== crashed);
  const noticed = Math.min(end, ...[...parents.keys()].map((agent) => delays.get(agent) ?? end));
  return [
    { name: 'Unnoticed', from: 0, to: noticed, style: UNNOTICED, isOver: parents.size > 0 },
    {
      name: wasAnyTold ? 'Gossip' : 'More pings',
      from: noticed,
      to: end,
      style: SPREADING,
      isOver: end === Math.max(...delays.values()),
    },
  ].filter(({ from, to }) => to > from);
}

function shadePhase({ from, to, style }: Phase, { n }: Host): PlotLine {
  const [bottom, top] = findHeightRange(n);
  return {
    positions: [
      [from, bottom],
      [from, top],
      [to, top],
      [to, bottom],
    ],
    style,
    look: 'area',
  };
}

function labelPhase({ name, from, to, isOver }: Phase, end: number, { n }: Host): Landmark[] {
  if (to - from < MIN_LABELLED_PHASE * end) return [];
  const text = isOver ? `${name}: ${formatQuantity(to - from, 's', 2)}` : name;
  return [{ at: [(from + to) / 2, (PHASE_HEIGHT * n) / 2], text, colour: 'ink', isLarge: true }];
}

/** Names the crashed member, and the first unanswered ping if there is room. `end` ends the time axis. */
function labelMembers(
  { crashed, parents }: NewsTree,
  positions: ReadonlyMap<number, PlotPosition>,
  end: number,
  { n }: Host,
): Landmark[] {
  const root = positions.get(crashed);
  if (!root) return [];
  const labels: Landmark[] = [{ at: [0, root[1] - LABEL_DROP * n], text: 'Crashed' }];
  const [, firstNotice] = [...positions].find(([agent]) => parents.get(agent) === crashed) ?? [];
  if (firstNotice) {
    const [delay, y] = firstNotice;
    const x = delay - LABEL_OFFSET * end;
    if (x >= X_MARGIN * end) labels.push({ at: [x, y + (LABEL_DROP * n) / 3], text: 'No answer' });
  }
  return labels.map((label) => ({ ...label, colour: CRASHED.colour, isLarge: true }));
}
