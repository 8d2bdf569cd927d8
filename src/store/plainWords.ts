import type { Scenario } from '../engine/contract/scenario.ts';
import { type Catalog, partsOf } from './dials.ts';

/** Where a study found something wrong; a person knows nothing of that. */
const PLACE = /^(designs\.[^:]*|vary|scenario): /;
/** A study's list of all that could be measured is for programs: on the page nobody chooses among them. */
const UNMEASURED = /^measure: \S+; no layer measures it/;

/**
 * What the engine has refused, as a person knows it: "environment.steps: 99; expected …" becomes "Steps: 99; expected …". Fields that no
 * part of this world has keep their names, for so they stand in the link.
 */
export function inPlainWords(message: string, catalog: Catalog, world: Scenario): string {
  const names = new Map([['agents', 'Agents']]);
  const labels = new Map(catalog.flatMap(({ parts }) => parts.map(({ id, label }) => [id, label])));
  for (const { family, label } of catalog) names.set(family, label);
  for (const { path, part } of partsOf(catalog, world)) {
    names.set(path, part.label);
    for (const [key, param] of Object.entries(part.params)) names.set(`${path}.${key}`, param.label);
  }
  const lines = message.split('\n').map((line) => {
    if (UNMEASURED.test(line))
      return 'This world does not measure what the question asks, so it has no curve.';
    const nameOf = (path: string): string =>
      names.get(path) ?? names.get(path.replace(/(\.\d)?\.id$/, '')) ?? path;
    const plain = line.replace(PLACE, '').replace(/^agents(?=:)|(?<![a-z])[a-z]+(\.\w+)+/gi, nameOf);
    const known = plain.replace(/: (\S+)(?= has no such)/, (_, id: string) => `: “${labels.get(id) ?? id}”`);
    return known.replace(/[^.!?]$/, '$&.');
  });
  // Each design of a study says the same.
  return [...new Set(lines)].join(' ');
}
