import type { Page } from '@playwright/test';
import { expect, test } from './playground/fixture.ts';

/** Returns a function that gives everything that the page's live region has said since this call. */
async function listen(page: Page): Promise<() => Promise<string[]>> {
  const heard = await page.locator('.live-region').evaluateHandle((region) => {
    const texts: string[] = [];
    const observer = new MutationObserver(() => region.textContent && texts.push(region.textContent));
    observer.observe(region, { childList: true, characterData: true, subtree: true });
    return texts;
  });
  return () => heard.jsonValue();
}

test('the headline has a tooltip only under the pointer', { tag: '@all' }, async ({ playground, page }) => {
  await playground.openExample('commons');
  const headline = page.locator('.playground-result');
  await expect(headline).toContainText('boats');
  await expect(headline).toHaveAccessibleDescription('');
  await headline.hover();
  await expect(headline).toHaveAttribute('title', /^From finished runs/);
});

for (const [example, names] of [
  ['gossip', ['Gossip', 'Broadcast']],
  ['team-designs', ['Team', 'Single agent']],
] as const)
  test(`each run of ${example} has a heading`, { tag: '@all' }, async ({ playground, page }) => {
    await playground.openExample(example);
    for (const name of names) await expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
  });

test('a crash is answered by what it did to each run', async ({ playground, page }) => {
  await playground.openExample('gossip');
  await expect(page.getByRole('toolbar').first()).toHaveAccessibleName(/on average/);
  const heard = await listen(page);
  await page.getByRole('toolbar').first().press('ArrowRight');
  await playground.click('Crash');
  await expect
    .poll(heard)
    .toContainEqual(
      expect.stringMatching(
        /Gossip: .* reached now\. Before your action: 1\.6\ss until all know.* Broadcast: /,
      ),
    );
});

test('a challenge’s verdict is one announcement, and stands in no other live region', async ({
  playground,
  page,
}) => {
  await playground.open('lessons/gossip/5');
  const heard = await listen(page);
  await playground.click('Check');
  await expect
    .poll(heard)
    .toContainEqual(expect.stringMatching(/^Not solved yet\. Coverage: \d+%\. Goal: at least 99%\./));
  await playground.click('Check');
  await playground.click('Show a solution');
  const solved = async () => (await heard()).filter((text) => text.startsWith('Solved. Late rounds'));
  await expect.poll(solved).toHaveLength(1);
  await expect(page.getByRole('group', { name: 'Challenge' }).locator('[aria-live]')).toHaveCount(0);
});

test('a slide of a playing run is announced as saved, and not as a pause', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await playground.open('playground?example=commons');
  await expect(page.getByRole('toolbar').first()).toHaveAccessibleName(/mean after/);
  const heard = await listen(page);
  await playground.click('Export');
  await playground.button('Slide').click();
  await expect.poll(heard).toEqual([expect.stringMatching(/^Saved .* slide\.$/)]);
  await playground.click('Pause');
  await expect.poll(heard).toContainEqual(expect.stringMatching(/^Paused\./));
});

test('Search points a screen reader at another option when the first result changes', {
  tag: '@all',
}, async ({ playground, page }) => {
  await playground.open();
  await page.keyboard.press('/');
  const field = page.getByRole('combobox', { name: 'Search' });
  const first = page.getByRole('listbox', { name: 'Results' }).getByRole('option').first();
  const ids = [];
  for (const [query, title] of [
    ['raft', /leader/],
    ['commons', /boats/],
  ] as const) {
    await field.fill(query);
    await expect(first.locator('strong')).toContainText(title);
    ids.push(await field.getAttribute('aria-activedescendant'));
    await expect(first).toHaveId(String(ids.at(-1)));
  }
  expect(ids[0]).not.toBe(ids[1]);
});
