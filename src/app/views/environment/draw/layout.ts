/** Chooses the panels of the environment view, and draws them under their headings. */
import type { Scene } from '../../../../engine/contract/scene.ts';
import { type LegendItem, sortLegend } from '../../drawing/draw/legend.ts';
import type { Palette } from '../../drawing/draw/palette.ts';
import type { Size, Surface } from '../../drawing/draw/surface.ts';
import { guardLabels } from '../../drawing/draw/labels.ts';
import { arrangePanels, canFit } from './arrange.ts';
import { drawHeading } from './heading.ts';
import type { DrawnPanel, Panel } from './panel.ts';

/** Drops panels that declare `yields` until the rest fit. Earlier ones go first, so a learner's panels outlast the environment's. */
function dropUntilFitting(panels: Panel[], size: Size): Panel[] {
  const first = panels.findIndex(({ yields }) => yields);
  if (first < 0 || panels.length === 1 || canFit(panels, size)) return panels;
  const { lowForm, ...panel } = panels[first];
  const reduced = lowForm ? panels.with(first, { ...panel, ...lowForm }) : panels.toSpliced(first, 1);
  return dropUntilFitting(reduced, size);
}

/** The main panels, or else as many as fit. A footer does not displace the others. */
export function overviewPanels(panels: readonly Panel[], size: Size): Panel[] {
  const mainPanels = panels.filter(({ main }) => main);
  if (mainPanels.some(({ isFooter }) => !isFooter)) return dropUntilFitting(mainPanels, size);
  const fillers = panels.filter(({ main, minor }) => main || !minor);
  return fillers.filter((_, i) => i === 0 || canFit(fillers.slice(0, i + 1), size));
}

/** In the order of the panels. An arrow needs no entry if a box already explains its colour. */
function joinLegends(drawn: readonly DrawnPanel[]): LegendItem[] {
  const items = drawn.flatMap(({ legend }) => sortLegend(legend));
  const boxes = new Set(items.filter(({ mark }) => mark === 'box').map(({ label }) => label));
  return items.filter(({ mark, label }) => mark !== 'arrow' || !boxes.has(label));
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
    legend: joinLegends(drawn),
    description: panels
      .map(({ title, caption }, i) => [title, caption, drawn[i].description].filter(Boolean).join('. '))
      .join(' '),
    note: drawn.flatMap(({ note }) => note || []).join(' '),
  };
}

/** The pane of a compared run is too small for panels that only fill spare room, or that yield to others. */
export function dropFillers(shown: Panel[], runs: number): Panel[] {
  if (runs < 2) return shown;
  const kept = shown.filter(({ main, isFooter, yields }, i) => (i === 0 || main || isFooter) && !yields);
  return kept.some(({ isFooter }) => !isFooter) ? kept : shown.slice(0, 1);
}

/** The panel of the scene that is being edited, or else the one with the chosen title, or else the overview. */
export function choosePanels(
  panels: Panel[],
  room: Size,
  chosenTitle: string,
  editedScene?: Pick<Scene, 'kind' | 'label'>,
): Panel[] {
  const chosen = panels.find(({ title }) => title === chosenTitle);
  const shown = chosen ? [chosen] : overviewPanels(panels, room);
  const edited = panels.find(({ title }) => title === editedScene?.label);
  if (!edited) return shown;
  // A map or a workflow is edited alone, so that its cells are large and stay in place. A matrix keeps its neighbours.
  return editedScene?.kind === 'matrix' && shown.includes(edited) ? shown : [edited];
}
