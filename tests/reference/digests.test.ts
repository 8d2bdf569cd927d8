/**
 * The digest of one short run of every module: a quick sample of what `results.slow.test.ts` stores. If a change
 * is meant to alter results, run `npm run generate -- reference` and give the reason in the commit.
 */
import { expect, it } from 'vitest';
import { everyEntry } from '../helpers/catalogEntries.ts';
import { referenceScenario } from './cases.ts';
import { simulate } from './simulate.ts';

const SECONDS = 600;
const WORK = 2000;

it('every module starts its run as stored', () => {
  const digests = everyEntry.map(({ name, family, entry }) => [
    name,
    simulate(referenceScenario(family, entry.id), SECONDS, WORK).digest,
  ]);
  expect(Object.fromEntries(digests)).toMatchSnapshot();
});
