/** The layer over every scene that shows which agents are down or selected, and their messages. */
import { leastIndex } from 'd3';
import { LYING } from '../../../../../engine/contract/host.ts';
import type { GraphNode, PlotPoint, Scene } from '../../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../../drawing/draw/legend.ts';
import { ORANGE, type Palette } from '../../../drawing/draw/palette.ts';
import { circle, cross, roundedRect, symbol } from '../../../drawing/draw/shapes.ts';
import { clamp, contains, padRect, type Point, type Surface } from '../../../drawing/draw/surface.ts';
import { discSeat, drawSpotlight, type Seat } from '../../../drawing/draw/spotlight.ts';
import { spotlightOf } from '../../../drawing/store/spotlight.ts';
import type { HitArea, Panel, PanelContext } from '../panel.ts';
import type { Circle } from '../queueLayout.ts';
import { distance } from './motion.ts';
import { drawMessages } from './traffic.ts';

const MIN_CRASH_RADIUS = 3.5;
const MAX_BADGE_RADIUS = 11;
/** Within this distance the nearest disc is picked, however small or covered it is. */
const PICK_RADIUS = 10;

/** A disc itself, or the place of a badge: at the end of a row, and in the middle of any other box. */
function findDisc({ rect: { x, y, width, height }, shape }: HitArea): Circle {
  const radius = Math.min(width / 2, height / 2, shape === 'disc' ? Infinity : MAX_BADGE_RADIUS);
  return { x: width > 3 * height ? x + width - radius - 1 : x + width / 2, y: y + height / 2, radius };
}

/** The index of the area at a point, or -1. */
export function findArea(areas: readonly HitArea[], point: Point): number {
  const gaps = areas.map((area) => (area.shape === 'disc' ? distance(findDisc(area), point) : Infinity));
  const nearest = leastIndex(gaps) ?? -1;
  return gaps[nearest] <= PICK_RADIUS ? nearest : areas.findLastIndex(({ rect }) => contains(rect, point));
}

/** The crossed circle of the network view. It replaces a disc, and is a badge on a box. */
function drawCrash(
  surface: Surface,
  { paper }: Palette,
  area: HitArea,
  stroke: string,
  weight: number,
): void {
  const disc = findDisc(area);
  const radius = Math.max(MIN_CRASH_RADIUS, disc.radius);
  surface.path({ fill: paper, stroke, width: radius > 6 ? weight : 1 }, (path) => {
    circle(path, disc.x, disc.y, radius);
    cross(path, disc.x, disc.y, 0.42 * radius);
  });
}

function drawSelection(surface: Surface, { ink }: Palette, area: HitArea): void {
  const { x, y, radius } = findDisc(area);
  // The outline stands apart, since the box itself may be ink.
  if (area.shape === 'box')
    surface.path({ stroke: ink, width: 2 }, (path) => roundedRect(path, padRect(area.rect, 3), 4));
  else
    surface.path({ stroke: ink, width: 2 }, (path) =>
      circle(path, x, y, Math.max(MIN_CRASH_RADIUS, radius) + 2),
    );
}

function findSeat(area: HitArea): Seat | [] {
  const { agent, shape, rect } = area;
  if (agent === undefined || !shape) return [];
  const seat = discSeat(area.agents ?? [agent], findDisc(area));
  return shape === 'disc'
    ? seat
    : { ...seat, trace: (path, gap) => roundedRect(path, padRect(rect, gap), 3) };
}

/** Arrows would run through the agents of a row or a table. */
function drawSenders(surface: Surface, { data, palette }: PanelContext, areas: readonly HitArea[]): void {
  const spotlight = spotlightOf(data).getState();
  if (!spotlight) return;
  const hasArrows = areas.every(({ shape }) => shape !== 'box');
  drawSpotlight(surface, palette, spotlight, areas.flatMap(findSeat), { hasArrows });
}

/** The triangle of the network view, on the disc of each running Byzantine agent. Returns its entry in the legend. */
function drawByzantine(surface: Surface, context: PanelContext, areas: readonly HitArea[]): LegendItem[] {
  const { data, palette, time } = context;
  const [alive, byzantine] = [data.aliveAt(time), data.byzantineAt(time)];
  const colour = palette.series[ORANGE];
  const marked = areas.filter(
    ({ agent = -1, shape }) => shape === 'disc' && alive[agent] && byzantine[agent],
  );
  for (const { x, y, radius } of marked.map(findDisc))
    surface.path({ fill: colour, stroke: palette.paper, width: 1.2 }, (path) =>
      symbol(path, 'triangle', x + 0.7 * radius, y - 0.55 * radius, clamp(0.45 * radius, 3.5, 9)),
    );
  const label = marked.every(({ agent = -1 }) => byzantine[agent] === LYING) ? 'Liar' : 'Byzantine';
  return marked.length > 0 ? [{ label, mark: 'symbol', symbol: 'triangle', colour }] : [];
}

function marksOf(scene: Scene): readonly (PlotPoint | GraphNode)[] {
  if (scene.kind === 'plot') return scene.points;
  return scene.kind === 'graph' ? scene.nodes : [];
}

/** The agents that a scene crosses out itself, as when it shows them both before and after their crash. */
const listCrossedOut = (scene: Scene): Set<number | undefined> =>
  new Set(marksOf(scene).flatMap(({ icon, agent }) => (icon === 'cross' ? [agent] : [])));

/** The areas of the agents that a scene does not already show as wrong by their colour. */
function withoutWrong(scene: Scene, areas: readonly HitArea[]): HitArea[] {
  const wrong = new Set(
    marksOf(scene).flatMap(({ style, agent }) => (style?.colour === 'wrong' ? [agent] : [])),
  );
  return areas.filter(({ agent }) => !wrong.has(agent));
}

/** Whether its own marks show which agents are down or Byzantine. */
const showsFaults = (scene: Scene): boolean => scene.kind === 'flow' && scene.layout === 'team';

export const addLiveLayer = (context: PanelContext, panel: Panel, scene: Scene): Panel => ({
  ...panel,
  draw(surface, rect) {
    const { data, palette, time } = context;
    const drawn = panel.draw(surface, rect);
    const alive = data.aliveAt(time);
    const crossedOut = listCrossedOut(scene);
    // In a flow, a crash is a cause of lost work.
    const [crashColour, crashWeight] =
      scene.kind === 'flow' ? [palette.series[ORANGE], 2.5] : [palette.soft, 1.5];
    const seats = new Map<number, Circle>();
    const crashed = new Set<number>();
    const areas = drawn.areas.map((area): HitArea => {
      const { agent, shape } = area;
      if (agent === undefined || !shape) return area;
      if (scene.showsMessages)
        for (const one of area.agents ?? [agent]) if (!seats.has(one)) seats.set(one, findDisc(area));
      const isDown = alive[agent] === 0 && !crossedOut.has(agent) && !showsFaults(scene);
      // A schedule's lane shows the agent's past, which a crash does not change.
      if (isDown && shape === 'box' && scene.kind !== 'schedule')
        surface.path({ fill: palette.paper, opacity: 0.55 }, (path) => roundedRect(path, area.rect, 0));
      if (isDown) drawCrash(surface, palette, area, crashColour, crashWeight);
      if (agent === context.agent) drawSelection(surface, palette, area);
      if (!isDown) return area;
      for (const one of area.agents ?? [agent]) crashed.add(one);
      return { ...area, describe: () => [...area.describe(), 'Crashed'] };
    });
    drawSenders(surface, context, areas);
    const legend: LegendItem[] = [...drawn.legend];
    if (!showsFaults(scene)) legend.push(...drawByzantine(surface, context, withoutWrong(scene, areas)));
    // A grid's agents move, and a flow has words of its own.
    const canName = scene.kind !== 'grid' && scene.kind !== 'flow';
    if (seats.size > 1) legend.push(...drawMessages(surface, rect, context, seats, canName, drawn.labels));
    if (crashed.size === 0) return { ...drawn, areas, legend };
    return {
      ...drawn,
      areas,
      legend: [
        ...legend.filter(({ mark }) => mark !== 'crashed'),
        { label: 'Crashed', mark: 'crashed', colour: crashColour },
      ],
      description: `${drawn.description} Crashed agents: ${crashed.size}.`,
    };
  },
});
