import { expect, it } from 'vitest';
import { prepareShowcase } from '../../../src/app/playground/controls/store/showcase.ts';
import { runLabels } from '../../../src/document/lineup.ts';
import { partsOf } from '../../../src/document/options.ts';
import { chooseModule } from '../../../src/worker/playground/chooseModule.ts';
import { catalog } from '../../app/playground/tweaks.ts';
import { sampled } from '../../helpers/sample.ts';
import { readHeaders } from './headers.ts';

const hosted = (['faults', 'remedies'] as const).flatMap((family) =>
  partsOf(catalog, family).flatMap(({ id, listing }) =>
    listing?.shownOn ? { family, id, ...listing.shownOn } : [],
  ),
);

it.each(sampled(hosted, ({ id }) => id, 4))(
  '$id clearly matters on $example',
  async ({ family, id, example }) => {
    const document = (await prepareShowcase(catalog, family, id, chooseModule)) ?? expect.unreachable();
    expect(document.example).toBe(example);
    const { runs } = await readHeaders(document);
    const lead = expect.stringMatching(/^(Better|Faster|Cheaper|Fewer messages)$/);
    expect(runs.map(({ mark }) => mark)).toEqual(family === 'faults' ? [undefined, lead] : [lead, undefined]);
  },
);

it('ticks a topology on the start page, unless it is the visitor’s own graph', async () => {
  const document =
    (await prepareShowcase(catalog, 'topology', 'torus', chooseModule)) ?? expect.unreachable();
  expect([runLabels(catalog, document), document.view.compare]).toEqual([['Grid', 'Torus'], 'topology']);
  expect(await prepareShowcase(catalog, 'topology', 'given', chooseModule)).toBeUndefined();
});
