/** The items named on the command line, or all of them. Exits if an id is unknown. */
export function selectById<T extends { id: string }>(
  kind: string,
  all: readonly T[],
  ids: readonly string[],
): readonly T[] {
  const known = all.map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown === undefined) return all.filter(({ id }) => ids.length === 0 || ids.includes(id));
  console.error(`${kind}: "${unknown}"; expected one of ${known.join(', ')}.`);
  process.exit(2);
}
