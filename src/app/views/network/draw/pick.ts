/** Finds what the pointer or a key selects in the network view. */
import { range } from 'd3';
import { listNeighbours } from '../../../../engine/contract/graph.ts';
import { distanceToSegment, type Point } from '../../drawing/draw/surface.ts';
import { findLeader } from './leader.ts';
import { forEachLink, laneOffset, markSegment, type NetworkFrame, nodeRadius, usesRaster } from './frame.ts';
import { pointOnEdge } from './projection.ts';
import { cycle, type Selection } from '../../drawing/draw/selection.ts';

const TOLERANCE = 6;

/** The agent whose rim is nearest to a point and within `tolerance` of it, or -1. */
export function agentAt(frame: NetworkFrame, point: Point, tolerance: number): number {
  const { x, y } = frame.projection;
  let nearest = -1;
  let shortest = tolerance;
  for (let agent = 0; agent < x.length; agent++) {
    const [dx, dy] = [Math.abs(x[agent] - point.x), Math.abs(y[agent] - point.y)];
    // Tiles are squares.
    const distance =
      (frame.pixels ? Math.max(dx, dy) : Math.sqrt(dx * dx + dy * dy)) - nodeRadius(frame, agent);
    if (distance <= shortest) [nearest, shortest] = [agent, distance];
  }
  return nearest;
}

function messageAt(frame: NetworkFrame, point: Point): Selection | null {
  let nearest: Selection | null = null;
  let shortest = TOLERANCE;
  for (const mark of frame.marks) {
    const [tail, tip] = markSegment(frame, mark);
    const distance = distanceToSegment(point, tail.x, tail.y, tip.x, tip.y);
    if (distance >= shortest) continue;
    nearest = { kind: 'message', serial: frame.data.recording.messages.serial[mark.row] };
    shortest = distance;
  }
  return nearest;
}

function edgeAt(frame: NetworkFrame, point: Point): Selection | null {
  const { projection } = frame;
  const segments = projection.curved ? 8 : 1;
  let nearest: Selection | null = null;
  let shortest = TOLERANCE;
  const consider = (from: number, to: number): void => {
    for (let i = 0; i < segments; i++) {
      const start = pointOnEdge(projection, from, to, i / segments, laneOffset(frame));
      const end = pointOnEdge(projection, from, to, (i + 1) / segments, laneOffset(frame));
      const distance = distanceToSegment(point, start.x, start.y, end.x, end.y);
      if (distance < shortest) [nearest, shortest] = [{ kind: 'edge', from, to }, distance];
    }
  };
  forEachLink(frame, consider);
  // Traffic, and links that were cut or slowed, are drawn even where the topology lists no link.
  for (const { from, to } of [...frame.traffic, ...frame.links.links]) consider(from, to);
  return nearest;
}

/** What is under the pointer. Agents take precedence over messages, and messages over edges. */
export function pick(frame: NetworkFrame, point: Point): Selection | null {
  const agentWithin = (tolerance: number): Selection | null => {
    const agent = agentAt(frame, point, tolerance);
    return agent < 0 ? null : { kind: 'agent', agent };
  };
  if (usesRaster(frame.projection)) return agentWithin(TOLERANCE);
  // A direct hit on an agent beats a message, but a near miss does not.
  return agentWithin(2) ?? messageAt(frame, point) ?? agentWithin(TOLERANCE) ?? edgeAt(frame, point);
}

/** The agent from which the arrow keys move on: the selected one, or the start of the selected link. */
function startingAgent(selection: Selection | null): number | undefined {
  if (selection?.kind === 'edge') return selection.from;
  return selection?.kind === 'agent' ? selection.agent : undefined;
}

/** The selection after a key press, or undefined if the key has no meaning here. */
export function selectByKey(
  frame: NetworkFrame,
  current: Selection | null,
  key: string,
): Selection | null | undefined {
  const { n, graph, recording } = frame.data;
  const agent = startingAgent(current);
  switch (key) {
    case 'ArrowRight':
    case 'ArrowLeft': {
      const leader = agent === undefined ? findLeader(frame) : undefined;
      return { kind: 'agent', agent: leader ?? cycle(range(n), agent, key === 'ArrowRight' ? 1 : -1) ?? 0 };
    }
    case 'Home':
    case 'End':
      return { kind: 'agent', agent: key === 'Home' ? 0 : n - 1 };
    case 'ArrowDown':
    case 'ArrowUp': {
      const from = agent ?? 0;
      const neighbours = listNeighbours(graph, from);
      const to = cycle(
        neighbours,
        current?.kind === 'edge' ? current.to : undefined,
        key === 'ArrowDown' ? 1 : -1,
      );
      return to === undefined ? current : { kind: 'edge', from, to };
    }
    case 'Enter':
      return current?.kind === 'edge' ? { kind: 'agent', agent: current.to } : undefined;
    case 'm':
    case 'M': {
      const serials = frame.marks.map(({ row }) => recording.messages.serial[row]);
      const serial = cycle(
        serials,
        current?.kind === 'message' ? current.serial : undefined,
        key === 'm' ? 1 : -1,
      );
      return serial === undefined ? current : { kind: 'message', serial };
    }
    case 'Escape':
      return current ? null : undefined;
    default:
      return undefined;
  }
}
