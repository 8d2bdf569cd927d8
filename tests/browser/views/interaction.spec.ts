import { expect, keysOf, test } from '../playground/fixture.ts';

test('the network can be picked, dragged, panned, zoomed and fitted', async ({ playground, page }) => {
  await playground.openExample('fedavg');
  await playground.show('Network');
  await playground.showAlone();
  const canvas = playground.view.getByRole('img', { name: /^Network of/ });
  const [x, y] = await canvas.evaluate((element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    return [left + width / 2, top + height / 2];
  });
  const expectServerAt = async (dx: number, dy: number): Promise<void> => {
    await page.mouse.move(0, 0);
    await page.mouse.move(x + dx, y + dy);
    await expect(page.getByRole('tooltip').locator('strong')).toHaveText('Server');
  };
  const drag = async (fromX: number, dx: number, dy: number): Promise<void> => {
    await page.mouse.move(x + fromX, y);
    await page.mouse.down();
    await page.mouse.move(x + fromX + dx, y + dy, { steps: 2 });
    await page.mouse.up();
  };
  // D3 marks the canvas once the gestures have loaded.
  await expect.poll(() => canvas.evaluate((element) => '__zoom' in element)).toBe(true);
  await expectServerAt(0, 0);
  await drag(0, 80, 0);
  await expectServerAt(80, 0);
  await drag(-280, 0, 60);
  await expectServerAt(80, 60);
  await playground.click('Zoom in');
  await expectServerAt(128, 96);
  await playground.click('Fit');
  await page.mouse.click(x, y);
  await expect(playground.inspector.getByRole('heading', { level: 2 })).toHaveText('Server');
  await keysOf(canvas).press('ArrowRight');
  await expect(playground.inspector.getByRole('heading', { level: 2 })).toHaveText('Client 1');
});
