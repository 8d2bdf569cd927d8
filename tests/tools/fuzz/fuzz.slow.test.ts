import { expect, test } from 'vitest';
import { trialCount } from '../../helpers/sample.ts';
import { fuzzers } from './index.ts';

/** The default suite runs only a few cases per fuzzer. `npm run hunt -- fuzz` runs any number. */
const CASE_COUNTS = { settings: trialCount(8, 25) };
const DEFAULT_CASE_COUNT = trialCount(40, 150);

test.each(Object.entries(fuzzers))('fuzzing %s finds no failures', (name, { runCase }) => {
  const count = name in CASE_COUNTS ? CASE_COUNTS[name as keyof typeof CASE_COUNTS] : DEFAULT_CASE_COUNT;
  const failures = Array.from({ length: count }, (_, seed) => runCase(seed)).filter(
    (failure) => failure !== null,
  );
  expect(failures).toEqual([]);
});
