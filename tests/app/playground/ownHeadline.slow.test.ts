import { expect, it, onTestFinished, vi } from 'vitest';
import { noticeStore } from '../../../src/app/common/store/notices.ts';
import { openLink } from '../../../src/app/playground/files/store/editing.ts';
import { PlaygroundController } from '../../../src/app/playground/store/controller.ts';
import { selectRun } from '../../../src/app/playground/store/pinning.ts';
import { tryAction } from '../../../src/app/playground/store/tryAction.ts';
import { keepRun } from '../../../src/app/playground/store/views.ts';
import { exampleLink } from '../../../src/document/links/exampleLink.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink, loadText } from '../../../src/document/links/load.ts';
import { encodeFile } from '../../../src/document/links/savedFile.ts';
import { stubWorkers } from './inThreadWorkers.ts';

// The store of the user's work listens to the window as soon as it is imported.
vi.hoisted(() => vi.stubGlobal('window', new EventTarget()));
stubWorkers();

const text = 'Ask <b>everyone</b> & wait';

const settle = (controller: PlaygroundController): Promise<void> =>
  new Promise((resolve) => controller.afterEdits(resolve));
const typedIn = ({ state }: PlaygroundController): string | undefined => state.document.view.headline?.text;
const findNotice = () => noticeStore.getState().notices.find(({ id }) => id === 'own-headline');

async function openTyped(): Promise<PlaygroundController> {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await openLink(controller, exampleLink('more-failures'));
  controller.setView({ headline: { text } });
  return controller;
}

const edits: Record<string, (controller: PlaygroundController) => unknown> = {
  'a slider': (controller) => controller.setParameter('agents', 4),
  'a live value': (controller) => controller.send({ do: 'set', path: 'network.loss', value: 0.2 }),
  Try: (controller) => tryAction(controller, { set: { agents: 6 } }),
  'a crash': (controller) => controller.send({ do: 'crash', agent: 1 }),
  'another run': keepRun,
  'a click on another design': (controller) => selectRun(controller, 1),
  'the curve’s seeds': (controller) => controller.setScaling({ seeds: 3 }),
  'an import, which starts other work': (controller) => {
    const { document } = controller.state;
    return controller.open({ ...document, scenario: { ...document.scenario, agents: 4 } });
  },
};

it.each(Object.keys(edits))('gives way after %s, and returns with Undo', async (name) => {
  const controller = await openTyped();
  const { scenario, commands, pinned, view } = controller.state.document;
  await edits[name](controller);
  await settle(controller);
  expect(typedIn(controller)).toBeUndefined();
  expect(findNotice()).toBeDefined();

  controller.moveInHistory('undo');
  await settle(controller);
  expect(controller.state.document).toMatchObject({ scenario, commands, pinned });
  expect(controller.state.document.view).toEqual(view);
  expect(findNotice()).toBeUndefined();
});

it('returns with its settings from the notice, even after further edits', async () => {
  const controller = await openTyped();
  const { scenario } = controller.state.document;
  await controller.restart({ agents: 4 });
  await controller.restart({ agents: 6 });
  findNotice()?.action?.run();
  await settle(controller);
  expect(typedIn(controller)).toBe(text);
  expect(controller.state.document.scenario).toEqual(scenario);
});

it('outlasts a change of view, and Undo takes back its typing', async () => {
  const controller = await openTyped();
  controller.setView({ main: 'scaling', title: 'Week 3' });
  controller.setScaling({ axes: 'log-x' });
  await controller.reset();
  expect(typedIn(controller)).toBe(text);

  const fresh = await openTyped();
  fresh.moveInHistory('undo');
  await settle(fresh);
  expect(typedIn(fresh)).toBeUndefined();
});

it('is stored in a link and a file, and survives another link with the same words', async () => {
  const controller = await openTyped();
  const { document } = controller.state;
  expect(loadText(encodeFile(document), 'saved.json').document.view.headline).toEqual({ text });
  await openLink(controller, encodeLink({ ...document, scenario: { ...document.scenario, agents: 4 } }));
  expect(typedIn(controller)).toBe(text);
});

it('opens a link without a headline that is too long, and says so', async () => {
  const { document } = loadLink(exampleLink('raft'));
  const loaded = loadLink(encodeLink({ ...document, view: { headline: { text: 'a'.repeat(1001) } } }));
  expect(loaded.document.view.headline).toBeUndefined();
  expect(loaded.notices.join()).toContain('view.headline');
});
