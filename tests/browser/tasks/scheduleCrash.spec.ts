import { findings } from '../axe.ts';
import { expect, test } from '../playground/fixture.ts';

test('a crash is scheduled, shown in advance, moved, and happens at its new time', async ({
  playground,
  page,
}) => {
  await playground.openExample('raft');
  await playground.inspect(2);
  await playground.click('Schedule');
  const dialog = page.getByRole('dialog', { name: 'Schedule' });
  await dialog.getByRole('textbox', { name: 'At', exact: true }).fill('1');
  await dialog.getByRole('textbox', { name: 'For', exact: true }).fill('500 ms');
  await playground.click('Add');
  await playground.click('Done');
  const marker = page.getByRole('slider', { name: /^Agent 2 crashe[sd]$/ });
  await expect(marker).toHaveAttribute('aria-valuetext', '1 s, for 0.5 s');

  // The timeline spans 3 s, and the slider is wider than it by one 14 px thumb.
  const timeline = await page.getByRole('slider', { name: 'Time', exact: true }).boundingBox();
  const pin = await marker.boundingBox();
  if (!timeline || !pin) throw new Error('The timeline is not shown.');
  await page.mouse.move(pin.x + 12, pin.y + 8);
  await page.mouse.down();
  await page.mouse.move(pin.x + 12 + (timeline.width - 14) / 3, pin.y + 8, { steps: 3 });
  await page.mouse.up();
  await expect(marker).toHaveAttribute('aria-valuenow', '2');
  await page.keyboard.press('Shift+ArrowRight');
  await expect(marker).toHaveAttribute('aria-valuenow', '2.1');

  // An earlier action, another seed and Reset all keep it.
  await playground.settle();
  await playground.seek(0.9);
  await playground.seek(0.2);
  await playground.click('Slow down');
  await playground.click('All parameters');
  await playground.click('Next seed');
  await playground.click('Reset');
  await expect(page.getByRole('slider', { name: /slow/ })).toHaveCount(0);
  for (const [seconds, status] of [
    [2.09, 'Running'],
    [2.11, 'Crashed'],
    [2.61, 'Running'],
  ] as const) {
    await playground.seek(seconds / 3);
    await expect(playground.detail('Status')).toHaveText(status);
  }

  await marker.press('Delete');
  await expect(marker).toHaveCount(0);
  await playground.settle();
  await playground.click('Undo');
  await expect(marker).toHaveAttribute('aria-valuenow', '2.1');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a button counts the actions while Try has the timeline’s place', async ({ playground, page }) => {
    await playground.openExample('raft');
    const count = playground.button('1 action on the timeline');
    await expect(count).toBeHidden();
    await page.getByRole('button', { name: /crash the leader/i }).tap();
    await count.tap();
    await expect(page.getByRole('table', { name: 'On the timeline' })).toContainText(/leader/);
  });

  test('a fault is moved by touch, and the link keeps its new time', { tag: '@all' }, async ({
    playground,
    page,
  }) => {
    await playground.openExample('partition');
    await playground.button('More').tap();
    const marker = page.getByRole('slider', { name: 'Network partition' });
    const start = Number(await marker.getAttribute('aria-valuenow'));
    const pin = await marker.boundingBox();
    if (!pin) throw new Error('The fault has no marker.');
    const touch = await page.context().newCDPSession(page);
    // The finger rests before it lifts. A flick would start a fling, and Chromium gives no click for a tap that ends one.
    const began = Date.now() / 1000 - 1;
    for (const [type, shift] of [
      ['touchStart', 0],
      ['touchMove', 20],
      ['touchMove', 40],
    ] as const)
      await touch.send('Input.dispatchTouchEvent', {
        type,
        timestamp: began + shift / 100,
        touchPoints: [{ x: pin.x + 12 + shift, y: pin.y + 8 }],
      });
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect.poll(async () => Number(await marker.getAttribute('aria-valuenow'))).toBeGreaterThan(start);
    await playground.settle();

    await marker.tap();
    const time = page.getByRole('textbox', { name: 'Time: Network partition' });
    await expect(time).toBeVisible();
    expect(await findings(page)).toEqual([]);
    const address = page.url();
    await time.fill('0.25');
    await time.press('Enter');
    await expect(page).not.toHaveURL(address);
    await page.reload();
    await playground.button('More').tap();
    await expect(marker).toHaveAttribute('aria-valuenow', '0.25');
  });
});
