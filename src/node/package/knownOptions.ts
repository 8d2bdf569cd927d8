/**
 * Throws a RangeError for an option that a function does not have, because ignoring a misspelled one would give a
 * wrong result. `known` is a record, so that the compiler notices when the options' type gains a field.
 */
export function rejectUnknownOptions<Options extends object>(
  options: Options,
  known: Record<keyof Options, true>,
): void {
  const unknown = Object.keys(options).find((name) => !Object.hasOwn(known, name));
  if (unknown !== undefined)
    throw new RangeError(`${unknown}: unknown option; expected one of ${Object.keys(known).join(', ')}`);
}
