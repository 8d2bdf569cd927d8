/** A metric's full id: its layer's path or "world", then its id, as in "environment.stepsRight". */
export type FullName = `${string}.${string}`;
