/**
 * One agent's reading of a `pixels` glyph: a weight for each pixel, row by row, and then three more numbers. A weight
 * is 1 for ink, −1 for paper and 0 if unknown.
 */
export const PIXEL_SIDE = 7;
export const PIXEL_COUNT = PIXEL_SIDE * PIXEL_SIDE;

/** The offset of one of `GUESS`. */
export const PIXEL_STATUS = PIXEL_COUNT;
/** The offset of the match with the true picture, from 0 to 1. */
export const PIXEL_MATCH = PIXEL_COUNT + 1;
/** The offset of a flag that is 1 for a straggler. */
export const PIXEL_IS_SLOW = PIXEL_COUNT + 2;
export const PIXEL_GLYPH_WIDTH = PIXEL_COUNT + 3;

/** An agent is `wrong` if it has been deceived. With `lie`, the weights are those that a liar sends. */
export const GUESS = { unclear: 0, right: 1, wrong: 2, lie: 3 } as const;
