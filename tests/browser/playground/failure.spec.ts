import { encodeLink } from '../../../src/document/links/link.ts';
import { fiveDesigns } from '../../helpers/fiveDesigns.ts';
import { expect, keysOf, test } from './fixture.ts';

test('a failed team task is explained on a click or a key', async ({ playground, page }) => {
  const { scenario } = fiveDesigns;
  const environment = { ...scenario.environment, parallelShare: 0, difficulty: 0.3, spread: 0.1 };
  const view = { main: 'environment', panel: 'Step results', pace: 8, duration: 2400 } as const;
  await playground.open(
    encodeLink({ scenario: { ...scenario, environment }, commands: [], pinned: [], view }),
  );
  await playground.seek(0.05);
  const picture = playground.view.getByRole('img').first();
  await expect(picture).toHaveAccessibleName(/Task \d+: Lost at handoff/);
  const outcomes = [...((await picture.getAttribute('aria-label')) ?? '').matchAll(/Task (\d+): ([\w ]+)/g)];
  const row = outcomes.findIndex(([, , outcome]) => outcome === 'Lost at handoff');
  // Rows are 22 px high, and follow the headings and the task in progress.
  await picture.click({ position: { x: 100, y: 68 + 22 * (row + 1) } });
  const sentence = 'State was lost at the handoff from Worker \\d to Worker \\d, which made step [35] wrong';
  await expect(picture).toHaveAccessibleName(
    new RegExp(`^Why did task ${outcomes[row][1]} fail\\?\\W+${sentence}`),
  );
  const graph = page.getByRole('figure', { name: 'Network' }).getByRole('img').first();
  await expect(graph).toHaveAccessibleName(new RegExp(sentence));

  await keysOf(picture).press('Escape');
  await expect(graph).toBeHidden();
  await keysOf(picture).press('w');
  const latest = outcomes.find(([, , outcome]) => outcome !== 'Solved')?.[1];
  await expect(picture).toHaveAccessibleName(new RegExp(`^Why did task ${latest} fail`));
  await playground.button('Play').click();
  await expect(picture).toHaveAccessibleName(/^\d+ agents?\. Step results/);
});
