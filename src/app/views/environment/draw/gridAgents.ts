/** The agents of a grid scene, as a disc in each occupied cell. */
import { groups, range } from 'd3';
import type { GridScene } from '../../../../engine/contract/scene.ts';
import { formatCount } from '../../../common/format.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, type Palette } from '../../drawing/draw/palette.ts';
import { circle } from '../../drawing/draw/shapes.ts';
import type { Rect, Surface } from '../../drawing/draw/surface.ts';
import { NAMED_KINDS } from './gridCells.ts';
import { describeCell } from './gridDescriptions.ts';
import type { HitArea, PanelContext } from './panel.ts';
import type { ScenePainter } from './scenePainter.ts';

/** A disc's radius and the place of its centre, as shares of the cell. It leaves a name or an arrow visible. */
function placeDisc(
  scene: GridScene,
  cell: number,
  isStyled: boolean,
  agents: number,
): { share: number; offset: number } {
  if (scene.titles)
    return NAMED_KINDS.includes(scene.cellKinds[scene.cells[cell]])
      ? { share: 0.22, offset: 0.94 }
      : { share: 0.38, offset: 0.5 };
  const plainShare = scene.policy ? 0.17 : 0.24;
  const enlargement = agents > 1 ? 1.3 : 1;
  const share = isStyled ? 0.4 : plainShare * enlargement;
  return { share, offset: scene.policy ? 0.82 : 0.5 };
}

/** One dot per occupied cell, with a count if several agents share it. */
export function drawAgents(
  surface: Surface,
  context: PanelContext,
  scene: GridScene,
  boxes: readonly Rect[],
  painter: ScenePainter,
): HitArea[] {
  const { data, palette } = context;
  const alive = data.aliveAt(context.time);
  const present = range(scene.places.length).filter((agent) => alive[agent] && boxes[scene.places[agent]]);
  return groups(present, (agent) => scene.places[agent]).map(([cell, agents]) => {
    const size = boxes[cell].width;
    const style = scene.agentStyles?.[agents[0]];
    const { share, offset } = placeDisc(scene, cell, style !== undefined, agents.length);
    const radius = Math.max(2, size * share);
    const [x, y] = [boxes[cell].x + size * offset, boxes[cell].y + size * offset];
    const isSelected = agents.includes(context.agent);
    const outline = { stroke: isSelected ? palette.ink : palette.paper, width: isSelected ? 2.5 : 1.5 };
    if (style)
      painter.drawDisc({ x, y }, radius, style, agents.length > 1 ? String(agents.length) : style.glyph);
    surface.path({ ...outline, fill: style ? undefined : palette.series[BLUE] }, (path) =>
      circle(path, x, y, radius),
    );
    if (!style && agents.length > 1 && radius >= 7)
      surface.text(String(agents.length), x, y, {
        fill: palette.paper,
        size: Math.min(15, 1.2 * radius),
        anchor: 'middle',
      });
    const name = agents.length > 1 ? formatCount(agents.length, 'agent') : data.agentName(agents[0]);
    return { rect: boxes[cell], agent: agents[0], describe: () => [name, ...describeCell(scene, cell)] };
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
  // Only without a policy are the dots large enough for their counts to need a key.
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
