import { findings } from '../axe.ts';
import { readLink } from '../readLink.ts';
import { expect, keysOf, test } from './fixture.ts';

test('Each agent shows the hubs, selects both ways, follows the run, and is kept in the link', async ({
  playground,
  page,
}) => {
  const chart = playground.chart('Each agent');
  const bars = chart.getByRole('img', { name: /^One bar/ });
  await playground.openExample('scale-free-gossip');
  await playground.seek(0.7);
  await expect(bars).toHaveAccessibleName(/Messages received \(per second.*Highest: Agent 0 \(hub\)/);
  await expect(playground.chart('Coverage')).toHaveCount(0);
  expect(await findings(page)).toEqual([]);

  await keysOf(bars).focus();
  await page.keyboard.press('ArrowRight');
  await expect(chart.locator('[aria-live]')).toHaveText(/^Agent 0 \(hub\): .*\/s\. 1 of 200\.$/);
  await page.keyboard.press('Enter');
  await expect(playground.inspector.getByRole('heading', { level: 2 })).toHaveText('Agent 0');
  await expect(keysOf(bars)).toBeFocused();
  await playground.inspect(150);
  await expect(bars).toContainText('Agent 150:');
  await playground.inspector.getByRole('button', { name: /^Close/ }).click();

  await playground.type('Agents', '60');
  await expect(bars).toContainText('60 agents, sorted');
  await chart.getByRole('combobox').selectOption('Messages sent');
  await chart.hover();
  await chart.getByRole('button', { name: /^Export/ }).click();
  const rows = (await playground.download('Data as CSV')).trim().split('\n');
  expect(rows).toHaveLength(61);
  await expect
    .poll(() => readLink(page.url()))
    .toMatchObject({ view: { eachAgent: true, agentValue: 'world.sent' } });
  await page.reload();
  await expect(bars).toHaveAccessibleName(/Messages sent/);
  await playground.click('Each agent');
  await expect(chart).toHaveCount(0);
});

test('with a run of over 1,000 agents, all compared runs show totals', async ({ playground }) => {
  await playground.openExample('large-gossip');
  await playground.click('Each agent');
  await playground.seek(0.4);
  await expect(playground.chart('Each agent').getByRole('img', { name: /^One bar/ })).toHaveAccessibleName(
    /total since start.*10,000 agents\. Highest: .*1,000 agents\. Highest: .*100 agents\. Highest: /,
  );
});
