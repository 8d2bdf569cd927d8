/** A miniature (a small animated picture of a run) of learners that tell their neighbours about the best option. */
import { sum } from 'd3';
import type { RunData } from '../../../session/runData.ts';
import { BLUE } from '../../drawing/draw/palette.ts';
import type { PathBuilder, Point } from '../../drawing/draw/surface.ts';
import { forEachLink } from '../../network/draw/frame.ts';
import { strokeEdges } from '../../network/draw/drawEdges.ts';
import {
  createFrame,
  drawAgents,
  drawMessages,
  type Miniature,
  type MiniatureContext,
  type Placement,
  placeOnRing,
  readChannel,
  WAITING,
} from './miniature.ts';

/** A star is this many times as large as a disc, so the ring needs a margin. */
const STAR_SCALE = 1.55;
const STAR_MARGIN = 3;
const STAR_POINTS = 5;
const INNER_RADIUS_SHARE = 0.48;
/** Once more than this share of the learners has the best option, a still picture no longer shows it spreading. */
const MAX_SPREADING_SHARE = 0.6;

/** By learner: 1 if it chose the best option, and otherwise 0. */
const readIsOnBest = (data: RunData, time: number): Float32Array => readChannel(data, 'choice', time);

function star(path: PathBuilder, { x, y }: Point, radius: number): void {
  for (let corner = 0; corner < 2 * STAR_POINTS; corner++) {
    const distance = corner % 2 === 0 ? radius : INNER_RADIUS_SHARE * radius;
    const angle = (corner * Math.PI) / STAR_POINTS;
    path[corner === 0 ? 'moveTo' : 'lineTo'](x + distance * Math.sin(angle), y - distance * Math.cos(angle));
  }
  path.closePath();
}

const placeLearners = ({ data, size }: MiniatureContext): Placement => placeOnRing(data.n, size, STAR_MARGIN);

/** A learner that chose the best option is a star. Only the messages from stars to the others are drawn. */
export const sharing: Miniature = {
  showsMechanism(data, time) {
    const onBest = sum(readIsOnBest(data, time));
    return onBest > 0 && onBest <= Math.max(1, MAX_SPREADING_SHARE * data.n);
  },
  drawBackdrop(surface, context) {
    const frame = createFrame(context, placeLearners(context));
    const links: [number, number][] = [];
    forEachLink(frame, (a, b) => links.push([a, b]));
    strokeEdges(surface, frame, links, { stroke: context.palette.muted, width: 0.8, opacity: 0.55 });
  },
  draw(surface, context) {
    const { data, time, palette } = context;
    const isOnBest = readIsOnBest(data, time);
    const placement = placeLearners(context);
    drawMessages(surface, context, placement, (from, to) => isOnBest[from] > isOnBest[to]);
    // NaN matches no state, so `drawAgents` leaves out the learners that are drawn as stars.
    const states = isOnBest.map((isStar) => (isStar ? NaN : WAITING));
    drawAgents(surface, palette, placement, states);
    surface.path({ fill: palette.series[BLUE] }, (path) => {
      for (const [agent, point] of placement.points.entries())
        if (isOnBest[agent]) star(path, point, STAR_SCALE * placement.radius);
    });
    return `★ ${sum(isOnBest)} of ${data.n} chose best`;
  },
};
