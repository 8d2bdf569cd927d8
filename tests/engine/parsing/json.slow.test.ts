import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readJson } from '../../../src/engine/parsing/json.ts';
import { countPauses } from '../../helpers/pauses.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';

function tryParse(read: () => unknown): unknown {
  try {
    return { value: read() };
  } catch {
    return 'refused';
  }
}

function expectSameAsNative(text: string): void {
  expect(tryParse(() => atOnce(readJson(text)))).toEqual(tryParse(() => JSON.parse(text)));
}

it('parses valid JSON like JSON.parse', async () => {
  await fc.assert(fc.property(fc.json({ stringUnit: 'binary' }), expectSameAsNative));
  expectSameAsNative(' { "a" : [ ] , "a" : [ -0 , 1e999, { } ] ,\r\n\t"\\u0041\\n" : null } ');
  expectSameAsNative('{"__proto__": {"tasks": 1}, "__proto__": {"tasks": 2}}');
});

it('rejects exactly the texts that JSON.parse rejects', async () => {
  const replacements = fc.constantFrom('', '"', ',', '}', ']', '\\', '1', ' ', 'e', '\n');
  await fc.assert(
    fc.property(fc.json(), fc.nat(40), replacements, (json, index, replacement) =>
      expectSameAsNative(json.slice(0, index) + replacement + json.slice(index + 1)),
    ),
    { numRuns: 2000 },
  );
});

it('yields at least once per 10,000 characters', () => {
  expect(countPauses(readJson(`[${'1,'.repeat(50_000)}1]`))).toBeGreaterThanOrEqual(10);
});
