import { readLink } from '../readLink.ts';
import { expect, test } from './fixture.ts';

test('a question’s curve can be dragged, and keeps its earlier line', async ({ playground, page }) => {
  await playground.open('leader?agents=5&scale=run');
  const curve = page.locator('.small-curve[aria-busy=false] [data-scrubs]');
  await curve.dragTo(curve, { sourcePosition: { x: 80, y: 60 }, targetPosition: { x: 295, y: 60 } });
  await expect(page.getByRole('slider', { name: 'Servers' })).toHaveAttribute('aria-valuetext', '25');
  await expect(curve).not.toContainText('Before');
  await page.getByRole('slider', { name: 'Network latency' }).press('ArrowRight');
  await expect(curve).toContainText('Before');
});

test('the curve is one click away from an agent’s card', { tag: '@all' }, async ({ playground, page }) => {
  await playground.open();
  await playground.choose('Inspect agent', 'Agent 0');
  await playground.click('Scaling curve');
  await expect(page.getByRole('figure', { name: / against Agents/ })).toBeInViewport({ ratio: 0.99 });
});

test('a typed title and description survive an edit and a link, until they are emptied', async ({
  playground,
  page,
}) => {
  await playground.openExample('raft');
  const automatic = await playground.title.innerText();
  const title = page.getByRole('textbox', { name: 'Title' });
  await playground.title.click();
  await title.fill('Week 3: <b>votes</b>');
  await page.getByRole('textbox', { name: 'Description' }).fill('Watch the leader.');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#v2\./);
  expect((await readLink(page.url())).view.about).toBe('Watch the leader.');
  await page.reload();
  await expect(playground.field('Agents')).toBeVisible();
  await playground.type('Agents', '7');
  await playground.button('Rename').press('Enter');
  await title.fill('A slip');
  await title.press('Escape');
  await expect(playground.title).toHaveText('Week 3: <b>votes</b>');
  await expect(playground.button('Rename')).toBeFocused();
  await page.keyboard.press('Enter');
  await title.fill('');
  await title.blur();
  await expect(playground.title).toHaveText(automatic);
  await expect(page.getByText('Watch the leader.')).toBeVisible();
});
