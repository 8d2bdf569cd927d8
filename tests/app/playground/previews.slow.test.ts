import { expect, it } from 'vitest';
import { buildPreview } from '../../../src/app/playground/preview/store/buildPreviews.ts';
import { formatPreview, parsePreview } from '../../../src/app/playground/preview/store/previews.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { catalog } from '../../helpers/demos.ts';

it.each(examples)('stores the preview of $id without loss', async ({ document }) => {
  const preview = await buildPreview(catalog, document);
  expect(parsePreview(formatPreview(preview))).toEqual(preview);
});

it('knows the length of every timeline without the engine', () => {
  expect(examples.filter(({ document }) => !document.view.duration).map(({ id }) => id)).toEqual([]);
});
