/** Try and the switches while another run than the current one is edited, on the real controller and engine. */
import { expect, it, onTestFinished } from 'vitest';
import { flip, readSwitch } from '../../../src/app/playground/controls/store/switching.ts';
import { PlaygroundController } from '../../../src/app/playground/store/controller.ts';
import { selectRun, setLinked, setRunParameter } from '../../../src/app/playground/store/pinning.ts';
import { readControl } from '../../../src/app/playground/store/state.ts';
import { tryAction } from '../../../src/app/playground/store/tryAction.ts';
import { keepRun } from '../../../src/app/playground/store/views.ts';
import { runsOf } from '../../../src/document/designs.ts';
import { settingsOf } from '../../../src/document/givenLabels.ts';
import { runLabels } from '../../../src/document/lineup.ts';
import { locateSelected } from '../../../src/document/selectedRun.ts';
import { stubWorkers } from './inThreadWorkers.ts';
import { catalog, findExample } from './tweaks.ts';

stubWorkers();

async function openExample(id: string) {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await controller.open(findExample(id).document, { time: 0 });
  const settle = () => new Promise<void>((resolve) => controller.afterEdits(resolve));
  await settle();
  const readAll = (path: string) =>
    runsOf(controller.state.document).map((run) => settingsOf(catalog, run)(path));
  return { controller, settle, readAll };
}

it('Try shows its change on the slider, if that run has the setting for itself', async () => {
  const { controller } = await openExample('bandit-strategies');
  const { action } = findExample('bandit-strategies');
  selectRun(controller, 1);
  expect(readControl(controller.state, 'learner.epsilon')?.run).toBe(1);
  await tryAction(controller, action!);
  expect(readControl(controller.state, 'learner.epsilon')?.value).toBe(action!.set!['learner.epsilon']);
});

it('Try leaves it selected, if it shares the setting', async () => {
  const { controller } = await openExample('gossip');
  selectRun(controller, 1);
  await tryAction(controller, findExample('gossip').action!);
  expect(locateSelected(controller.state.document)).toBe(1);
});

it('a switch shows and sets what that run has for itself', async () => {
  const { controller, settle, readAll } = await openExample('hidden-picture');
  const liars = controller.state.document.display!.obstacles!.find(({ label }) => label === 'Liars')!;
  keepRun(controller);
  await settle();
  await flip(controller, liars, true);
  setLinked(controller, 1, true);
  await settle();
  selectRun(controller, 1);
  expect(readSwitch(controller.state, liars)).toBe(false);
  await flip(controller, liars, true);
  expect(readAll(liars.path)).toEqual([true, true]);
  await flip(controller, liars, false);
  expect(readAll(liars.path)).toEqual([true, false]);
});

it.each([
  ['erasure-coding', 'remedies.0.spares', 2],
  ['specialists', 'population.own', 0.9],
  ['majority-vote', 'architecture.correlation', 0.5],
  ['larger-tasks', 'environment.chainSteps', 8],
])('on %s, a rival loses its name when a slider changes what the name says', async (id, path, value) => {
  const { controller } = await openExample(id);
  const readLabels = () => runLabels(catalog, controller.state.document);
  const drag = () => setRunParameter(controller, readControl(controller.state, path)!, value);
  const [first, rival] = readLabels();
  await drag();
  expect(readLabels()).toEqual([first, rival]);
  selectRun(controller, 1);
  await drag();
  expect(readLabels()[0]).toBe(first);
  expect([first, rival, 'Kept']).not.toContain(readLabels()[1]);
});
