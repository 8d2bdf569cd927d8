import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { costAxisOf } from '../../../src/findings/points/studies.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import { findExample } from '../../app/playground/tweaks.ts';

/** The path of the parameter, or the id of the cost, that the curve is drawn against. */
async function findAxis(document: PlaygroundDocument) {
  const { axis, variants, settings } = await runnerFor(document).setUp(document);
  return settings.against === costAxisOf(variants[0])?.id ? settings.against : axis.path;
}

it.each(examples.filter(({ document }) => document.view.scaling?.against))(
  'the curve of $id has the axis that it names',
  async ({ document }) => expect(await findAxis(document)).toBe(document.view.scaling?.against),
);

it('a stored document whose axis does not exist is drawn against the agents', async () => {
  const { document } = findExample('debate-or-vote');
  const scaling = { ...document.view.scaling, against: 'environment.calls' };
  expect(await findAxis({ ...document, view: { ...document.view, scaling } })).toBe('agents');
});
