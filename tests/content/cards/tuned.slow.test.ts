/** No featured example's verdict may rest on a setting that the users of its designs would have tuned. */
import { mean } from 'd3';
import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { findKnob, withKnob } from '../../../src/document/options.ts';
import { modulesOf, parametersOf } from '../../../src/document/parameters.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { planLine } from '../../../src/findings/compare/line.ts';
import { tuneOption } from '../../../src/findings/compare/tuning.ts';
import { outcomesAt, rulesOf } from '../../../src/findings/curves/reading.ts';
import { isBetter } from '../../../src/findings/judge.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import { catalog, findExample } from '../../app/playground/tweaks.ts';
import { openTrials } from '../../findings/why/open.ts';

/** The paths of a design's modules and options that have a knob which is none of the example's sliders. */
const listTunable = (scenario: Scenario, sliders: readonly string[] = []): string[] =>
  modulesOf(catalog, scenario)
    .flatMap((module) => [module, ...parametersOf(module)])
    .map(({ path }) => path)
    .filter((path) => {
      const knob = findKnob(catalog, scenario, path);
      return knob !== undefined && !sliders.includes(knob.path);
    });

const tunable = examples
  .filter(({ listing, document }) => listing.card && document.pinned.length > 0)
  .filter(({ document }) =>
    [document, ...document.pinned].some(
      ({ scenario }) => listTunable(scenario, document.view.controls).length > 0,
    ),
  )
  .map(({ id }) => id);

it('finds the featured examples that have a knob', () => {
  expect(tunable).toEqual(
    expect.arrayContaining(['training-stragglers', 'shared-q-learning', 'recommenders']),
  );
});

it.each(tunable)(
  'the winner of %s keeps half of its lead when every design is tuned',
  async (id) => {
    const { document } = findExample(id);
    const { runner } = await openTrials(document);
    const setup = await runnerFor(document).setUp(document);
    const rules = rulesOf(setup);
    async function tune(scenario: Scenario): Promise<Scenario> {
      let tuned = scenario;
      for (const path of listTunable(scenario, document.view.controls))
        tuned = withKnob(catalog, tuned, path, (await tuneOption(runner, setup, path, tuned)) ?? undefined);
      return tuned;
    }
    async function measure(scenario: Scenario): Promise<number[]> {
      const line = (await planLine(runner, setup, scenario))!;
      return outcomesAt(await line.measure([line.at]), line.at);
    }
    const designs = [document, ...document.pinned].map(({ scenario }) => scenario);
    const shown = await Promise.all(designs.map(measure));
    const tuned = await Promise.all(designs.map(async (scenario) => measure(await tune(scenario))));
    const findWinner = (results: number[][]): number =>
      results.findIndex((one) =>
        results.every((other) => other === one || isBetter({ outcomes: one }, { outcomes: other }, rules)),
      );
    const winner = findWinner(shown);
    const leadIn = (results: number[][]): number =>
      Math.min(
        ...results.toSpliced(winner, 1).map((other) => Math.abs(mean(other)! - mean(results[winner])!)),
      );
    expect(winner).toBeGreaterThanOrEqual(0);
    expect(findWinner(tuned)).toBe(winner);
    expect(leadIn(tuned)).toBeGreaterThanOrEqual(leadIn(shown) / 2);
  },
  120_000,
);
