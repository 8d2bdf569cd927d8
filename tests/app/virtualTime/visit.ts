/** Starts a page in a virtual browser, and checks what must hold once input stops. */
import { afterAll, beforeAll, expect, vi } from 'vitest';
import { stageLink } from '../../../src/app/share/store/links.ts';
import { durationOf } from '../../../src/document/duration.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { Random } from '../../tools/fuzz/random.ts';
import { expectTruePins, listDigests } from './actual.ts';
import { loadPage } from './loadPage.ts';
import { type Machine, quickMachine } from './machine.ts';
import type { actions, Visit } from './page/actions.ts';
import { VirtualBrowser } from './virtualBrowser.ts';
import { VirtualWorker } from './virtualWorker.ts';

/** Virtual milliseconds after which the page counts as stuck, even on the slowest machine. */
const PATIENCE_MS = 300_000;
/** Virtual milliseconds in which a change reaches the components, and a compared run joins. */
const REACTION_MS = 300;

export type ActionName = keyof typeof actions;

export function startVisit(
  machine: Machine,
  random: Random,
): Visit & { act: (name: ActionName) => Promise<void> } {
  // Delays have their own generator, so that a change in the number of messages leaves the actions as they were.
  const browser = new VirtualBrowser(machine, new Random(random.below(2 ** 30)));
  const code = loadPage(browser);
  const visit = { browser, random, page: new code.Page() };
  visit.page.log.push(JSON.stringify(machine));
  async function act(name: ActionName): Promise<void> {
    visit.page.log.push(
      `${Math.round(browser.loop.now)} ms, playhead at ${visit.page.controller.clock.time.toFixed(3)} s: ${name}`,
    );
    await code.actions[name](visit);
  }
  return { ...visit, act };
}

export const explain = ({ page }: Visit, claim: string): string =>
  `Expected that ${claim}, after:\n${page.log.join('\n')}\n`;

export async function expectEventually(visit: Visit, claim: string, isMet: () => boolean): Promise<void> {
  expect(await visit.browser.loop.waitUntil(isMet, PATIENCE_MS), explain(visit, claim)).toBe(true);
}

export const expectOpening = (visit: Visit): Promise<void> =>
  expectEventually(visit, 'the document opens', () => visit.page.controller.state.session !== null);

export async function expectPlayback(visit: Visit): Promise<void> {
  const { controller } = visit.page;
  const { clock } = controller;
  await expectEventually(visit, 'every edit is applied', () => controller.state.edits.length === 0);
  // Undo can return to the Scaling tab, where time stands still.
  if (controller.state.document.view.main === 'scaling') controller.setView({ main: 'compare' });
  await visit.browser.loop.wait(REACTION_MS);
  await expectEventually(visit, 'every run on screen has a worker', () => {
    const { session, runs, document } = controller.state;
    const compared =
      document.view.main === 'compare' ? document.pinned.map((_, index) => runs[index + 1]?.session) : [];
    return [session, ...compared].every((run) => run && !run.hasLostWorker && clock.sources.includes(run));
  });
  const before = clock.time;
  await expectEventually(visit, 'time advances, or the paused runs reach the playhead', () => {
    const { playing, caughtUp } = clock.status.getState();
    if (caughtUp !== null) return false;
    return playing
      ? clock.time !== before
      : clock.sources.every(({ readyUntil }) => readyUntil === clock.time || readyUntil === Infinity);
  });
}

async function expectFinalResults(visit: Visit): Promise<void> {
  const { results } = visit.page;
  await visit.browser.loop.wait(REACTION_MS);
  await expectEventually(visit, 'the headline becomes final', () => results.headline.isFinal);
  await expectEventually(
    visit,
    'the curve becomes final',
    () => results.headline.isFinal && results.curve.isFinal,
  );
}

export async function expectResultsOfFreshPage(visit: Visit): Promise<void> {
  const { controller, results } = visit.page;
  await expectFinalResults(visit);
  await expectPlayback(visit);
  // The settings depend on the playhead, so both pages are read at rest.
  controller.store.setState({ isHolding: false });
  controller.clock.pause();
  await expectFinalResults(visit);
  const { document } = controller.state;
  expectTruePins(controller.state, explain(visit, 'every pin agrees with the recording'));
  const isHidden = visit.random.chance(0.5);
  const view = { ...document.view, hidesAnswer: isHidden || undefined };
  const linked = loadLink(stageLink({ playground: structuredClone({ ...document, view }) })).document;
  const fresh = startVisit(quickMachine, visit.random);
  fresh.page.log.unshift(
    ...visit.page.log,
    `open the link afresh${isHidden ? ', with a hidden answer' : ''}`,
  );
  fresh.page.open(linked, { play: false, time: 0, isUsersWork: true });
  await expectOpening(fresh);
  const reader = fresh.page.controller;
  const { horizon } = reader.state;
  const claim = explain(fresh, 'the link has the same runs, and lasts as long');
  expect(durationOf(reader.state.document), claim).toBe(durationOf(document));
  expect(listDigests(reader.state.document, horizon), claim).toEqual(listDigests(document, horizon));
  expectTruePins(reader.state, explain(fresh, 'the link shows every pin'));
  reader.setView({ hidesAnswer: document.view.hidesAnswer });
  void reader.clock.seek(controller.clock.time);
  await expectFinalResults(fresh);
  expect(results, explain(visit, 'a fresh page has the same results')).toEqual(fresh.page.results);
}

/** Closes the page. A session that it has lost track of would stay open. */
export async function expectAllClosed(visit: Visit): Promise<void> {
  visit.page.controller.close();
  await visit.browser.loop.wait(REACTION_MS);
  const open = visit.browser.workers.flatMap(({ role, openRuns }) =>
    role === 'session' ? [...openRuns] : [],
  );
  expect(open, explain(visit, 'every session is closed')).toEqual([]);
}

/** Call this once in each test file. */
export function stubWorkerGlobals(): void {
  beforeAll(() => {
    for (const [name, value] of Object.entries(VirtualWorker.globals)) vi.stubGlobal(name, value);
  });
  afterAll(() => void vi.unstubAllGlobals());
}
