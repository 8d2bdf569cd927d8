/** Checks what a custom module declares as its weaknesses. Compare would skip a mistaken one without a word. */
import { catalog } from '../../engine/catalog.ts';
import type { RowCondition, Weakness, WeaknessTest } from '../../engine/contract/comparing.ts';
import type { Entry } from '../../engine/contract/entry.ts';
import { single } from '../../engine/contract/scenario.ts';
import { checkValue } from '../../engine/contract/values.ts';
import type { Family } from './define.ts';

export interface CustomModule {
  family: Family;
  entry: Entry;
}

/** The modules that a path can mean, by family. */
type ListModules = (family: Family) => Entry[];

const isText = (value: unknown): value is string => typeof value === 'string' && value.trim() !== '';

function checkTest(test: Partial<WeaknessTest> | undefined, listModules: ListModules): string | undefined {
  const { words, path, value } = test ?? {};
  if (!isText(words)) return 'test.words: missing; expected text such as "Without packet loss"';
  if (!isText(path)) return 'test.path: missing; expected a path such as "network.loss" or "faults.crash"';
  if (listModules('faults').some(({ id }) => path === `faults.${id}`))
    return value === undefined
      ? undefined
      : `test.value: ${value}; expected none, since ${path} is switched off`;
  const params = single
    .flatMap((family) => listModules(family).map((module) => ({ family, module })))
    .flatMap(({ family, module }) =>
      Object.entries(module.params).filter(([key]) => path === `${family}.${key}`),
    );
  if (params.length === 0)
    return `test.path: "${path}"; expected a parameter such as "network.loss", or a kind of fault such as "faults.crash"`;
  if (value === undefined) return `test.value: missing; expected the value to give ${path}`;
  const problems = params.map(([, param]) => checkValue(param, value, 'test.value'));
  return problems.includes(null) ? undefined : (problems[0] ?? undefined);
}

function checkCondition(condition: Partial<RowCondition> | undefined, { params }: Entry): string | undefined {
  const { key, is, not }: { key?: unknown; is?: unknown; not?: unknown } = condition ?? {};
  if (!isText(key) || !(Array.isArray(is) || not !== undefined))
    return 'when: malformed condition; expected { key, is: [values] } or { key, not: value }';
  if (Object.hasOwn(params, key)) {
    const values: unknown[] = Array.isArray(is) ? is : [not];
    return values.map((value) => checkValue(params[key], value, `when: ${key}`)).find(isText);
  }
  const [start] = key.split('.');
  if (start === 'agents' || Object.hasOwn(catalog, start)) return undefined;
  return `when: "${key}"; expected one of the module's parameters, or a path such as "network.loss"`;
}

function checkWeakness(
  weakness: Partial<Weakness> | undefined,
  entry: Entry,
  listModules: ListModules,
): string | undefined {
  const { clause, test, when = [], measure } = weakness ?? {};
  if (!isText(clause)) return 'clause: missing; expected text that completes "It is behind because"';
  if (clause.endsWith('.')) return 'clause: ends with a full stop; expected none, since the page adds it';
  if (measure !== undefined && !isText(measure)) return 'measure: not text; expected the id of a measure';
  if (!Array.isArray(when)) return 'when: not a list; expected a list of conditions';
  return (
    checkTest(test, listModules) ?? when.map((condition) => checkCondition(condition, entry)).find(isText)
  );
}

/** The first mistake, if any. A test may name a parameter or a fault of the `others` in the module's file. */
export function checkWeaknesses(
  { family: own, entry }: CustomModule,
  others: readonly CustomModule[],
): string | undefined {
  const weaknesses = entry.profile?.weaknesses ?? [];
  if (!Array.isArray(weaknesses))
    return 'profile.weaknesses: not a list; expected a list of { clause, test }';
  function listModules(family: Family): Entry[] {
    // In the losing row, the module of its own family is the module itself.
    if (family === own) return [entry];
    return [
      ...catalog[family].values(),
      ...others.flatMap((other) => (other.family === family ? other.entry : [])),
    ];
  }
  for (const [index, weakness] of weaknesses.entries()) {
    const mistake = checkWeakness(weakness, entry, listModules);
    if (mistake) return `profile.weaknesses[${index}].${mistake}`;
  }
  return undefined;
}
