// Draws how the news of the latest crash has spread, as a tree around the crashed member. The later a member heard,
// the further out it stands. Those that have not heard stand on the rim, at radius 1.

import { formatQuantity } from '../../../../contract/format.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { cos, sin } from '../../../../math/trigonometry.ts';
import { findLatestCrash } from './channels.ts';
import { ALIVE, type SwimState } from './state.ts';

const MAX_MEMBERS = 128;
/** Half the picture's side, the radius of the crashed member, and the greatest diameter of another. */
const EXTENT = 1.05;
const CENTRE_RADIUS = 0.13;
const MAX_DIAMETER = 0.17;
/** The share of a turn that stays free at the top, for the phases' names. */
const LABEL_GAP = 0.12;
/** A narrower ring has no room for its name. */
const MIN_LABELLED_WIDTH = 0.15;
/** The names of more crashed members would cover the tree. */
const MAX_NAMED_CRASHES = 3;
/** The distance from a crashed member to its name. */
const NAME_OFFSET = 0.25;
const CIRCLE_STEPS = 96;
const CURVE_STEPS = 16;

const CRASHED: SceneStyle = { label: '', colour: 'wrong' };
const UNAWARE: SceneStyle = { label: 'Unaware', colour: 'grey' };
const NOTICED: SceneStyle = { label: 'Its own ping failed', colour: 'ink', glyph: '!' };
const INFORMED: SceneStyle = { label: 'Told; further out is later', colour: 'blue' };
const ACCUSED: SceneStyle = { label: 'Falsely suspected', colour: 'wrong', pale: true };
const SILENCE: SceneStyle = { label: '', colour: 'wrong' };
const UNNOTICED: SceneStyle = { label: '', colour: 'wrong' };
const SPREADING: SceneStyle = { label: '', colour: 'paleBlue' };
const TOLD: SceneStyle = { label: 'Who told whom', colour: 'blue', pale: true };

/** A text at a position in the picture. */
type Landmark = NonNullable<PlotScene['landmarks']>[number];

interface NewsTree {
  /** The crashed member at the root, or NO_AGENT if there is none. */
  crashed: number;
  /**
   * For each member that has heard of the crash: who told it, or the crashed member if it noticed by itself.
   * NO_AGENT if it was told, but its informer is not on record or not in the tree.
   */
  parents: Map<number, number>;
  /** For the members in the tree, in clockwise order: the seconds from the crash until they knew. */
  delays: Map<number, number>;
}

interface Phase {
  label: string;
  from: number;
  to: number;
  style: SceneStyle;
}

/** `turn` runs clockwise from 0 to 1, starting at the top. */
interface Place {
  radius: number;
  turn: number;
}

const toPosition = ({ radius, turn }: Place): PlotPosition => [
  radius * sin(2 * Math.PI * turn),
  radius * cos(2 * Math.PI * turn),
];

const toRadius = (seconds: number, end: number): number =>
  end > 0 ? CENTRE_RADIUS + ((1 - CENTRE_RADIUS) * seconds) / end : 1;

export function newsScenes(state: SwimState, host: Host): PlotScene[] {
  if (host.n > MAX_MEMBERS) return [];
  const tree = buildTree(state, host);
  const { crashed, delays } = tree;
  const onRim = [...host.alive.keys()].filter((agent) => !delays.has(agent));
  const unaware = onRim.filter((agent) => host.alive[agent]);
  const elapsed = crashed === NO_AGENT ? 0 : host.now - state.crashedAt[crashed];
  // The rim is the present, or the time by which every running member had heard.
  const end = unaware.length > 0 ? elapsed : Math.max(0, ...delays.values());
  const places = placeMembers(tree, onRim, end);
  const phases = listPhases(tree, end, unaware.length === 0);
  const diameter = Math.min(MAX_DIAMETER, 0.6 / Math.sqrt(host.n));
  const points = [...places].map(([agent, place]): PlotPoint => {
    const delay = delays.get(agent);
    return {
      name: `Agent ${agent} ${delay === undefined ? 'knows of no crash' : `knew after ${formatQuantity(delay, 's', 3)}`}`,
      agent,
      at: toPosition(place),
      style: host.alive[agent] ? styleMember(state, tree, agent) : UNAWARE,
      text: tree.parents.get(agent) === crashed ? `${agent}!` : String(agent),
      size: 'node',
      room: [diameter, diameter],
    };
  });
  if (crashed !== NO_AGENT)
    points.push({
      name: `Agent ${crashed} crashed`,
      agent: crashed,
      at: [0, 0],
      style: CRASHED,
      size: 'node',
      room: [2 * CENTRE_RADIUS, 2 * CENTRE_RADIUS],
    });
  return [
    {
      kind: 'plot',
      label: 'How the news spread',
      showsMessages: true,
      data: [...host.alive.keys()].map((agent) => tabulateMember(state, host, tree, agent)),
      x: { range: [-EXTENT, EXTENT] },
      y: { range: [-EXTENT, EXTENT] },
      lines: [...phases.map((phase) => shadePhase(phase, end)), ...drawEdges(tree, places)],
      points,
      landmarks: [...phases.flatMap((phase) => labelPhase(phase, end)), ...labelCrashes(state, host, places)],
    },
  ];
}

function tabulateMember(
  state: SwimState,
  { alive }: Host,
  tree: NewsTree,
  agent: number,
): Record<string, string | number> {
  if (!alive[agent]) return { Agent: agent, State: 'Crashed' };
  const style = styleMember(state, tree, agent);
  const informer = tree.parents.get(agent) ?? NO_AGENT;
  return {
    Agent: agent,
    State: style === INFORMED ? 'Told' : style.label,
    'Knew after (s)': tree.delays.get(agent) ?? '',
    'Told by': informer === NO_AGENT || informer === tree.crashed ? '' : informer,
  };
}

/** Gives every member a direction of its own. Near the centre, the same distance takes a wider angle. */
function placeMembers(
  { crashed, parents, delays }: NewsTree,
  onRim: readonly number[],
  end: number,
): Map<number, Place> {
  const all = [...delays.keys(), ...onRim];
  // Until the crash is noticed, its seat stays empty, so that no other member moves.
  const members =
    parents.size === 0 ? all.toSorted((a, b) => a - b) : all.filter((agent) => agent !== crashed);
  const radii = members.map((agent) => (agent === crashed ? 1 : toRadius(delays.get(agent) ?? end, end)));
  let total = 0;
  const offsets = radii.map((radius, index) => {
    if (index > 0) total += 1 / Math.max(radii[index - 1], radius);
    return total;
  });
  const margin = (LABEL_GAP + (1 - LABEL_GAP) / members.length) / 2;
  const places = new Map(
    members.map((agent, index) => [
      agent,
      { radius: radii[index], turn: margin + ((1 - 2 * margin) * offsets[index]) / (total || 1) },
    ]),
  );
  places.delete(crashed);
  return places;
}

/** Names the crosses. An earlier crash has no tree, so its note says how far that news has spread. */
function labelCrashes(
  { suspectedBy, deadBy }: SwimState,
  { alive }: Host,
  places: ReadonlyMap<number, Place>,
): Landmark[] {
  const down = [...alive.keys()].filter((agent) => !alive[agent]);
  const isUnderCentreTaken = [...places.values()]
    .map(toPosition)
    .some(([x, y]) => Math.abs(x) < MAX_DIAMETER && Math.abs(y + NAME_OFFSET) < CENTRE_RADIUS);
  return down.flatMap((agent): Landmark[] => {
    const text = `Agent ${agent}`;
    const place = places.get(agent);
    if (!place && isUnderCentreTaken) return [];
    if (!place) return [{ at: [0, -NAME_OFFSET], text: down.length > 1 ? `${text}, the latest` : text }];
    if (down.length > MAX_NAMED_CRASHES) return [];
    const note = `${suspectedBy[agent] + deadBy[agent]} aware`;
    return [{ at: toPosition({ ...place, radius: 1 - NAME_OFFSET }), text, note }];
  });
}

function buildTree(state: SwimState, host: Host): NewsTree {
  const crashed = findLatestCrash(state, host);
  if (crashed === NO_AGENT) return { crashed, parents: new Map(), delays: new Map() };
  const parents = findParents(state, host, crashed);
  const delays = new Map<number, number>();
  const delayOf = (member: number): number => measureDelay(state, crashed, member);
  /** A member stands between its branches, with the earlier ones further aside, so that no lines cross. */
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
  for (const [member, parent] of parents) if (parent === NO_AGENT) addSubtree(member);
  return { crashed, parents, delays };
}

function findParents(
  { status, told, noticed }: SwimState,
  { n, alive }: Host,
  crashed: number,
): Map<number, number> {
  // `status[agent * n + member]` is what the agent believes about the member.
  const isAware = (agent: number): boolean => alive[agent] === 1 && status[agent * n + crashed] !== ALIVE;
  const parents = new Map<number, number>();
  for (let agent = 0; agent < n; agent++) {
    if (!isAware(agent)) continue;
    // Who last told this agent of a crash, and of whose.
    const news = told[agent];
    const informer = news?.about === crashed && isAware(news.by) ? news.by : NO_AGENT;
    parents.set(agent, noticed[agent * n + crashed] ? crashed : informer);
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
  const accuserCount = suspectedBy[agent] + deadBy[agent];
  if (accuserCount > 0) return ACCUSED;
  if (!parents.has(agent)) return UNAWARE;
  return parents.get(agent) === crashed ? NOTICED : INFORMED;
}

/** A curve around the centre, which turns first and then runs outwards. */
function createSpiral(from: Place, to: Place): PlotPosition[] {
  return Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const left = 1 - step / CURVE_STEPS;
    return toPosition({
      radius: to.radius + left * (from.radius - to.radius),
      turn: to.turn + ((left + left * left) / 2) * (from.turn - to.turn),
    });
  });
}

function drawEdges({ parents }: NewsTree, places: ReadonlyMap<number, Place>): PlotLine[] {
  return [...parents].flatMap(([child, parent]): PlotLine[] => {
    const [from, to] = [places.get(parent), places.get(child)];
    if (!to || parent === NO_AGENT) return [];
    if (from) return [{ positions: createSpiral(from, to), style: TOLD, look: 'ribbon', isArrow: true }];
    const positions = [to, { ...to, radius: CENTRE_RADIUS }].map(toPosition);
    return [{ positions, style: SILENCE, look: 'dashed', isArrow: true }];
  });
}

/** The time until the first member noticed the crash, and the time in which the news has spread since. */
function listPhases({ crashed, parents, delays }: NewsTree, end: number, doAllKnow: boolean): Phase[] {
  if (crashed === NO_AGENT) return [];
  const wasAnyTold = [...parents.values()].some((parent) => parent !== crashed);
  const noticed = Math.min(end, ...[...parents.keys()].map((agent) => delays.get(agent) ?? end));
  const [first, last] = [noticed, end].map((seconds) => Number(seconds.toFixed(seconds < 1 ? 2 : 1)));
  // The end of a phase that goes on would change too quickly to be read.
  const silence = parents.size > 0 ? `0–${first} s: unnoticed` : 'From 0 s: unnoticed';
  const spread = doAllKnow
    ? `${first}–${last} s: until all suspect`
    : `From ${first} s: ${wasAnyTold ? 'gossip' : 'suspected'}`;
  return [
    { label: silence, from: 0, to: noticed, style: UNNOTICED },
    { label: spread, from: noticed, to: end, style: SPREADING },
  ].filter(({ from, to }) => to > from);
}

/** A ring: its inner circle runs the other way round, which leaves a hole. */
function shadePhase({ from, to, style }: Phase, end: number): PlotLine {
  const [inner, outer] = [from, to].map((seconds) =>
    Array.from({ length: CIRCLE_STEPS + 1 }, (_, step) =>
      toPosition({ radius: toRadius(seconds, end), turn: step / CIRCLE_STEPS }),
    ),
  );
  return { positions: [...outer, ...inner.toReversed()], style, look: 'area' };
}

function labelPhase({ label, from, to }: Phase, end: number): Landmark[] {
  const [inner, outer] = [toRadius(from, end), toRadius(to, end)];
  if (outer - inner < MIN_LABELLED_WIDTH) return [];
  return [{ at: [0, (inner + outer) / 2], text: label, colour: 'ink', isLarge: true }];
}
