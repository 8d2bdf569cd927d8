/** On the command line, "6" and "10%" may be numbers or texts. The parameter that receives one decides. */
import { holdsShare, roundNoise } from '../../document/quantity.ts';
import { catalog } from '../../engine/catalog.ts';
import type { Param, Value } from '../../engine/contract/params.ts';
import { several, single } from '../../engine/contract/scenario.ts';
import { show } from '../../engine/contract/values.ts';
import { patched, valueAt } from '../../analysis/studies/patched.ts';
import type { ByPath } from '../../analysis/studies/study.ts';

function findParam(scenario: unknown, path: string): Param | undefined {
  const keys = path.split('.');
  const [family] = keys;
  if (!Object.hasOwn(catalog, family)) return undefined;
  const moduleId = String(valueAt(scenario, [...keys.slice(0, -1), 'id'].join('.')));
  const module = catalog[family as keyof typeof catalog].get(moduleId);
  return module?.params[keys[keys.length - 1]];
}

const findFirstParam = (scenarios: readonly unknown[], path: string): Param | undefined =>
  scenarios.map((one) => findParam(one, path)).find(Boolean);

function takesText(scenario: unknown, path: string): boolean {
  const kind = findParam(scenario, path)?.kind;
  return path === 'title' || kind === 'text' || kind === 'choice';
}

const PERCENTAGE = /^(-?(?:\d+(?:\.\d+)?|\.\d+)) ?%$/;

/** Reads "10%" for a parameter that the page shows in percent. Any other value is left for validation to judge. */
function readPercentage(param: Param | undefined, path: string, value: Value): Value {
  const digits = typeof value === 'string' ? PERCENTAGE.exec(value)?.[1] : undefined;
  if (digits === undefined || param?.kind !== 'number') return value;
  if (param.unit === '%') return Number(digits);
  const fraction = roundNoise(Number(digits) / 100);
  if (param.percent) return fraction;
  if (param.shareLabel === undefined) return value;
  if (fraction < 1) return fraction;
  throw new RangeError(`${path}: ${show(value)}; expected a share below 100%, or a number of agents`);
}

/** Throws a RangeError for "topology=ring", which gives a module's id where the whole module belongs. */
function rejectBareId(path: string, value: unknown): void {
  const [family, index, ...rest] = path.split('.');
  // A module's path is "topology" in a family with a single module, and "faults.0" in one with several.
  const isModule =
    index === undefined
      ? single.some((name) => name === family)
      : several.some((name) => name === family) && rest.length === 0;
  if (isModule && typeof value === 'string')
    throw new RangeError(
      `${path}: ${show(value)}; expected an object with an id (to choose a module, use ${path}.id=${value})`,
    );
}

/** Throws a RangeError for "faults.crash.many". A list has no entry "crash", so the value would be lost unnoticed. */
function rejectNamedEntry(path: string): void {
  const [family, index, ...rest] = path.split('.');
  if (several.some((name) => name === family) && rest.length > 0 && !/^\d+$/.test(index))
    throw new RangeError(
      `${path}: ${show(index)}; expected a position in the list of ${family}, as in ${family}.0.${rest.join('.')}`,
    );
}

function checkPath(path: string, value: unknown): void {
  rejectBareId(path, value);
  rejectNamedEntry(path);
}

const toText = (value: Value): string => (typeof value === 'string' ? value : JSON.stringify(value));

/** The value as the first of the `scenarios` that has the parameter takes it. It is text if any takes text. */
function typedValue(scenarios: readonly unknown[], path: string, value: Value): Value {
  if (scenarios.some((one) => takesText(one, path))) return toText(value);
  return readPercentage(findFirstParam(scenarios, path), path, value);
}

/** Gives each value the type that its parameter takes. Modules that `values` selects count too. */
export function typedValues(scenario: unknown, values: ByPath): ByPath {
  for (const [path, value] of Object.entries(values)) checkPath(path, value);
  const target = patched(scenario, values);
  return Object.fromEntries(
    Object.entries(values).map(([path, value]) => [path, typedValue([target], path, value)]),
  );
}

/** Types each design. A design that is not an object is left for the study's validation to report. */
export const typedDesigns = (
  scenario: unknown,
  designs: Readonly<Record<string, ByPath>>,
): Record<string, ByPath> =>
  Object.fromEntries(
    Object.entries(designs).map(([name, design]) => [
      name,
      typeof design === 'object' && design !== null ? typedValues(scenario, design) : design,
    ]),
  );

const scenariosOf = (scenario: unknown, designs: Readonly<Record<string, ByPath>>): unknown[] =>
  Object.values(designs).map((design) => patched(scenario, design ?? {}));

/** Types the values of each varied path, by its parameter in the designs. */
export function typedAxes(
  scenario: unknown,
  designs: Readonly<Record<string, ByPath>>,
  axes: Readonly<Record<string, readonly Value[]>>,
): Record<string, readonly Value[]> {
  for (const [path, values] of Object.entries(axes)) checkPath(path, values?.[0]);
  const scenarios = scenariosOf(scenario, designs);
  return Object.fromEntries(
    Object.entries(axes).map(([path, values]) => {
      if (!Array.isArray(values)) return [path, values];
      const typed = values.map((value) => typedValue(scenarios, path, value));
      rejectMixedShares(scenarios, path, typed);
      return [path, typed];
    }),
  );
}

/** Throws a RangeError for counts of agents among shares, because 1 then looks like 100% but means one agent. */
export function rejectMixedShares(
  scenarios: readonly unknown[],
  path: string,
  values: readonly Value[],
): void {
  const param = findFirstParam(scenarios, path);
  if (param?.kind !== 'number' || !values.some((value) => holdsShare(param, Number(value)))) return;
  const count = values.find((value) => Number(value) >= 1);
  if (count !== undefined)
    throw new RangeError(
      `${path}: ${show(count)} is a number of agents, but values below 1 are shares; expected numbers of agents throughout`,
    );
}
