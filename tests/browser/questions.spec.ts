import { readFileSync } from 'node:fs';
import { loadLink } from '../../src/document/links/load.ts';
import type { Page } from '@playwright/test';
import { findings } from './axe.ts';
import { expect, test } from './lab.ts';
import { readLink } from './readLink.ts';

// Runs start paused, which keeps these tests cheap.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

const slider = (page: Page, name: string) => page.getByRole('slider', { name, exact: true });

test('a question asks for a guess, answers it, and remembers it @quick', async ({ lab, page }) => {
  await lab.open('leader');
  await expect(page.getByRole('img', { name: /^Network/ })).toHaveCount(3);
  await expect(page.getByRole('region', { name: 'Details' })).toBeHidden();
  await expect(lab.answer).toBeHidden();
  await page
    .getByRole('group', { name: 'Guess first' })
    .getByRole('button', { name: 'Timeout 1–2 s' })
    .click();
  await expect(lab.answer).toContainText(
    /Timeout 150–300 ms beats.*You guessed Timeout 1–2 s with 9 servers: wrong/,
  );
  await lab.button('Method').click();
  await expect(page.getByRole('dialog')).toContainText(/confidence interval.*Explanation and assumptions/);
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(/#v2\./);
  await page.reload();
  await expect(lab.answer).toContainText('You guessed Timeout 1–2 s');
});

test('the address of a question gives the command line the run on screen', async ({ lab, page }) => {
  const { seed } = JSON.parse(readFileSync('public/answers/leader.json', 'utf8'));
  await lab.open('leader?agents=5');
  await expect(page).toHaveURL(new RegExp(`#leader\\?agents=5&seed=${seed}$`));
  await lab.open('leader');
  await expect(page).toHaveURL(/guess=first/);
  expect(loadLink(page.url()).document.scenario.seed).toBe(seed);
  await page.reload();
  await expect(page.getByRole('group', { name: 'Guess first' })).toBeVisible();
});

test('a point on the axis and a value can be guessed, also on a phone', async ({ lab, page }) => {
  await lab.open('liars');
  await lab.button('7').click();
  await expect(lab.answer).toContainText(/hurt PBFT beyond 3.*too high/);
  await page.setViewportSize({ width: 390, height: 844 });
  await lab.open('one-point');
  await page.getByRole('textbox', { name: 'Your guess value' }).fill('1');
  await page.keyboard.press('Enter');
  expect(await findings(page)).toEqual([]);
  await lab.button('Reveal the answer').click();
  await expect(lab.answer).toContainText(/You guessed 1%.*too low/);
  expect(await lab.overflow()).toBe(0);
});

test('a cell of the map sets every run, and the curve is one choice away', async ({ lab, page }) => {
  await lab.open('leader?agents=5&scale=map');
  await page.getByRole('option', { name: /^Network latency: 150 ms.* with 13 servers/ }).click();
  await expect(lab.answer).toContainText(/Timeout 1–2 s beats/);
  await expect(page).toHaveURL(/#v2\./);
  const document = await readLink(page.url());
  const expected = { scenario: { agents: 13, network: { meanSeconds: 0.15 } } };
  expect([document, ...document.pinned]).toMatchObject([expected, expected, expected]);
  await lab.button('Curve').click();
  await expect(page.getByRole('figure', { name: /Time without a leader against Servers/ })).toBeVisible();
  expect(await findings(page)).toEqual([]);
});

test('a value beyond the presets is measured in the page, until a preset is chosen again', async ({
  lab,
  page,
}) => {
  await lab.open('one-point?many=10&scale=run&door=change');
  const finished = lab.answer.locator('[data-stale=false]');
  const before = await finished.innerText();
  await page.getByRole('searchbox', { name: 'Find a parameter' }).fill('packet loss');
  const field = page.getByRole('textbox', { name: 'Packet loss value' });
  await field.fill('50%');
  await field.press('Enter');
  await expect(finished).not.toHaveText(before, { timeout: 45_000 });
  await lab.button('Done').click();
  await expect(page.getByText('Modified.')).toBeVisible();

  await lab.open('gossip?agents=8&network.loss=0.03');
  await expect(slider(page, 'Packet loss')).toHaveAttribute('aria-valuetext', '3%');
  await slider(page, 'Packet loss').press('ArrowRight');
  await expect(slider(page, 'Packet loss')).toHaveAttribute('aria-valuetext', '5%');
  await expect(page.getByText('Modified.')).toBeHidden();
});

test('a link with invalid parts says why and opens the rest', async ({ lab, page }) => {
  await lab.open('leader?agents=6&delay=0.05&protocol.id=pbft&network.loss=7');
  for (const text of ['agents: 6; expected one of', 'protocol.id was left out', 'network.loss: 7'])
    await expect(page.getByRole('main')).toContainText(text);
  await expect(slider(page, 'Network latency')).toHaveAttribute('aria-valuetext', '50 ms');
  await expect(lab.answer).toContainText(/Timeout .* beats Timeout/);
});

test('an embedded question offers only its views and controls', async ({ lab, page, address }) => {
  await page.goto(`${address}?embed&views=curve&controls=lost#gossip?agents=8`);
  await expect(lab.answer).toContainText(/Broadcast.* beats Gossip|Gossip beats/);
  await expect(page.getByRole('slider')).toHaveAccessibleName('Packet loss');
  await expect(page.getByRole('tab')).toHaveCount(0);
});
