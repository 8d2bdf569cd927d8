/** Steps that convert a scenario to the next version, keyed by the version they read. */
export type Migrations = Readonly<Record<number, (json: Record<string, unknown>) => Record<string, unknown>>>;

/** Version 1 is the only one so far. */
const migrations: Migrations = {};

/** Ends the loop if a step fails to raise the version. */
const MAX_STEPS = 100;

/** Applies the steps in turn. Anything else is returned unchanged, for the parser to validate. */
export function migrate(json: unknown, steps: Migrations = migrations): unknown {
  let current = json;
  for (let count = 0; count < MAX_STEPS; count++) {
    if (typeof current !== 'object' || current === null || Array.isArray(current)) return current;
    const { version } = current as { version?: unknown };
    const step = typeof version === 'number' && Object.hasOwn(steps, version) ? steps[version] : undefined;
    if (!step) return current;
    current = step(current as Record<string, unknown>);
  }
  return current;
}
