import { expect, it, onTestFinished, vi } from 'vitest';
import { openLink } from '../../../src/app/playground/files/store/editing.ts';
import { restoreExample } from '../../../src/app/playground/frame/store/restore.ts';
import { concealAnswer } from '../../../src/app/playground/host.ts';
import { PlaygroundController } from '../../../src/app/playground/store/controller.ts';
import { embedHost } from '../../../src/app/share/embedHost.ts';
import { MAX_QR_LENGTH, stageLink, withHiddenAnswer } from '../../../src/app/share/store/links.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { findShownColourPlaces } from '../../../src/document/colourPlaces.ts';
import { exampleLink } from '../../../src/document/links/exampleLink.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { translateQuestion } from '../../../src/document/links/translateQuestion.ts';
import { headingOf } from '../../../src/document/presentation.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { stubWorkers } from './inThreadWorkers.ts';

// The store of the user's work listens to the window as soon as it is imported.
vi.hoisted(() => vi.stubGlobal('window', new EventTarget()));
stubWorkers();

const hiddenLink = (document: PlaygroundDocument): string =>
  stageLink({ playground: withHiddenAnswer(document, true) });

async function open(link: string): Promise<PlaygroundController> {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await openLink(controller, link);
  return controller;
}

const openHidden = (id: string): Promise<PlaygroundController> =>
  open(hiddenLink(loadLink(exampleLink(id)).document));

it('gives every example a link that fits a QR code, and a heading with only its question and setup', () => {
  const catalog = describeCatalog();
  expect(examples).not.toHaveLength(0);
  for (const { id, document, question, description } of examples) {
    const link = hiddenLink(document);
    expect(link.length, id).toBeLessThan(MAX_QR_LENGTH);
    expect(headingOf(catalog, loadLink(link).document), id).toEqual({ title: question, description });
  }
});

it('singles out no design by its colour until the answer is shown', () => {
  const { document } = loadLink(exampleLink('doctors'));
  const countColours = (isHidden: boolean): number =>
    new Set(findShownColourPlaces(describeCatalog(), document, isHidden).slice(0, 2)).size;
  expect(countColours(true)).toBe(1);
  expect(countColours(false)).toBe(2);
});

it('opens at time 0, although the example starts where its result shows', async () => {
  expect((await open(exampleLink('doctors'))).clock.time).toBeGreaterThan(0);
  const controller = await openHidden('doctors');
  await controller.restart({ agents: 10 }, { play: true });
  expect(controller.clock.time).toBe(0);
  expect(controller.clock.status.getState().playing).toBe(false);
});

it('stays hidden through Restore, and stays shown through Undo', async () => {
  const controller = await openHidden('raft');
  await controller.restart({ agents: 7 });
  await restoreExample(controller);
  expect(controller.state.document.view.hidesAnswer).toBe(true);

  await controller.restart({ agents: 9 });
  controller.setView({ hidesAnswer: undefined });
  controller.moveInHistory('undo');
  await new Promise<void>((resolve) => controller.afterEdits(resolve));
  expect(controller.state.document.scenario.agents).not.toBe(9);
  expect(controller.state.document.view.hidesAnswer).toBeUndefined();
});

it('gives a picture to an embed that offers only results', () => {
  const { views } = concealAnswer(embedHost({ views: ['scaling', 'charts'] }));
  expect(views).toContain('network');
  expect(views).not.toContain('scaling');
  expect(concealAnswer(embedHost({ views: ['sequence', 'charts'] })).views).toEqual(['sequence']);
});

it.each([
  ['leader', true],
  ['leader?guess=first&seed=3', true],
  ['leader?agents=5', undefined],
])('hides the answer of the question %s: %s', (link, hidesAnswer) => {
  expect(translateQuestion(link).document.view.hidesAnswer).toBe(hidesAnswer);
});
