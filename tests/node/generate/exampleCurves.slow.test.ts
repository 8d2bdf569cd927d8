import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { shippedKey } from '../../../src/app/playground/scaling/store/shippedCurves.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { sampled } from '../../helpers/sample.ts';
import { CURVES_FOLDER, planCurves, probe, readCurves } from '../../../src/node/generate/exampleCurves.ts';

const REMEDY = 'If not, run `npm run generate`.';

it('has one file for each example', () => {
  expect(readdirSync(CURVES_FOLDER).sort(), REMEDY).toEqual(examples.map(({ id }) => `${id}.json`).sort());
});

it.each(examples)('$id ships the studies that the page asks for', async (example) => {
  const { samples, targets } = readCurves(example);
  const planned = await planCurves(example, targets);
  expect(new Set(Object.keys(samples)), REMEDY).toEqual(new Set(planned.studies.map(shippedKey)));
  expect(planned.targets, REMEDY).toEqual(targets);
});

const withCurves = examples.filter((example) => Object.keys(readCurves(example).samples).length > 0);

it.each(sampled(withCurves, ({ id }) => id, 6))('$id ships what the engine computes', async (example) => {
  const { samples, targets } = readCurves(example);
  const planned = await planCurves(example);
  expect(planned.targets, REMEDY).toEqual(targets);
  const [study] = planned.studies;
  const { now, before } = probe(study, samples[shippedKey(study)] ?? []);
  expect(before, REMEDY).toBe(now);
});
