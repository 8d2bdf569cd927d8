import { expect, test } from './fixture.ts';

test('a design that is quick only by failing gets no mark, and its figure says so', async ({
  playground,
  page,
}) => {
  await playground.openExample('hot-service');
  await playground.show('Scaling');
  await playground.choose('Measure', 'Mean latency');
  await page.getByRole('slider', { name: 'Machines', exact: true }).press('Home');
  await expect(playground.view).toContainText(/At 3 machines, 7\d% of requests fail/);
  await playground.show('Run');
  await expect(page.locator('.playground-number').first()).toContainText(/but 7\d% of requests fail/);
  await expect(page.locator('.playground-mark')).toHaveCount(0);
});
