/** Rounding can fire a timer up to this long before its deadline. */
export const ROUNDING_SECONDS = 1e-9;
