/** A mean or rate. It is NaN if there is nothing to divide by: the mean of no samples is missing, not 0. */
export const ratio = (total: number, count: number): number => (count === 0 ? Number.NaN : total / count);

/** A percentage, or NaN if the whole is 0. */
export const percent = (part: number, whole: number): number => ratio(100 * part, whole);
