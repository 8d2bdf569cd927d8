import type { Page } from '@playwright/test';
import { expect, type PlaygroundDriver, test } from './fixture.ts';

/** On the start page, this agent is beside a liar. */
const NEIGHBOUR = 27;

const drawing = (playground: PlaygroundDriver) => playground.inspector.getByRole('img');
const heading = (playground: PlaygroundDriver) => playground.inspector.getByRole('heading', { level: 2 });
const timeChart = (page: Page) => page.getByRole('img', { name: /^Match .* against time/i });

async function select(playground: PlaygroundDriver, agent: number): Promise<void> {
  await playground.choose('Inspect agent', `Agent ${agent}`);
  await expect(heading(playground)).toHaveText(`Agent ${agent}`);
}

async function openWithLiars(playground: PlaygroundDriver, page: Page): Promise<void> {
  await playground.openExample('hidden-picture');
  await page.getByRole('switch', { name: 'Liars' }).check();
  await playground.settle();
  await playground.seek(0.5);
  await select(playground, NEIGHBOUR);
}

test('an agent’s card draws its decision, and its line joins the chart @quick', async ({
  playground,
  page,
}) => {
  await playground.openExample('hidden-picture');
  await playground.seek(0.3);
  await select(playground, NEIGHBOUR);
  await expect(drawing(playground)).toHaveAccessibleName(
    /^Sees \d+ pixels\. Hears 6 guesses\. Guesses .*% match/,
  );
  await expect(playground.inspector.getByRole('button', { name: /^A guess from Agent/ })).toHaveCount(6);
  await expect(timeChart(page)).toHaveAccessibleName(/Agent 27: from/);
  await expect(playground.detail('Status')).toBeHidden();
  await playground.click('Crash');
  await expect(drawing(playground)).toBeHidden();
  await expect(playground.inspector).toContainText(/down|crashed/);
  await playground.click('Close inspector');
  await expect(timeChart(page)).not.toHaveAccessibleName(/Agent 27: from/);
});

test('the selection stays when a remedy is switched, and shows the lie dropped', async ({
  playground,
  page,
}) => {
  await openWithLiars(playground, page);
  const lie = playground.inspector.getByRole('button', { name: /^A lie from/ });
  await expect(lie).not.toHaveAccessibleName(/dropped/);
  await page.getByRole('switch', { name: 'Drop outliers' }).check();
  await playground.settle();
  await playground.seek(0.9);
  await expect(heading(playground)).toHaveText('Agent 27');
  await expect(lie).toHaveAccessibleName(/dropped/);
});

test('a heard message opens by key, with what it changed, and leads back to its receiver', async ({
  playground,
  page,
}) => {
  await openWithLiars(playground, page);
  await playground.inspector.getByRole('button', { name: /^A lie from/ }).press('Enter');
  await expect(heading(playground)).toHaveText(/^Agent \d+ → Agent 27$/);
  await expect(heading(playground)).toBeFocused();
  await expect(drawing(playground)).toHaveAccessibleName(/^Without it .*Carries a lie.*With it/);
  await playground.click('Receiver');
  await expect(heading(playground)).toHaveText('Agent 27');
});

test('a message in flight can be followed until it is used', async ({ playground }) => {
  await playground.openExample('hidden-picture');
  const picture = playground.view.getByRole('toolbar').first();
  // Between two rounds, no message is in flight.
  let share = 0.3;
  await expect(async () => {
    await playground.seek(Number((share += 0.002).toFixed(3)));
    await picture.press('M');
    await expect(playground.inspector).toContainText('It is still on its way.', { timeout: 1000 });
  }).toPass({ intervals: [0], timeout: 45_000 });
  await playground.click('Run until it is used');
  await expect(playground.inspector).toContainText('averages it in');
  await expect(playground.button('Run until it is used')).toBeHidden();
});

test('hovering an agent says that a click looks inside', { tag: '@all' }, async ({ playground, page }) => {
  await playground.openExample('hidden-picture');
  const canvas = page.locator('.viz-network canvas');
  const position = { x: 30, y: 30 };
  await canvas.hover({ position });
  await expect(page.getByRole('tooltip')).toContainText('Click to look inside');
  await canvas.click({ position });
  await expect(heading(playground)).toHaveText('Agent 0');
  await expect(page.getByRole('tooltip')).toBeHidden();
});

test('the card describes an agent of the second pane', async ({ playground }) => {
  await playground.openExample('herding');
  await playground.seek(0.5);
  const pane = playground.view.getByRole('toolbar').last();
  await pane.press('ArrowRight');
  await pane.press('Enter');
  await expect(playground.inspector).toContainText('Independent forecasts');
  await expect(drawing(playground)).toHaveAccessibleName(/clue/);
});

test('the card and Why? replace each other, and a drag of the size brings the curve back', async ({
  playground,
  page,
}) => {
  const why = page.getByRole('button', { name: 'Why?', exact: true });
  await playground.openExample('hidden-picture');
  await why.click();
  await select(playground, 3);
  await expect(page.locator('.why-place')).toBeHidden();
  await expect(why).toBeHidden();
  await page.getByRole('slider', { name: 'Agents', exact: true }).press('ArrowLeft');
  await expect(why).toBeVisible();
  await expect(heading(playground)).toHaveText('Agent 3');
  await why.click();
  await expect(playground.inspector).toBeHidden();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a tap opens the card under the picture, which stays in place', async ({ playground, page }) => {
    await playground.openExample('hidden-picture');
    await playground.seek(0.3);
    const canvas = page.locator('.viz-network canvas');
    await expect(page.getByText('Tap an agent to look inside')).toBeVisible();
    const before = await canvas.boundingBox();
    await canvas.tap({ position: { x: 22, y: 15 } });
    await expect(drawing(playground)).toBeInViewport({ ratio: 1 });
    await expect(playground.inspector.getByRole('button', { name: 'Crash' })).toBeInViewport({ ratio: 1 });
    expect(await canvas.boundingBox()).toEqual(before);
    const card = await page.locator('.inspector-card').boundingBox();
    expect(card?.y).toBeGreaterThanOrEqual(before ? before.y + before.height : Infinity);
  });
});
