import { encodeLink } from '../../../src/document/links/link.ts';
import { fiveDesigns } from '../../helpers/fiveDesigns.ts';
import { expect, test } from '../playground/fixture.ts';

test('a click on a row of a comparison shows that run alone', async ({ playground, page }) => {
  await playground.open(encodeLink(fiveDesigns));
  const rows = page.getByRole('figure', { name: 'Comparison' }).getByRole('img');
  await expect(rows).toHaveAccessibleName(/Hybrid, 4 agents/);
  const { width = 0, height = 0 } = (await rows.boundingBox()) ?? {};
  await rows.click({ position: { x: width / 2, y: 0.9 * height } });
  await expect(playground.picker('Architecture')).toHaveValue('hybrid');
  await expect(rows).toBeHidden();
});
