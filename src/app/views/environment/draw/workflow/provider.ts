/**
 * The strip under a workflow that shows the load on its LLM provider. From left to right: the calls that wait, the
 * calls that run, and a bar for the token bucket of each rate limit. `slots` is the limit on concurrent calls, or 0 for
 * none. `speed` is set only for a shared server, which slows down as it runs more calls.
 */
import { copyStyles, type ProviderLoad } from '../../../../../engine/contract/workflowPicture.ts';
import { formatCompact, formatCount } from '../../../../common/format.ts';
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
const COLUMN_GAP = 8;
const MAX_BAR_WIDTH = 200;

const describeWaiting = ({ waiting, waitsAs }: ProviderLoad): string =>
  waitsAs === 'queued' ? `${waiting} in the queue` : `${waiting} backing off (429)`;

/** Undefined if the calls have neither a limit nor a shared server. */
function describeCalls({ slots, running, speed }: ProviderLoad): string | undefined {
  const busy = slots > 0 ? `${running} of ${slots} slots busy` : undefined;
  if (speed === undefined) return busy;
  const calls = busy ?? `${formatCount(running, 'call')} on the server`;
  return running > 1 ? `${calls}, at ${Math.round(100 * speed)}% speed` : calls;
}

/** The rate limits' labels and how full they are. A bucket's level is called `tokens` even if it counts requests. */
function listBuckets({ bucket, requestBucket }: ProviderLoad): { label: string; share: number }[] {
  const limits = [
    { unit: 'tokens', level: bucket, round: Math.round },
    { unit: 'requests', level: requestBucket, round: Math.floor },
  ];
  return limits.flatMap(({ unit, level, round }) => {
    if (!level) return [];
    const label = `${formatCompact(round(level.tokens))} ${unit} left (of ${formatCompact(level.size)})`;
    return { label, share: level.tokens / level.size };
  });
}

const hasLimit = (load: ProviderLoad): boolean => load.slots > 0 || listBuckets(load).length > 0;

export const describeProvider = (load: ProviderLoad): string[] =>
  [
    load.speed === undefined ? 'Provider' : 'Shared server',
    hasLimit(load) ? describeWaiting(load) : undefined,
    describeCalls(load),
    ...listBuckets(load).map(({ label }) => label),
  ].filter((text) => text !== undefined);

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
  const { slots, running, waiting, waitsAs } = load;
  const calls = describeCalls(load);
  const buckets = listBuckets(load);
  const style = { fill: palette.ink, size: 13 };
  const labelY = rect.y + LABEL_HEIGHT / 2 + 2;
  const row = { y: rect.y + LABEL_HEIGHT, height: TILE_SIZE };
  const columns = Number(hasLimit(load)) + Number(calls !== undefined) + buckets.length;
  const width = (rect.width - ARROW_WIDTH) / columns;

  let { x } = rect;
  if (hasLimit(load)) {
    // The head of the queue is at the right, next to the provider, so its tiles are mirrored.
    const head = x + width;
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
    x = head + ARROW_WIDTH;
  }
  if (calls) {
    writeWithin(surface, width - COLUMN_GAP, calls, x, labelY, style);
    const count = slots || running;
    const tiles = tilesIn({ ...row, x, width: width - COLUMN_GAP }, count);
    for (const [i, tile] of tiles.entries()) {
      // There may be fewer tiles than slots, so this compares shares: i ÷ tiles < running ÷ count.
      const isBusy = i * count < running * tiles.length;
      painter.drawTile(tile, isBusy ? copyStyles.running : undefined);
    }
    x += width;
  }
  for (const { label, share } of buckets) {
    const bar = { ...row, x, width: Math.min(width - COLUMN_GAP, MAX_BAR_WIDTH) };
    writeWithin(surface, width - 4, label, x, labelY, style);
    surface.path({ fill: palette.series[GREEN] }, (path) =>
      roundedRect(path, { ...bar, width: bar.width * share }, 3),
    );
    surface.path({ stroke: palette.muted }, (path) => roundedRect(path, bar, 3));
    x += width;
  }
}
