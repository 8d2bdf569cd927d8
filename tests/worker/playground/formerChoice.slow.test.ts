import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Family } from '../../../src/document/family.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { chooseAsFormerly } from '../../../src/worker/playground/formerChoice.ts';

interface Case {
  name: string;
  start: Scenario;
  /** `changes` has the fields of the scenario that the choice changed, with null for one that it removed. */
  choices: [family: Family, id: string, changes: object][];
}

const DURATION = 60;

/**
 * What release 0.17 gave for each of its modules. Stored solutions hold such settings, so never update these. If an edit
 * of a demo, a profile or a shared rule fails this test, give `formerChoice.ts` a copy of the former one.
 */
const cases: Case[] = JSON.parse(readFileSync(new URL('formerChoice.json', import.meta.url), 'utf8'));

it.each(cases)('fits $name to each module as release 0.17 did', ({ start, choices }) => {
  expect(choices.length).toBeGreaterThan(100);
  for (const [family, id, changes] of choices) {
    const expected = Object.entries({ ...start, ...changes }).filter(([, value]) => value !== null);
    const chosen = chooseAsFormerly(start, family, id, DURATION);
    expect.soft(chosen, `${family}: ${id}`).toEqual(Object.fromEntries(expected));
  }
});
