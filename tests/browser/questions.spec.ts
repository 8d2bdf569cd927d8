import { loadLink } from '../../src/document/links/load.ts';
import { translateQuestion } from '../../src/document/links/translateQuestion.ts';
import type { Page } from '@playwright/test';
import { findings } from './axe.ts';
import { expect, test } from './lab.ts';
import { readLink } from './readLink.ts';

// Runs start paused, which keeps these tests cheap.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

const slider = (page: Page, name: string) => page.getByRole('slider', { name, exact: true });

test('a bare question opens with its runs, shows its answer on request, and keeps both in a link @quick', async ({
  lab,
  page,
}) => {
  await lab.open('leader');
  await expect(page.getByRole('img', { name: /^Network/ })).toHaveCount(3);
  await expect(page).toHaveURL(/guess=first/);
  await page.reload();
  await expect(lab.button('Show the answer')).toBeVisible();
  await expect(page.locator('.playground-result')).toHaveCount(0);
  await lab.button('Show the answer').click();
  await expect(lab.finding).toContainText(/Timeout 150–300 ms beats/);
  await expect(page).toHaveURL(/#v2\./);
  const shown = page.url();
  await slider(page, 'Servers').press('ArrowRight');
  await expect(page).not.toHaveURL(shown);
  await page.reload();
  await expect(slider(page, 'Servers')).toHaveAttribute('aria-valuetext', '13');
  await expect(lab.finding).toContainText(/Timeout 150–300 ms beats/);
});

test('the address of a question gives the command line the run on screen', async ({ lab, page }) => {
  const { seed } = translateQuestion('leader').document.scenario;
  await lab.open('leader?agents=5');
  await expect(page).toHaveURL(new RegExp(`#leader\\?agents=5&seed=${seed}$`));
  await lab.open('leader');
  await expect(page).toHaveURL(/guess=first/);
  expect(loadLink(page.url()).document.scenario).toMatchObject({ seed, agents: 9 });
});

test('a cell of the map sets every run, and the curve is one choice away', async ({ lab, page }) => {
  await lab.open('leader?agents=5&scale=map');
  await page.getByRole('option', { name: /^Network latency: 150 ms.* with 13 servers/ }).click();
  await expect(page).toHaveURL(/#v2\./);
  const document = await readLink(page.url());
  const expected = { scenario: { agents: 13, network: { meanSeconds: 0.15 } } };
  expect([document, ...document.pinned]).toMatchObject([expected, expected, expected]);
  await lab.button('Curve').click();
  await expect(page.getByRole('img', { name: /Time without a leader against Servers/ })).toBeVisible();
  expect(await findings(page)).toEqual([]);
});

test('a link may set a value between the presets, and open all parameters', async ({ lab, page }) => {
  await lab.open('gossip?agents=8&network.loss=0.03');
  await expect(slider(page, 'Packet loss')).toHaveAttribute('aria-valuetext', '3%');
  await slider(page, 'Packet loss').press('ArrowRight');
  await expect(slider(page, 'Packet loss')).toHaveAttribute('aria-valuetext', '5%');
  await lab.open('one-point?many=10&scale=run&door=change');
  await expect(page.getByRole('searchbox', { name: 'Find a parameter' })).toBeVisible();
});

test('a link with invalid parts says why and opens the rest', async ({ lab, page }) => {
  await lab.open('leader?agents=6&delay=0.05&protocol.id=pbft&network.loss=7');
  for (const text of ['agents: 6; expected one of', 'protocol.id was left out', 'network.loss: 7'])
    await expect(page.getByRole('main')).toContainText(text);
  await expect(slider(page, 'Network latency')).toHaveAttribute('aria-valuetext', '50 ms');
  await expect(lab.finding).toContainText(/Timeout .* beats Timeout/);
});

test('an embedded question offers only its views and controls', async ({ lab, page, address }) => {
  await page.goto(`${address}?embed&views=curve&controls=lost#gossip?agents=8`);
  await expect(lab.finding).toContainText(/Broadcast.* beats Gossip|Gossip beats/);
  await expect(page.getByRole('slider')).toHaveAccessibleName('Packet loss');
  await expect(page.getByRole('tab')).toHaveCount(0);
});
