import { existsSync, readFileSync } from 'node:fs';
import type { JsonObject } from '../../engine/contract/values.ts';
import { decodeText } from '../../input/decode.ts';
import bundled from './cases.json';
import { experiments } from './experiments/index.ts';
import type { Case } from './types.ts';

const REQUIRED = { id: 'string', family: 'string', scenario: 'object', metric: 'string', tol: 'object' };

/** The cases of a JSON file, or the bundled ones. */
export function readCases(file?: string): Case[] {
  if (file === undefined) return [...(bundled as unknown as Case[]), ...experiments];
  if (!existsSync(file)) throw new Error(`--cases: file not found: ${file}`);
  const json: unknown = JSON.parse(decodeText(readFileSync(file)));
  if (!Array.isArray(json) || json.length === 0)
    throw new Error(`--cases: ${file}; expected a non-empty JSON array of cases`);
  return json.map((item: JsonObject | null, i) => {
    for (const [key, type] of Object.entries(REQUIRED))
      if (!item?.[key] || typeof item[key] !== type)
        throw new Error(`--cases: case ${i} has no ${key}; expected a JSON ${type}`);
    return { kind: 'closed', source: '', how: 'engine', ...item } as Case;
  });
}

/** Throws if nothing matches, so that a typo cannot look like a passing run. */
export function selectCases(cases: readonly Case[], family?: string, idPattern = ''): Case[] {
  const families = [...new Set(cases.map((testCase) => testCase.family))].toSorted();
  if (family !== undefined && !families.includes(family))
    throw new Error(`--family: ${family}; expected one of ${families.join(', ')}`);
  const pattern = new RegExp(idPattern);
  const selected = cases.filter(
    (testCase) => pattern.test(testCase.id) && (family === undefined || testCase.family === family),
  );
  if (selected.length === 0)
    throw new Error(`--id: ${idPattern} matches no case${family ? ` in the family ${family}` : ''}`);
  return selected;
}
