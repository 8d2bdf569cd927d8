import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { findExample } from '../../app/playground/tweaks.ts';
import { findings } from '../axe.ts';
import { expect, test } from './fixture.ts';

test('a rate shows the present up to the playhead, or the mean since the start', async ({ playground }) => {
  await playground.openExample('shared-learning');
  await playground.seek(0.5);
  const chart = playground.chart('Best option picked');
  await expect(chart).toContainText(/Learning curve.*last 5 steps/);
  await expect(chart.getByRole('img').first()).toHaveAccessibleName(/No communication: from .* at 31\./);
  expect(await playground.lastValue('Best option picked')).toBeGreaterThan(90);
  await playground.show('Charts');
  await playground.choose('Window', 'Window: since start');
  await expect(chart.locator('.viz-heading')).toContainText('since start');
  expect(await playground.lastValue('Best option picked')).toBeLessThan(80);
});

test('an outage and a recovery show in full', { tag: '@all' }, async ({ playground }) => {
  await playground.openExample('retry-storm');
  await playground.seek(0.6);
  expect(await playground.lastValue('Availability')).toBeLessThan(5);
  expect(await playground.lastValue('Availability', 'Retry budget')).toBeGreaterThan(90);
  await playground.choose('Add chart', 'environment.p99');
  expect(await playground.lastValue('p99 latency', 'Retry budget')).toBeLessThan(2);
});

test('a baseline plays in a pane of its own colour, and Try leaves the old run in grey', async ({
  playground,
  page,
}) => {
  await playground.openExample('retry-storm');
  await playground.seek(0.15);
  const panes = playground.view.getByRole('region');
  await expect(panes).toHaveText([/^No retry budget.*\d%/, /^Retry budget of 10%.*\d%/]);
  const [first, second] = await Promise.all([panes.first().boundingBox(), panes.last().boundingBox()]);
  expect([second?.x, second?.width]).toEqual([first?.x, first?.width]);
  expect(second?.height).toBeCloseTo(first?.height ?? 0, 0);
  const name = 'Retry budget of 10%';
  const colour = await panes
    .getByRole('button', { name, exact: true })
    .evaluate((one) => getComputedStyle(one).color);
  await expect(playground.chart('Availability').getByText(name, { exact: true })).toHaveCSS('fill', colour);
  await expect(panes.getByRole('list', { name: 'Legend' })).toHaveCount(0);
  await expect(page.locator('.playground-legend').getByRole('listitem').first()).toBeVisible();
  await expect(playground.chart('Availability')).toBeInViewport({ ratio: 0.99 });

  await playground.click(/^Try:/);
  await expect(playground.field('Queue per server')).toHaveValue('3');
  await expect(page.getByRole('button', { name: /^Applied:/ })).toBeDisabled();
  await playground.seek(0.5);
  expect(await findings(page)).toEqual([]);
  await expect(playground.chart('Retries per second')).toBeHidden();
  await playground.show('Charts');
  await expect
    .poll(() => playground.lastValue('Retries per second', 'Before: queue per server 20'))
    .toBeGreaterThan(50);
  const before = await playground.lastValue('Retries per second', 'Before: queue per server 20');
  expect(await playground.lastValue('Retries per second')).toBeLessThan(before / 2);
});

test('Try crashes the leader and pauses at the next election', async ({ playground, page }) => {
  await playground.openExample('raft');
  await playground.click(/^Try:/);
  await expect(page.getByRole('group', { name: 'Playback' })).toContainText('The leader crashed');
  await playground.button('Play').click();
  const status = page.getByRole('status', { name: 'Run status' });
  await expect(status).toContainText(/Paused: .* is elected leader for term [2-9]/);
  await playground.button('Play').click();
  await expect(status).not.toContainText('Paused');
});

test('a chart cuts off early values, zooms, and keeps its range in the link', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  const { document } = findExample('q-learning');
  // The example itself has a log scale, which cuts nothing off.
  await playground.open(encodeLink({ ...document, view: { ...document.view, ranges: {} } }));
  await playground.seek(1);
  const chart = playground.chart('Episode length');
  const topTick = chart.locator('.y-axis .tick').last();
  await expect(chart).toContainText('early values off scale');
  await chart.getByRole('button', { name: 'Show all' }).click();
  await expect(topTick).toHaveText(/^[3-9]00$/);

  const plot = chart.getByRole('img').first();
  await plot.dragTo(plot, { sourcePosition: { x: 100, y: 60 }, targetPosition: { x: 180, y: 62 } });
  await expect(chart.locator('.x-axis .tick').first()).not.toHaveText('0');
  await playground.click('Chart settings: Episode length');
  const range = chart.getByRole('textbox', { name: 'Y-range' });
  await range.fill('40 to 10');
  await range.press('Enter');
  await expect(chart).toContainText('expected two ascending numbers');
  await range.fill('10 to 40');
  await range.press('Enter');
  await expect(topTick).toHaveText('40');
  await expect.poll(() => JSON.stringify(loadLink(page.url()).document.view)).toContain('[10,40]');
  await page.reload();
  await expect(topTick).toHaveText('40');
  await chart.getByRole('button', { name: 'Reset zoom' }).click();
  await expect(chart.locator('.x-axis .tick').first()).toHaveText('0');
});

test('the clock and the charts both count steps', { tag: '@all' }, async ({ playground }) => {
  await playground.open('playground?module=learner.q-learning');
  await playground.click('Done comparing');
  await playground.seek(0.25);
  await expect(playground.clock).toHaveText(/^Step [1-9]/);
  await expect(playground.chart('Episode length')).toContainText('Step');
});

test('a compared picture takes its new run without being dimmed', async ({ playground, page }) => {
  await playground.openExample('majority-vote');
  const picture = page.locator('.playground-pane-picture').last();
  await expect(picture).toHaveAttribute('data-stale', 'false');
  const seen = await picture.evaluateHandle((element) => {
    const values: (string | null)[] = [];
    const observer = new MutationObserver(() => values.push(element.getAttribute('data-stale')));
    observer.observe(element, { attributeFilter: ['data-stale'] });
    return values;
  });
  await page.getByRole('slider', { name: 'Agents', exact: true }).press('End');
  await playground.settle();
  await expect(playground.button('Undo')).toBeEnabled();
  expect(await seen.jsonValue()).toEqual([]);
});
