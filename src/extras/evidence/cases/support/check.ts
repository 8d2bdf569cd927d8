/** Decides whether a case, which a user may have edited, is close enough to a bundled one to be run. */
import { isDeepStrictEqual } from 'node:util';
import bundled from '../../cases.json';
import { experiments } from '../../experiments/index.ts';
import type { Case } from '../../types.ts';
import { accepts, isNumber, isNumberList, type Variation } from './variation.ts';
import { variations } from './variations.ts';

/** Keys that spell out a default and may be left out. */
const OPTIONAL = new Set([
  'arrivals',
  'churn',
  'crashed',
  'iteration',
  'latency',
  'loss',
  'observer',
  'reps',
  'retries',
  'reward',
  'run',
  'run_length',
  'score',
  'seed_graph',
  'semantics',
  'source',
  'update',
  'votes',
]);

/**
 * Whether a scenario's key may have `value` where the bundled case has `original`. The `rules` list the values that the
 * translator understands for that case. Beyond those, a number may replace a number, unless a rule marks it as `fixed`.
 */
function isAllowedValue(
  rules: readonly Variation[],
  key: string,
  value: unknown,
  original: unknown,
): boolean {
  if (isDeepStrictEqual(value, original)) return true;
  if (rules.some(({ keys = {} }) => Object.hasOwn(keys, key) && accepts(keys[key], value))) return true;
  if (rules.some(({ fixed }) => fixed?.includes(key))) return false;
  return (isNumber(value) && isNumber(original)) || (isNumberList(value) && isNumberList(original));
}

const isOptional = (rules: readonly Variation[], key: string): boolean =>
  OPTIONAL.has(key) || rules.some(({ optional }) => optional?.includes(key));

/** What keeps `testCase` from being a known variation of the bundled case `bundledCase`. */
function differences(testCase: Case, bundledCase: Case): string[] {
  const rules = variations.filter(({ cases }) => cases.test(bundledCase.id));
  const found: string[] = [];
  for (const [key, value] of Object.entries(testCase.scenario))
    if (!isAllowedValue(rules, key, value, bundledCase.scenario[key]))
      found.push(`scenario.${key} = ${JSON.stringify(value)} is not understood`);
  for (const key of Object.keys(bundledCase.scenario))
    if (!(key in testCase.scenario) && !isOptional(rules, key)) found.push(`scenario.${key} is missing`);
  if (testCase.metric !== bundledCase.metric && !rules.some(({ metric }) => accepts(metric, testCase.metric)))
    found.push(`metric ${JSON.stringify(testCase.metric)} is not understood`);
  if (found.length === 0 && rules.some((rule) => rule.when?.(testCase) === false))
    found.push('this combination of values is not understood');
  return found;
}

/**
 * Why a case must not be run, or null if it may. Translators pick out the words they know and ignore the rest,
 * so without this check an unknown key or variant would yield the result of a different experiment.
 */
export function findUnsupported(testCase: Case): string | null {
  const experiment = experiments.find(({ id }) => id === testCase.id);
  if (experiment) {
    const isUnchanged =
      experiment.metric === testCase.metric && isDeepStrictEqual(experiment.scenario, testCase.scenario);
    return isUnchanged
      ? null
      : `${experiment.id} is a fixed experiment: its scenario and metric cannot be changed.`;
  }
  let closest: { id: string; found: string[] } | undefined;
  for (const bundledCase of bundled as unknown as Case[]) {
    if (bundledCase.family !== testCase.family) continue;
    const found = differences(testCase, bundledCase);
    if (found.length === 0) return null;
    if (closest === undefined || found.length < closest.found.length) closest = { id: bundledCase.id, found };
  }
  if (closest === undefined) return `No translator reads the family ${JSON.stringify(testCase.family)}.`;
  return `${closest.found.join('; ')} (closest supported case: ${closest.id}).`;
}
