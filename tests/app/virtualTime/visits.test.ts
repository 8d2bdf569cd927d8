/**
 * Random visits to the Playground under a seeded virtual clock. `MURMURATION_SEEDS=1-500` runs a range of seeds, and
 * `MURMURATION_SEEDS=17` repeats one.
 */
import { expect, it, onTestFinished } from 'vitest';
import { Random } from '../../tools/fuzz/random.ts';
import { trialCount } from '../../helpers/sample.ts';
import { expectTruePins } from './actual.ts';
import { drawMachine } from './machine.ts';
import {
  type ActionName,
  expectAllClosed,
  expectOpening,
  expectPlayback,
  expectResultsOfFreshPage,
  explain,
  startVisit,
  stubWorkerGlobals,
} from './visit.ts';
import { expectWhyOfOwnDesigns } from './why.ts';

/** Examples whose runs are cheap, or whose points are shipped. */
const EXAMPLES = [
  'talk',
  'two-phase-commit',
  'paxos-duel',
  'raft-figure-8',
  'quorums',
  'erasure-coding',
  'swim',
  'doctors',
];
const ACTIONS_PER_VISIT = 12;
/** Every so many seeds, a visit takes the tour. */
const TOUR_INTERVAL = 9;

/** Every so many seeds, a visit starts by ticking a row in Compare, and unticking the first design. */
const COMPARE_INTERVAL = 6;
/** Examples whose curves the visit makes small, since no points of ticked rows are shipped. */
const COMPARED_EXAMPLES = ['quorums', 'paxos-duel', 'two-phase-commit'];

/** Every so many seeds, a visit also swaps modules, schedules actions, draws and hides the answer. */
const EDIT_INTERVAL = 3;
/** Of the visits that edit without comparing, half are to the maze, which can be drawn on. */
const EDITED_EXAMPLES = [...COMPARED_EXAMPLES, 'q-learning', 'q-learning', 'q-learning'];

const commonActions: ActionName[] = [
  'drag',
  'drag',
  'drag',
  'holdArrowKey',
  'holdStepKey',
  'try',
  'crash',
  'seek',
  'reset',
  'playOrPause',
  'changeSpeed',
  'selectAgent',
  'hidePage',
  'changeDisplay',
  'loseWorker',
];
const exampleActions: ActionName[] = [
  ...commonActions,
  'undo',
  'undo',
  'redo',
  'keepRun',
  'removeRun',
  'toggleSideBySide',
  'visitScalingTab',
];
const edits: ActionName[] = ['swapModule', 'schedulePastEnd', 'draw', 'reset', 'toggleAnswer'];
const editActions: ActionName[] = [...exampleActions, ...edits, ...edits, ...edits];
const compareActions: ActionName[] = [...editActions, 'tickRow', 'tickRow', 'untickFirstDesign'];
const tourActions: ActionName[] = [
  ...commonActions,
  'try',
  'try',
  'changeTourStep',
  'changeTourStep',
  'changeTourStep',
];

/** The pool stops its slow workers for a cancelled study, and then one of the next workers fails. */
const TWO_STOPS_SEED = 307;

function listSeeds(): number[] {
  const chosen = process.env.MURMURATION_SEEDS;
  const range = chosen ?? `1-${trialCount(2, 27)}`;
  const [first, last = first] = range.split('-').map(Number);
  if (!/^\d+(-\d+)?$/.test(range) || last < first)
    throw new RangeError(`MURMURATION_SEEDS: "${range}"; expected a seed or a range, such as 1-500`);
  const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  return chosen ? seeds : [...seeds, TWO_STOPS_SEED];
}

stubWorkerGlobals();

it.each(listSeeds())('plays on and reaches the results of a fresh page: seed %i', async (seed) => {
  const random = new Random(seed);
  const visit = startVisit(drawMachine(random), random);
  const { page, browser } = visit;
  const { uncaught, noteUncaught } = page;
  process.on('unhandledRejection', noteUncaught);
  onTestFinished(() => void process.off('unhandledRejection', noteUncaught));

  const isTour = seed % TOUR_INTERVAL === 0;
  const compares = !isTour && seed % COMPARE_INTERVAL === 2;
  const isEditing = seed % EDIT_INTERVAL === 2;
  if (isTour) page.openTourStep(random.below(page.tourSteps.length));
  else if (isEditing) page.openExample(random.pick(compares ? COMPARED_EXAMPLES : EDITED_EXAMPLES));
  else page.openExample(EXAMPLES[seed % EXAMPLES.length]);
  await expectOpening(visit);
  if (compares)
    for (const name of ['tickRow', 'untickFirstDesign'] as const) {
      await visit.act(name);
      await expectPlayback(visit);
      await expectWhyOfOwnDesigns(visit);
    }
  const inExample = isEditing ? editActions : exampleActions;
  const offered = isTour ? tourActions : compares ? compareActions : inExample;
  for (let count = 0; count < ACTIONS_PER_VISIT; count++) {
    // A later action could end a stall, so some are checked at once. Others follow before the page has caught up.
    if (random.chance(0.4)) {
      await expectPlayback(visit);
      expectTruePins(page.controller.state, explain(visit, 'every pin agrees with the recording'));
    }
    await browser.loop.wait(random.pick([20, 100, 500]));
    await visit.act(random.pick(offered));
  }
  await expectPlayback(visit);
  if (page.showsResults) await expectResultsOfFreshPage(visit);
  await expectWhyOfOwnDesigns(visit);
  await expectAllClosed(visit);
  expect(uncaught, explain(visit, 'no error is uncaught')).toEqual([]);
});
