/** The strip under a workflow: the calls that wait, and the limits that they wait for. */
import { copyStyles, type ProviderLoad } from '../../../../../engine/contract/workflowPicture.ts';
import { formatCompact } from '../../../../common/format.ts';
import { writeWithin } from '../../../drawing/draw/labels.ts';
import { GREEN, type Palette } from '../../../drawing/draw/palette.ts';
import { arrow, roundedRect } from '../../../drawing/draw/shapes.ts';
import type { Rect, Surface } from '../../../drawing/draw/surface.ts';
import type { ScenePainter } from '../scenePainter.ts';

export const PROVIDER_HEIGHT = 44;
const LABEL_HEIGHT = 22;
const TILE_SIZE = 18;
const ARROW_WIDTH = 26;
const MAX_TILES = 200;

const describeWaiting = ({ waiting, waitsAs }: ProviderLoad): string =>
  waitsAs === 'queued' ? `${waiting} in the queue` : `${waiting} backing off (429)`;

function describeLimits({ slots, running, bucket }: ProviderLoad): { slots?: string; bucket?: string } {
  return {
    slots: slots > 0 ? `${running} of ${slots} slots busy` : undefined,
    bucket:
      bucket && `${formatCompact(Math.round(bucket.tokens))} tokens left (of ${formatCompact(bucket.size)})`,
  };
}

export const describeProvider = (load: ProviderLoad): string[] => [
  'Provider',
  describeWaiting(load),
  ...Object.values(describeLimits(load)).filter((text) => text !== undefined),
];

/** Tiles in a row, which narrow so that `count` of them fit. */
function tilesIn(rect: Rect, count: number): Rect[] {
  const shown = Math.min(count, MAX_TILES);
  const pitch = Math.min(TILE_SIZE + 3, rect.width / shown);
  return Array.from({ length: shown }, (_, i) => ({ ...rect, x: rect.x + i * pitch, width: 0.85 * pitch }));
}

export function drawProvider(
  surface: Surface,
  palette: Palette,
  painter: ScenePainter,
  load: ProviderLoad,
  rect: Rect,
): void {
  const { slots, running, waiting, waitsAs, bucket } = load;
  const labels = describeLimits(load);
  const style = { fill: palette.ink, size: 13 };
  const labelY = rect.y + LABEL_HEIGHT / 2 + 2;
  const row = { y: rect.y + LABEL_HEIGHT, height: TILE_SIZE };
  const limitCount = Number(slots > 0) + Number(bucket !== undefined);
  const width = (rect.width - ARROW_WIDTH) / (1 + limitCount);

  // The head of the queue is at the right, next to the provider.
  const head = rect.x + width;
  writeWithin(surface, width, describeWaiting(load), head, labelY, {
    ...style,
    anchor: 'end',
    bold: waiting > 0,
  });
  for (const tile of tilesIn({ ...row, x: 0, width }, waiting))
    painter.drawTile({ ...tile, x: head - tile.x - tile.width }, copyStyles[waitsAs]);
  const middle = row.y + row.height / 2;
  surface.path({ fill: palette.soft, stroke: palette.soft, width: 1.4 }, (path) =>
    arrow(path, head + 5, middle, head + ARROW_WIDTH - 5, middle, 7),
  );

  let x = head + ARROW_WIDTH;
  if (labels.slots) {
    writeWithin(surface, width - 8, labels.slots, x, labelY, style);
    const tiles = tilesIn({ ...row, x, width: width - 8 }, slots);
    for (const [i, tile] of tiles.entries())
      painter.drawTile(tile, i * slots < running * tiles.length ? copyStyles.running : undefined);
    x += width;
  }
  if (bucket && labels.bucket) {
    const bar = { ...row, x, width: Math.min(width - 1, 200) };
    writeWithin(surface, width, labels.bucket, x, labelY, style);
    surface.path({ fill: palette.series[GREEN] }, (path) =>
      roundedRect(path, { ...bar, width: (bar.width * bucket.tokens) / bucket.size }, 3),
    );
    surface.path({ stroke: palette.muted }, (path) => roundedRect(path, bar, 3));
  }
}
