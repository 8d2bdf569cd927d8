/** The parts of each known path, without the folders that all share. */
export function relativePaths(paths: readonly (string | undefined)[]): (string[] | undefined)[] {
  const split = paths.map((path) => path?.split(/[\\/]/));
  const known = split.filter((parts) => parts !== undefined);
  const isShared = (depth: number): boolean =>
    known.length > 0 && known.every((parts) => parts.length > depth + 1 && parts[depth] === known[0][depth]);
  let shared = 0;
  while (isShared(shared)) shared += 1;
  return split.map((parts) => parts?.slice(shared));
}
