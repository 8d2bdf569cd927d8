/** Chooses the panels of the environment view, and draws them under their headings. */
import type { Palette } from '../../drawing/draw/palette.ts';
import type { Size, Surface } from '../../drawing/draw/surface.ts';
import { guardLabels } from '../../drawing/draw/labels.ts';
import { arrangePanels, canFit } from './arrange.ts';
import { drawHeading } from './heading.ts';
import type { DrawnPanel, Panel } from './panel.ts';

/** The main panels, or else as many as fit. A footer does not displace the others. */
export function overviewPanels(panels: readonly Panel[], size: Size): Panel[] {
  const mainPanels = panels.filter(({ main }) => main);
  if (mainPanels.some(({ isFooter }) => !isFooter))
    return canFit(mainPanels, size) ? mainPanels : mainPanels.filter(({ yields }) => !yields);
  return panels.filter((_, i) => i === 0 || canFit(panels.slice(0, i + 1), size));
}

export function drawPanels(
  target: Surface,
  palette: Palette,
  panels: readonly Panel[],
  size: Size,
): DrawnPanel {
  const surface = guardLabels(target, size);
  if (panels.length === 0) {
    const description = 'Nothing to show in the environment yet.';
    surface.text(description, size.width / 2, size.height / 2, {
      fill: palette.soft,
      size: 14,
      anchor: 'middle',
    });
    return { areas: [], legend: [], description };
  }

  const drawn = arrangePanels(panels, size).map(({ headingHeight, ...box }, i) => {
    drawHeading(surface, palette, panels[i], box);
    const height = Math.max(1, box.height - headingHeight);
    return panels[i].draw(surface, { ...box, y: box.y + headingHeight, height });
  });
  return {
    areas: drawn.flatMap(({ areas }) => areas),
    legend: drawn.flatMap(({ legend }) => legend),
    description: panels
      .map(({ title, caption }, i) => [title, caption, drawn[i].description].filter(Boolean).join('. '))
      .join(' '),
    note: drawn.flatMap(({ note }) => note || []).join(' '),
  };
}
