import { expect, it, vi } from 'vitest';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import type { ScalingSetup } from '../../../src/findings/points/setup.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import { fakeController } from './fakeController.ts';
import { catalog, tweak } from './tweaks.ts';

// The store of results sizes its pool of workers when it is imported.
vi.stubGlobal('navigator', { hardwareConcurrency: 2 });
const { SetupFeed } = await import('../../../src/app/playground/store/experiment/setupFeed.ts');
vi.unstubAllGlobals();

it('a plan that arrives late does not replace that of a newer document', async () => {
  const { controller, store } = fakeController({ edits: [], appliedCommands: 0 });
  const document = { ...blankDocument, view: { duration: 10 } };
  store.setState({ catalog, document, opened: document });
  const pending: (() => Promise<void>)[] = [];
  const prepare = (_: unknown, planned: PlaygroundDocument) =>
    new Promise<ScalingSetup>((resolve) => {
      pending.push(async () => {
        resolve(await runnerFor(planned).setUp(planned));
        await new Promise((next) => setTimeout(next));
      });
    });
  const feed = new SetupFeed(controller, prepare);
  const unsubscribe = feed.subscribe(() => {});
  store.setState({ document: tweak(document, 'protocol.fanout', 3) });
  const [older, newer] = pending;
  await newer();
  const shown = feed.getSnapshot().scaling;
  expect(shown).toMatchObject({ isCurrent: true, document: { scenario: { protocol: { fanout: 3 } } } });
  await older();
  expect(feed.getSnapshot().scaling).toBe(shown);
  expect(pending).toHaveLength(2);
  unsubscribe();
});
