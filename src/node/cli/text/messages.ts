/** Warnings go to standard error, so that results can be piped. */
export const printWarning = (warning: string): void => console.error(`Warning: ${warning}`);

export const printNotice = (notice: string): void => console.error(`Notice: ${notice}`);

/** A label for the `ended` column of a run, which is 'events' at the work limit and 'time' at the time limit. */
export function describeEnd(ended: string): string {
  if (ended === 'events') return 'cut short';
  return ended === 'time' ? 'duration reached' : ended;
}
