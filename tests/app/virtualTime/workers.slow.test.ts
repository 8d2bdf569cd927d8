import { expect, it } from 'vitest';
import { Random } from '../../tools/fuzz/random.ts';
import { quickMachine } from './machine.ts';
import {
  expectEventually,
  expectOpening,
  expectPlayback,
  expectResultsOfFreshPage,
  startVisit,
  stubWorkerGlobals,
} from './visit.ts';

stubWorkerGlobals();

it.each([
  ['session', 'two-phase-commit'],
  ['studies', 'two-phase-commit'],
  ['scenarios', 'two-phase-commit'],
  ['series', 'raft-figure-8'],
])('recovers when the %s worker of %s fails at work', async (role, example) => {
  const visit = startVisit({ ...quickMachine, workerStartupMs: 300, clockReadingMs: 0.3 }, new Random(1));
  const { page, browser } = visit;
  page.openExample(example);
  await expectOpening(visit);
  await expectPlayback(visit);
  page.attempt(page.controller.setParameter('agents', 6));
  // The compared run must be up to date, or it would be opened again anyway.
  if (role === 'session') await expectPlayback(visit);
  const worker = browser.workers.find((one) => one.role === role)!;
  worker.failsAtWork = true;
  await expectEventually(visit, 'the worker fails at work', () => worker.isTerminated);
  if (role === 'session') await visit.act('reset');
  await expectPlayback(visit);
  await expectResultsOfFreshPage(visit);
  expect(page.results.headline.value).toHaveProperty('text', expect.stringMatching(/\w/));
});
