/** Who talks to whom: the network's links and its recorded messages, inside the ring. */
import { groups, range } from 'd3';
import { degree, edgeCount, type Graph, listNeighbours } from '../../../../../../engine/contract/graph.ts';
import { capitalize } from '../../../../../common/format.ts';
import { atRest } from '../../../../drawing/draw/glide.ts';
import { drawComet } from '../../../../drawing/draw/shapes.ts';
import { clamp, type PathBuilder, type Point, type Surface } from '../../../../drawing/draw/surface.ts';
import { DROP_PROGRESS } from '../../../../network/draw/messageMarks.ts';
import type { PanelContext } from '../../panel.ts';
import { towards } from '../shared.ts';
import type { Stage } from './stage.ts';
import { between } from './table.ts';

type Link = readonly [from: number, to: number];

/** A web has every link. Pairs are those that a complete network used in its latest round. */
type Pattern = 'silence' | 'web' | 'pairs' | 'star' | 'links';

interface Talk {
  pattern: Pattern;
  links: readonly Link[];
}

/** How far the middle of a link is drawn towards the centre, which keeps those of neighbours in sight. */
const BOWS: Record<Pattern, number> = { silence: 0, web: 0, pairs: 0.6, star: 0.4, links: 0.35 };
/** A web is thinned to about this many links, since more are a tangle and slow every frame. */
const WEB_LINKS = 128;
/** The most messages that are drawn of one report to everyone. */
const MAX_FAN = 16;
/** More links than this are drawn as hairlines. */
const MAX_BOLD_LINKS = 70;
/** In seconds of playback. A faster message would fall between two frames. */
const MIN_FLIGHT = 0.2;
const DIMMED = 0.2;

/** The centre of a star, or -1 in any other graph. */
export function findHub(graph: Graph): number {
  if (graph.complete || graph.n < 2 || edgeCount(graph) !== graph.n - 1) return -1;
  return range(graph.n).findIndex((agent) => degree(graph, agent) === graph.n - 1);
}

function findPattern({ context: { data }, team, seating }: Stage): Pattern {
  if (edgeCount(data.graph) === 0) return 'silence';
  if (data.graph.complete) return team.roundSeconds > 0 ? 'pairs' : 'web';
  return seating.after.hub < 0 ? 'links' : 'star';
}

/** How the team talks, in a few words and in fewer. */
export function wordTalk(stage: Stage): [long: string, short: string] {
  const pattern = findPattern(stage);
  if (pattern === 'silence') return ['Nobody talks', 'Nobody talks'];
  if (pattern === 'star') return ['Reports via the hub', 'Via hub'];
  const protocol = stage.context.data.recording.scenario?.protocol.id ?? 'message';
  return pattern === 'web'
    ? ['Reports to everyone', 'To everyone']
    : [`Reports by ${protocol}`, capitalize(protocol)];
}

/** Visits the messages between two agents that were under way at some time since `since`. */
function forEachReport({ data, time }: PanelContext, since: number, visit: (row: number) => void): void {
  const { from, to, sentAt } = data.recording.messages;
  data.forEachMessage(since, time, (row) => {
    if (from[row] >= 0 && to[row] >= 0 && from[row] !== to[row] && sentAt[row] <= time) visit(row);
  });
}

/**
 * Thins a web to every `stride`-th distance round the ring, which keeps it even. The longest distance stays, so that the
 * middle is never empty.
 */
const isKept = (distance: number, n: number, stride: number): boolean =>
  (Math.floor(n / 2) - Math.min(distance, n - distance)) % stride === 0;

function listWeb(n: number): Link[] {
  const stride = Math.ceil(Math.floor(n / 2) / Math.max(2, Math.floor(WEB_LINKS / n)));
  const distances = range(1, n).filter((distance) => isKept(distance, n, stride));
  return distances.flatMap((distance) => range(n - distance).map((a): Link => [a, a + distance]));
}

function listLinks({ context, team }: Stage, pattern: Pattern): Link[] {
  const { graph, recording } = context.data;
  if (pattern === 'pairs') {
    const { from, to, sentAt } = recording.messages;
    const since = context.time - team.roundSeconds;
    const pairs = new Map<number, Link>();
    forEachReport(context, since, (row) => {
      const [a, b] = [Math.min(from[row], to[row]), Math.max(from[row], to[row])];
      if (sentAt[row] > since) pairs.set(a * graph.n + b, [a, b]);
    });
    return [...pairs.values()];
  }
  if (pattern === 'web') return listWeb(graph.n);
  return range(graph.n).flatMap((a) =>
    listNeighbours(graph, a)
      .filter((b) => a < b)
      .map((b): Link => [a, b]),
  );
}

/** The quadratic curve of a link, up to a share of its length. */
function curveOf({ seats, table }: Stage, pattern: Pattern, [a, b]: Link, share: number): Point[] {
  const span = Math.hypot(seats[a].x - seats[b].x, seats[a].y - seats[b].y) / table.radius;
  const corner = between(between(seats[a], seats[b], 0.5), table.centre, Math.min(BOWS[pattern], span));
  const near = between(seats[a], corner, share);
  return [seats[a], near, between(near, between(corner, seats[b], share), share)];
}

/** One device pixel. A browser draws such lines many times faster than wider ones. */
const hairline = ({ ratio = 1 }: Surface): number => 1 / ratio;

function drawLinks(stage: Stage, { pattern, links }: Talk, opacity: number, grown: number): void {
  const { surface, colours, context, seats, table } = stage;
  const alive = context.data.aliveAt(context.time);
  const isUsable = ([a, b]: Link) => Math.max(a, b) < seats.length && alive[a] && alive[b];
  const trace = (some: readonly Link[]) => (path: PathBuilder) => {
    for (const link of some.filter(isUsable)) {
      const [from, corner, to] = curveOf(stage, pattern, link, grown);
      path.moveTo(from.x, from.y);
      if (BOWS[pattern] === 0) path.lineTo(to.x, to.y);
      else path.quadraticCurveTo(corner.x, corner.y, to.x, to.y);
    }
  };
  const width = links.length > MAX_BOLD_LINKS ? hairline(surface) : 1.2;
  const weight = pattern === 'web' ? clamp((1.8 * table.unit) / Math.sqrt(links.length), 0.1, 0.55) : 0.55;
  const style = {
    stroke: colours.pink,
    width,
    opacity: Math.min(1, weight / width) * opacity * (context.agent < 0 ? 1 : DIMMED),
  };
  // In one path, crossing lines would not darken each other in an exported picture.
  for (const [, some] of groups(links, ([from]) => from)) surface.path(style, trace(some));
  const { agent } = context;
  if (agent < 0) return;
  // A selected agent shows all its links, even in a thinned web.
  const own =
    pattern === 'web'
      ? range(seats.length).map((other): Link => [agent, other])
      : links.filter((link) => link.includes(agent));
  surface.path({ stroke: colours.pink, width: 1.5, opacity: 0.85 * opacity }, trace(own));
}

function drawMessages(stage: Stage, pattern: Pattern): void {
  const { surface, colours, context, table, seats } = stage;
  const { time, playback, agent } = context;
  const { from, to, sentAt, endedAt, lost, wrong } = context.data.recording.messages;
  const minFlight = MIN_FLIGHT * (playback?.rate ?? 0);
  const stride = pattern === 'web' ? Math.ceil(seats.length / MAX_FAN) : 1;
  const flights: { course: Point[]; isWrong: boolean }[] = [];
  forEachReport(context, time - minFlight, (row) => {
    const progress = (time - sentAt[row]) / Math.max(minFlight, endedAt[row] - sentAt[row]);
    const isShown =
      agent < 0
        ? isKept(Math.abs(from[row] - to[row]), seats.length, stride)
        : from[row] === agent || to[row] === agent;
    if (!isShown || !(progress < (lost[row] ? DROP_PROGRESS : 1))) return;
    // A message begins and ends just clear of its agents' centres, where it would be hidden.
    const course = curveOf(stage, pattern, [from[row], to[row]], 0.1 + 0.85 * progress);
    flights.push({ course, isWrong: Boolean(wrong[row]) });
  });
  const size = Math.max(1.6, table.unit * (pattern === 'web' ? 3 : 3.5));
  for (const { course, isWrong } of flights) {
    const [, behind, tip] = course;
    const colour = isWrong ? colours.orange : colours.pink;
    drawComet(surface, colour, towards(tip, behind, 5.5 * size), tip, size, { isWrong });
  }
}

export function drawTalk(stage: Stage): void {
  const { surface, colours, context, table, seats, wordSize } = stage;
  if (seats.length === 1) return;
  const pattern = findPattern(stage);
  const talk = { pattern, links: listLinks(stage, pattern) };
  const { before, progress } = context.glide?.change('Team talk', pattern, talk) ?? atRest(talk);
  if (progress < 1) drawLinks(stage, before, 1 - progress, 1);
  drawLinks(stage, talk, 1, progress);
  drawMessages(stage, pattern);

  const { centre, room, unit } = table;
  const [long, short] = wordTalk(stage);
  if (pattern === 'silence')
    return surface.text(long, centre.x, centre.y, { fill: colours.soft, size: wordSize, anchor: 'middle' });
  const y = room.y + room.height - 9;
  drawComet(surface, colours.pink, { x: room.x, y }, { x: room.x + 18, y }, 3.5);
  surface.text(unit > 0.7 ? long : short, room.x + 23, y, { fill: colours.pink, bold: true });
}
