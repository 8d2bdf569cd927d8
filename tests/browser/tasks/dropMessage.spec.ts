import { expect, keysOf, test } from '../playground/fixture.ts';

test('a message is picked in the sequence diagram and dropped, and its card stays put', async ({
  playground,
  page,
}) => {
  await playground.openExample('raft');
  await playground.choose('Add chart', 'world.dropped');
  await playground.show('Sequence');
  await playground.seek(0.3);
  await playground.click('Fit');
  await playground.click(/^Messages:/);
  await page.getByRole('checkbox', { name: 'Heartbeat', exact: true }).uncheck();
  await page.keyboard.press('Escape');
  const canvas = playground.view.getByRole('img', { name: /^Sequence diagram/ });
  await expect(canvas).not.toHaveAccessibleName(/Heartbeat: |Dropped/);

  // Near the bottom edge, the card's height decides on which side of the arrow it goes.
  const plot = await canvas.boundingBox();
  if (!plot) throw new Error('The diagram is not shown.');
  // A click has whole coordinates, so at an arrow's edge it could miss what a move between pixels has found.
  const y = Math.round(plot.y + 0.72 * plot.height);
  let x = Math.round(plot.x + 0.2 * plot.width);
  while ((await playground.view.getByRole('tooltip').count()) === 0 && x < plot.x + plot.width) {
    x += 6;
    await page.mouse.move(x, y);
  }
  await page.mouse.click(x, y);
  const card = playground.view.getByRole('group');
  await expect(card).toContainText(/delivered after.*term: 1/i);

  const drop = card.getByRole('button', { name: 'Drop message' });
  const button = await drop.boundingBox();
  if (!button) throw new Error('The card has no Drop button.');
  await page.mouse.move(button.x + button.width / 2, button.y + button.height / 2, { steps: 8 });
  expect(await drop.boundingBox()).toEqual(button);
  await page.mouse.down();
  await page.mouse.up();
  await expect(canvas).toHaveAccessibleName(/Dropped: 1/);
  await expect(keysOf(canvas)).toBeFocused();
  await playground.seek(0.4);
  expect(await playground.lastValue('Messages dropped')).toBe(1);

  await keysOf(canvas).press('ArrowRight');
  await expect(card).toContainText('Sent at');
});
