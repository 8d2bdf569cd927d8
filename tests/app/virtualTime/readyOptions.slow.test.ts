/** The runs of a row's other options, which the page keeps open off screen. */
import { expect, it } from 'vitest';
import { teamRows } from '../../../src/content/examples/designATeam.ts';
import { findOption } from '../../../src/document/rows.ts';
import { Random } from '../../tools/fuzz/random.ts';
import { quickMachine } from './machine.ts';
import { expectEventually, expectOpening, startVisit, stubWorkerGlobals } from './visit.ts';

stubWorkerGlobals();

it.each(teamRows)('shows an option of $label without opening a run, and closes the others', async (row) => {
  const visit = startVisit(quickMachine, new Random(1));
  const { page, browser } = visit;
  const { controller } = page;
  page.openExample('design-a-team');
  await expectOpening(visit);
  const worker = browser.workers.findLast(({ role }) => role === 'session')!;
  const countOpenings = (): number => worker.calls.filter((method) => method === 'open').length;

  const outdated = new AbortController();
  let isPrepared = false;
  void page.prepareOptions(row, outdated.signal).then(() => (isPrepared = true));
  await expectEventually(visit, 'the options are prepared', () => isPrepared);
  const prepared = [...controller.ready.options.values()];
  expect(prepared.map(({ data }) => data.currentTime)).toEqual(
    Array(row.options.length - 1).fill(controller.state.document.view.start),
  );

  const openings = countOpenings();
  const { catalog, document } = controller.state;
  const option = row.options.find((one) => one !== findOption(catalog, document.scenario, row));
  page.chooseOption(row, option!);
  await expectEventually(visit, 'the first option is shown', () => controller.state.session === prepared[0]);
  expect(countOpenings()).toBe(openings);

  outdated.abort();
  expect(prepared.filter(({ isAsOpened }) => isAsOpened)).toEqual([controller.state.session]);
  expect(controller.ready.options.size).toBe(0);
});
