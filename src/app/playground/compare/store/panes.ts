/** Chooses which of the compared runs get a picture. Run 0 is the current one, and always has one. */
import { range } from 'd3';
import type { PlaygroundDocument } from '../../../../content/documents/document.ts';
import type { Size } from '../../../views/drawing/draw/surface.ts';
import { MAX_TABBED_WIDTH } from '../draw/arrangement.ts';

export const MAX_PANES = 4;
/** A detailed picture and its header need about this many square pixels. */
const MIN_PANE_AREA = 480 * 260;

export const listAllPanes = (runCount: number): number[] => range(Math.min(runCount, MAX_PANES));

interface Circumstances {
  room: Size;
  /** A team or a table has words in it, whereas three networks can be small. */
  isDetailed: boolean;
  /** The runs that the headline names, in its order. */
  named: readonly number[];
}

/**
 * An example's own designs fit its page. Kept runs take their place if there is no room for both, and a crowded
 * question shows one rival.
 */
export function choosePanes(
  { pinned, view }: Pick<PlaygroundDocument, 'pinned' | 'view'>,
  { room, isDetailed, named }: Circumstances,
): number[] {
  const count = pinned.length + 1;
  const all = listAllPanes(count);
  const canUseTabs = room.width > 0 && room.width < MAX_TABBED_WIDTH;
  const hasRoom = count <= 2 || canUseTabs || room.width * room.height >= all.length * MIN_PANE_AREA;
  if (hasRoom && count <= MAX_PANES) return all;
  const kept = range(1, count).filter((run) => !pinned[run - 1].linked);
  if (kept.length > 0 && kept.length < pinned.length) return [0, ...kept.slice(1 - MAX_PANES)];
  const isCrowded = !hasRoom && (isDetailed || count >= MAX_PANES);
  if (!isCrowded || view.question === undefined) return all;
  return [0, named.find((run) => run > 0 && run < count) ?? 1];
}
