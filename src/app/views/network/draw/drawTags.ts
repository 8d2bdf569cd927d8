import { ORANGE } from '../../drawing/draw/palette.ts';
import { roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { type NetworkFrame, nodeRadius } from './frame.ts';
import { isLiar } from './tiles/drawTiles.ts';

const FONT = { bold: true };
const HEIGHT = 18;
const PADDING = 5;
/** How far a tag reaches into its node, so that it is clear whose it is. */
const OVERLAP = 3;

/** Labels the agents that the user has changed, such as "dishonest" or "skill 0.2". */
export function drawTags(surface: Surface, frame: NetworkFrame): void {
  const { projection, palette } = frame;
  for (const { agent, text, harmful } of frame.data.tags) {
    const isLabelled = harmful && isLiar(frame, agent);
    if (!projection.onScreen[agent] || isLabelled) continue;
    const width = textWidth(text, FONT) + 2 * PADDING;
    const x = clamp(projection.x[agent] - width / 2, 0, projection.width - width);
    const y = Math.max(0, projection.y[agent] - nodeRadius(frame, agent) - HEIGHT + OVERLAP);
    const stroke = harmful ? palette.series[ORANGE] : palette.ink;
    surface.path({ fill: palette.paper, stroke, width: harmful ? 2 : 1 }, (path) =>
      roundedRect(path, { x, y, width, height: HEIGHT }, HEIGHT / 2),
    );
    surface.text(text, x + PADDING, y + HEIGHT / 2, { ...FONT, fill: palette.ink });
  }
}
