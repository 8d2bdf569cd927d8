/** Draws a table scene as text: a header, and under it as many rows as fit. The first column names the rows. */
import type { TableScene } from '../../../../engine/contract/scene.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import { FONT_SIZE, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import type { DrawnPanel, Panel, PanelContext } from './panel.ts';

const MIN_ROW_HEIGHT = 17;
const MAX_ROW_HEIGHT = 44;
const MAX_COLUMN_WIDTH = 170;
const COLUMN_GAP = 6;
/** Cells that are larger than this get a larger font. */
const ROOMY_CELL = { width: 110, height: 28 };

function drawTable(surface: Surface, rect: Rect, { palette }: PanelContext, scene: TableScene): DrawnPanel {
  const body = scene.rows.map((row) =>
    row.map((cell) => (typeof cell === 'number' ? formatNumber(cell) : cell)),
  );
  const rows = [scene.columns, ...body].slice(0, Math.max(2, Math.floor(rect.height / MIN_ROW_HEIGHT)));
  const height = Math.min(MAX_ROW_HEIGHT, rect.height / rows.length);
  const width = Math.min(MAX_COLUMN_WIDTH, rect.width / scene.columns.length);
  const fontSize = width > ROOMY_CELL.width && height > ROOMY_CELL.height ? 15 : FONT_SIZE;
  const [, ...bodyAreas] = rows.map((cells, row) => {
    const isHeader = row === 0;
    const box = { x: rect.x, y: rect.y + row * height, width: width * cells.length, height };
    const ruleY = Math.floor(box.y + height) - 0.5;
    surface.path({ stroke: isHeader ? palette.muted : palette.grid }, (path) =>
      segment(path, box.x, ruleY, box.x + box.width, ruleY),
    );
    cells.forEach((cell, column) => {
      // A row's name starts at the left edge, and each value ends at the right edge of its column.
      const isRowName = column === 0;
      const x = isRowName ? rect.x : rect.x + (column + 1) * width;
      writeWithin(surface, width - COLUMN_GAP, cell, x, box.y + height / 2, {
        fill: isHeader || isRowName ? palette.soft : palette.ink,
        size: fontSize,
        anchor: isRowName ? 'start' : 'end',
      });
    });
    return { rect: box, describe: () => cells.map((cell, column) => `${scene.columns[column]} ${cell}`) };
  });
  return {
    areas: bodyAreas,
    legend: [],
    description: rows.map((cells) => `${cells.join(', ')}.`).join(' '),
    note:
      bodyAreas.length < body.length
        ? `Showing ${bodyAreas.length} of ${formatCount(body.length, 'row')}.`
        : '',
  };
}

export const tablePanel = (context: PanelContext, scene: TableScene): Panel => ({
  title: scene.label,
  minHeight: MIN_ROW_HEIGHT * Math.min(12, scene.rows.length + 1),
  maxHeight: MAX_ROW_HEIGHT * (scene.rows.length + 1),
  draw: (surface, rect) => drawTable(surface, rect, context, scene),
  table: () => ({ headers: [...scene.columns], rows: scene.rows.map((row) => [...row]) }),
});
