/** Divides a picture between the network and the loupe, which `loupe.ts` describes. */
import { clamp, type Rect, type Size } from '../../../drawing/draw/surface.ts';

export const CAPTION_HEIGHT = 20;
/** A smaller picture has no room for the loupe's caption. */
const MIN_CAPTIONED = { width: 120, height: 190 };
const MAX_SIDE = 150;
/** The least share of the picture's height that the loupe takes. */
const MIN_HEIGHT_SHARE = 0.28;
/** Between the network and the loupe. */
const GAP = { least: 5, most: 16 };

export const hasLoupeCaption = ({ width, height }: Size): boolean =>
  width >= MIN_CAPTIONED.width && height >= MIN_CAPTIONED.height;

/** The network gets at most a square at the top, and the loupe the room under it. */
export function placeLoupe(size: Size): { network: Size; loupe: Rect } {
  const { width, height } = size;
  const usable = height - 1 - (hasLoupeCaption(size) ? CAPTION_HEIGHT : 0);
  const largest = Math.min(MAX_SIDE, 0.8 * width);
  const side = clamp(usable - width - GAP.most, Math.min(largest, MIN_HEIGHT_SHARE * height), largest);
  const network = { width, height: Math.min(width, usable - side - GAP.least) };
  const y = Math.min(network.height + GAP.most, usable - side);
  return { network, loupe: { x: (width - side) / 2, y, width: side, height: side } };
}
