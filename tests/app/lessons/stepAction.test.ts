import { expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { plainScenario } from '../../../src/engine/contract/demo.ts';
import { describe } from '../../../src/engine/describe.ts';
import type { StepAction } from '../../../src/teaching/lessons/lesson.ts';
import { partial } from '../../helpers/partial.ts';
import { stubBrowser } from '../fakeBrowser.ts';
import { fakeController } from '../playground/fakeController.ts';

stubBrowser();
const { hasOtherChanges, performAction } = await import('../../../src/app/lessons/store/action.ts');

const catalog = describe();
const documentWith = (agents: number, loss: number): PlaygroundDocument => ({
  scenario: { ...plainScenario, agents, environment: { id: 'facts' }, network: { id: 'constant', loss } },
  commands: [],
  pinned: [],
  view: {},
});
const opened = documentWith(4, 0);
const action = partial<StepAction>({ set: { 'network.loss': 0.5 }, live: true, from: 5 });
const show = (document: PlaygroundDocument) =>
  fakeController({ catalog, opened, document, draft: null, edits: [], appliedCommands: 0, horizon: 100 });

it.each([
  { playhead: 2, appliedAt: 5 },
  { playhead: 9, appliedAt: 9 },
])(
  'a live action from 5 s, performed at $playhead s, applies at $appliedAt s',
  async ({ playhead, appliedAt }) => {
    const { controller, clock, playTo } = show(opened);
    const applied: unknown[] = [];
    Object.assign(controller, {
      afterEdits: (next: () => void) => next(),
      apply: (change: object) => applied.push({ ...change, time: clock.time }),
    });
    playTo(playhead);
    await performAction(controller, opened, action);
    expect(applied).toMatchObject([{ set: action.set, time: appliedAt }]);
  },
);

it('only a control other than the action’s counts as another change', () => {
  const check = (document: PlaygroundDocument): boolean =>
    hasOtherChanges(show(document).controller.state, action, ['agents', 'network.loss']);
  expect(check(opened)).toBe(false);
  expect(check(documentWith(4, 0.5))).toBe(false);
  expect(check(documentWith(8, 0.5))).toBe(true);
});
