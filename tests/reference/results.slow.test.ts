/**
 * Stored results of every module and example. A failure here means that a change alters results. If that is
 * intended, run `npm run generate -- reference` and give the reason in the commit.
 */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import { Digest } from '../../src/engine/kernel/recording/digest.ts';
import { examples } from '../../src/content/examples/index.ts';
import { everyEntry } from '../helpers/catalogEntries.ts';
import { otherValues, referenceScenario, withFaults } from './cases.ts';
import { simulate } from './simulate.ts';

const MODULE_SECONDS = 600;
const MODULE_WORK = 20_000;
const VARIANT_WORK = 2000;
const EXAMPLE_WORK = 100_000;

/** One hash of the event digests and metrics of several short runs. A refused scenario counts without its text. */
function hashRuns(scenarios: readonly Scenario[]): string {
  const digest = new Digest();
  for (const scenario of scenarios) {
    try {
      digest.data(simulate(scenario, MODULE_SECONDS, VARIANT_WORK));
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      digest.text('refused');
    }
  }
  return digest.toString();
}

describe('module', () => {
  it.each(everyEntry.map((one) => [one.name, one] as const))('%s', (_name, { family, entry }) => {
    const scenario = referenceScenario(family, entry.id);
    const variants = Object.entries(entry.params).flatMap(([key, param]) =>
      otherValues(param).map((value) => referenceScenario(family, entry.id, { [key]: value })),
    );
    expect({
      ...simulate(scenario, MODULE_SECONDS, MODULE_WORK),
      withFaults: hashRuns([withFaults(scenario)]),
      withOtherValues: hashRuns(variants),
    }).toMatchSnapshot();
  });
});

describe('example', () => {
  it.each(examples.map(({ id, document }) => [id, document] as const))('%s', (_id, document) => {
    const runs = [document, ...document.pinned].map(({ scenario, commands }) =>
      simulate(scenario, document.view.duration ?? MODULE_SECONDS, EXAMPLE_WORK, commands),
    );
    expect(runs).toMatchSnapshot();
  });
});
