import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { offerChoices } from '../../../src/document/choices.ts';
import { locateOption, MAX_COMPARED_RUNS } from '../../../src/document/comparison.ts';
import { worksAlone } from '../../../src/document/options.ts';
import { modulesOf, parametersOf } from '../../../src/document/parameters.ts';
import { listRows, type RankingSetup } from '../../../src/findings/compare/setup.ts';
import { tabulateRanking } from '../../../src/findings/compare/table.ts';
import {
  isListCurrent,
  rankFirstSeed,
  readLists,
  setUpLists,
  trialRunnerFor,
} from '../../../src/node/generate/exampleLists.ts';
import { catalog } from '../../app/playground/tweaks.ts';
import { sampled } from '../../helpers/sample.ts';
import { setUpList, tick } from './lists.ts';

const withLists = examples.filter(({ document }) => offerChoices(catalog, document).length > 0);
const cards = withLists.filter(({ document }) => document.display?.sliderStops);

it.each(cards)('$id ships its lists', async (card) => {
  const setups = await setUpLists(card.document);
  const shipped = readLists(card);
  expect(Object.keys(shipped), 'Run npm run generate').toEqual(setups.map(({ key }) => key));
  for (const setup of setups) expect(tabulateRanking(setup, shipped[setup.key]).isComplete).toBe(true);
});

/** What each row simulates. A default is written out, since it makes no difference whether a scenario states it. */
const describeRows = (setup: RankingSetup, tuning: RankingSetup['tuning']) =>
  Object.fromEntries(
    listRows(setup, tuning).map(({ id, scenario, unranked }) => [
      id,
      {
        unranked,
        agents: scenario.agents,
        modules: modulesOf(catalog, scenario).map((module) => [
          module.choice.id,
          ...parametersOf(module).map(({ path, value }) => `${path} = ${value}`),
        ]),
      },
    ]),
  );

it.each(withLists)('no tick changes a row of $id', async (example) => {
  const { document } = example;
  const shipped = readLists(example);
  for (const setup of await setUpLists(document)) {
    const { path } = setup.choice;
    const tuning = shipped[setup.key]?.tuning;
    const before = describeRows(setup, tuning);
    const others = Object.keys(before).filter((id) => locateOption(catalog, document, path, id) !== 0);
    expect(others.length).toBeGreaterThan(0);
    // Each row is ticked, or unticked if it is a rival, alone and beside the next one.
    for (const ids of others.flatMap((_, i) => [others.slice(i, i + 1), others.slice(i, i + 2)])) {
      const canTick = document.pinned.length + ids.length < MAX_COMPARED_RUNS;
      const ticked = await setUpList(tick(document, path, ...(canTick ? ids : ids.slice(0, 1))), path);
      expect(describeRows(ticked, tuning), `${path}: ${ids.join()}`).toEqual(before);
      expect(ticked.key).toBe(setup.key);
    }
  }
});

it.each(cards)('no row of $id changes when a ticked row takes over the controls', async (example) => {
  const { document } = example;
  for (const setup of await setUpLists(document)) {
    const { path, options } = setup.choice;
    // A fault that a run has lost is no longer a choice.
    if (path.startsWith('faults.')) continue;
    const before = describeRows(setup, {});
    const current = options.find(({ id }) => locateOption(catalog, document, path, id) === 0)!;
    for (const { id, unranked, isGiven } of setup.options) {
      if (unranked || isGiven) continue;
      const handedOver = tick(document, path, id, current.id);
      const open = { ...handedOver, view: { ...handedOver.view, compare: path } };
      expect(describeRows(await setUpList(open, path), {}), `${path}: ${id}`).toEqual(before);
    }
  }
});

it.each(sampled(withLists, ({ id }) => id, 12))(
  'every row of $id has a result at the page’s size, or says why not',
  { timeout: 300_000 },
  async (example) => {
    const { document } = example;
    const runner = trialRunnerFor(document);
    const shipped = readLists(example);
    for (const setup of await setUpLists(document, true)) {
      const rows = tabulateRanking(setup, await rankFirstSeed(runner, setup)).groups.flatMap(
        (group) => group.rows,
      );
      expect(new Set(rows.map(({ name }) => name)).size).toBe(setup.choice.options.length);
      expect(rows.filter(({ mean }) => mean !== undefined).length, setup.choice.label).toBeGreaterThan(0);
      for (const { name, mean, lack, option } of rows) {
        expect(Number.isFinite(mean) !== Boolean(lack), name).toBe(true);
        // An error of the engine names a field.
        expect(lack ?? '', name).not.toMatch(/expected|undefined|NaN/);
        expect(option.scenario.agents, name).toBe(
          worksAlone(catalog, option.scenario) ? 1 : document.scenario.agents,
        );
      }
    }
    for (const setup of await setUpLists(document))
      if (setup.key in shipped) expect(await isListCurrent(runner, setup, shipped[setup.key])).toBe(true);
  },
);
