/** The most items that one row of a scene shows. */
export const MAX_ROW_ITEMS = 200;
/** The most servers that a scene draws. */
export const MAX_SERVERS = 64;

/** "850", "1.2k", "31k" or "2.5M", for labels with little room. */
export function abbreviate(value: number): string {
  if (value < 999.5) return value.toFixed(0);
  const [scaled, suffix] = value < 999_500 ? [value / 1e3, 'k'] : [value / 1e6, 'M'];
  return `${scaled.toFixed(scaled < 9.95 ? 1 : 0)}${suffix}`;
}
