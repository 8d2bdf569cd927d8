/**
 * The agents of a grid scene, as a disc in each occupied cell. A disc is plain blue, or styled if the scene gives its
 * agents colours and glyphs. `scene.places` has each agent's cell, and `boxes` each cell's rectangle.
 */
import { groups, range } from 'd3';
import type { GridScene } from '../../../../engine/contract/scene.ts';
import { formatCount } from '../../../common/format.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, type Palette } from '../../drawing/draw/palette.ts';
import { circle } from '../../drawing/draw/shapes.ts';
import type { Point, Rect, Surface } from '../../drawing/draw/surface.ts';
import { NAMED_KINDS } from './gridCells.ts';
import { describeCell } from './gridDescriptions.ts';
import { distance } from './live/motion.ts';
import { boxAround, type HitArea, type PanelContext } from './panel.ts';
import type { ScenePainter } from './scenePainter.ts';

/** The radius of a disc, as a share of its cell's width. */
const RADIUS = { besideArrow: 0.17, besideName: 0.22, plain: 0.24, large: 0.38, styled: 0.4, crashed: 0.28 };
/** Where a disc's centre lies on the cell's diagonal, from 0 at the top left to 1 at the bottom right. */
const OFFSET = { centre: 0.5, besideArrow: 0.82, besideName: 0.94, crashed: 0.28 };
/** The longest move that is drawn as a walk, in cells. */
const MAX_WALK = 1.7;
/** A plain disc grows by this factor to hold a count. */
const COUNT_ENLARGEMENT = 1.3;
/** In pixels. A smaller plain disc has no room for its count. */
const MIN_COUNTED_RADIUS = 7;

/** The disc of the agents in a cell. It moves to the corner if the cell shows a name or the arrow of a policy. */
function placeDisc(
  scene: GridScene,
  cell: number,
  agents: readonly number[],
): { radiusShare: number; offset: number } {
  // A grid with titles has large discs.
  if (scene.titles) {
    const isNamed = NAMED_KINDS.includes(scene.cellKinds[scene.cells[cell]]);
    if (isNamed) return { radiusShare: RADIUS.besideName, offset: OFFSET.besideName };
    return { radiusShare: RADIUS.large, offset: OFFSET.centre };
  }
  const offset = scene.policy ? OFFSET.besideArrow : OFFSET.centre;
  const isStyled = scene.agentStyles?.[agents[0]] !== undefined;
  if (isStyled) return { radiusShare: RADIUS.styled, offset };
  const radiusShare = scene.policy ? RADIUS.besideArrow : RADIUS.plain;
  return { radiusShare: agents.length > 1 ? radiusShare * COUNT_ENLARGEMENT : radiusShare, offset };
}

/** Where an agent is drawn. It walks to a neighbouring cell, but does not cross others, as to a new start. */
function locateAgent(
  { motion }: PanelContext,
  scene: GridScene,
  boxes: readonly Rect[],
  agent: number,
  isAlive: boolean,
): Point {
  const cell = scene.places[agent];
  const { x, y, width } = boxes[cell];
  const offset = isAlive ? placeDisc(scene, cell, [agent]).offset : OFFSET.crashed;
  const place = { x: x + width * offset, y: y + width * offset };
  return (
    motion?.place(`${scene.label} ${agent}`, place, (from) => distance(from, place) < MAX_WALK * width) ??
    place
  );
}

/** One disc per place and style, with a count if several agents share it. Several styles stand along a diagonal. */
export function drawAgents(
  surface: Surface,
  context: PanelContext,
  scene: GridScene,
  boxes: readonly Rect[],
  painter: ScenePainter,
): HitArea[] {
  const { data, palette } = context;
  const alive = data.aliveAt(context.time);
  const present = range(scene.places.length)
    .filter((agent) => boxes[scene.places[agent]])
    .map((agent) => ({ agent, ...locateAgent(context, scene, boxes, agent, alive[agent] === 1) }));
  const discs = groups(
    present,
    ({ agent, x, y }) => `${x} ${y} ${alive[agent]}`,
    ({ agent }) => scene.agentStyles?.[agent]?.label,
  ).flatMap(([, kinds]) => kinds.map(([, members], index) => ({ members, index, count: kinds.length })));
  return discs.map(({ members, index, count }): HitArea => {
    const [{ agent: first, ...place }] = members;
    const agents = members.map(({ agent }) => agent);
    const cell = scene.places[first];
    const style = scene.agentStyles?.[first];
    const radiusShare = alive[first] ? placeDisc(scene, cell, agents).radiusShare : RADIUS.crashed;
    const radius = Math.max(2, (boxes[cell].width * radiusShare) / Math.sqrt(count));
    const shift = (index - (count - 1) / 2) * Math.SQRT2 * radius;
    const [x, y] = [place.x + shift, place.y + shift];
    // The edge in the paper's colour sets a disc apart from a route under it.
    surface.path({ stroke: palette.paper, width: 2.5 }, (path) => circle(path, x, y, radius));
    if (style)
      painter.drawDisc({ x, y }, radius, style, agents.length > 1 ? String(agents.length) : style.glyph);
    else surface.path({ fill: palette.series[BLUE] }, (path) => circle(path, x, y, radius));
    if (!style && agents.length > 1 && radius >= MIN_COUNTED_RADIUS)
      surface.text(String(agents.length), x, y, {
        fill: palette.paper,
        size: Math.min(15, 1.2 * radius),
        anchor: 'middle',
      });
    const name = agents.length > 1 ? formatCount(agents.length, 'agent') : data.agentName(agents[0]);
    return {
      rect: boxAround({ x, y, radius }),
      shape: 'disc',
      agent: agents.includes(context.agent) ? context.agent : first,
      agents,
      describe: () => [name, ...describeCell(scene, cell)],
    };
  });
}

/** Plain agents have one entry. Styled ones have an entry for each style that the legend does not list yet. */
export function listAgentLegend(
  palette: Palette,
  scene: GridScene,
  painter: ScenePainter,
  listed: readonly LegendItem[],
  occupiedCells: number,
): LegendItem[] {
  if (scene.agentStyles)
    return painter.legend
      .filter(({ label }) => !listed.some((item) => item.label === label))
      .map(({ label, colour }) => ({ label, colour, mark: 'symbol' }));
  const colour = palette.series[BLUE];
  const legend: LegendItem[] = [{ label: scene.agentLabel ?? 'Agent', mark: 'symbol', colour }];
  const placedAgents = scene.places.filter((cell) => cell >= 0).length;
  // Only without a policy are the discs large enough for their counts to need a key.
  if (!scene.policy && occupiedCells < placedAgents)
    legend.push({
      label: 'Number in the cell',
      mark: 'symbol',
      colour,
      secondColour: palette.paper,
      glyph: '2',
    });
  return legend;
}
