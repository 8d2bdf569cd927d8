import { findings } from '../axe.ts';
import { expect, test } from './fixture.ts';

const whole = { ratio: 0.99 };

test('a phone shows every tab, the picture and its curve, with the controls in a sheet', async ({
  playground,
  page,
  lab,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await playground.open();
  await expect(playground.chart('Optimal action rate')).toBeInViewport(whole);
  await expect(page.getByRole('tab', { name: 'Code' })).toBeInViewport(whole);
  await playground.show('Network');
  await expect(playground.chart('Optimal action rate')).toBeInViewport(whole);
  await playground.click('Controls');
  await playground.type('Agents', '30');
  await expect(playground.view.getByRole('img', { name: /30 agents/ })).toBeInViewport(whole);
  expect(await lab.overflow()).toBe(0);
  expect(await findings(page)).toEqual([]);
});

test('a low window shows the picture and Play together', async ({ playground, page, lab }) => {
  await playground.openExample('raft');
  const picture = playground.view.getByRole('img', { name: /^Network/ });
  for (const size of [
    { width: 844, height: 340 },
    { width: 640, height: 360 },
  ]) {
    await page.setViewportSize(size);
    await playground.click('Controls');
    await expect(picture).toBeInViewport(whole);
    await expect(playground.button('Play')).toBeInViewport(whole);
    expect((await picture.boundingBox())?.height).toBeGreaterThan(size.height / 2);
    expect(await lab.overflow()).toBe(0);
    await playground.click('Controls');
  }
});

test('the inspector neither covers nor shrinks a chart', { tag: '@all' }, async ({ playground }) => {
  for (const [example, name] of [
    ['raft', 'Committed commands'],
    ['small-world-gossip', 'Coverage'],
  ]) {
    await playground.openExample(example);
    const chart = playground.chart(name);
    const before = await chart.boundingBox();
    await playground.inspect(1);
    await expect(chart).toBeInViewport(whole);
    expect((await chart.boundingBox())?.width).toBe(before?.width);
  }
});
