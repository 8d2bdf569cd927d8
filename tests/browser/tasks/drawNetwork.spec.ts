import type { Locator } from '@playwright/test';
import { murmuration } from '../../helpers/command.ts';
import { findings } from '../axe.ts';
import { reach } from '../../../src/node/generate/screenshots/controls.ts';
import { closeMenu, expect, keysOf, type PlaygroundDriver, test } from '../playground/fixture.ts';

/** A point of the picture, as shares of its width and height. */
type Spot = readonly [number, number];

const picture = ({ view }: PlaygroundDriver): Locator => view.getByRole('img', { name: /^Network of/ });
const editor = ({ page }: PlaygroundDriver): Locator => page.getByRole('group', { name: 'Network editor' });

async function locate(playground: PlaygroundDriver, [across, down]: Spot): Promise<{ x: number; y: number }> {
  const box = await picture(playground).boundingBox();
  if (!box) throw new Error('The network is not visible.');
  return { x: box.x + across * box.width, y: box.y + down * box.height };
}

/** A click for one spot, and a drag for several. Waits for the editor to report the outcome. */
async function trace(playground: PlaygroundDriver, spots: Spot[], outcome: string): Promise<void> {
  const { mouse } = playground.page;
  for (const [index, spot] of spots.entries()) {
    const { x, y } = await locate(playground, spot);
    await mouse.move(x, y);
    if (index === 0) await mouse.down();
  }
  await mouse.up();
  await expect(editor(playground)).toContainText(outcome);
}

async function startFromOneAgent(playground: PlaygroundDriver): Promise<void> {
  await playground.click('Edit network');
  await playground.click('Clear');
  await expect(picture(playground)).toHaveAccessibleName(/^Network of 1 agent/);
}

const CENTRE: Spot = [0.5, 0.5];
const LEFT: Spot = [0.2, 0.3];
const RIGHT: Spot = [0.8, 0.3];
const BOTTOM: Spot = [0.7, 0.8];
const AROUND_RIGHT: Spot[] = [
  [0.72, 0.1],
  [0.95, 0.1],
  [0.95, 0.5],
  [0.72, 0.5],
];

test('a network drawn by hand runs, and its link gives the same run in the CLI', async ({
  playground,
  page,
}) => {
  await playground.openExample('scale-free-gossip');
  await playground.click('Each agent');
  await startFromOneAgent(playground);
  await trace(playground, [CENTRE, LEFT], 'Added Agent 1, linked to Agent 0.');
  await trace(playground, [BOTTOM], 'Added Agent 2.');
  await trace(playground, [RIGHT], 'Added Agent 3.');
  await expect(page.locator('.playground-warning')).toHaveCount(0);
  await page.keyboard.type('Ana\n');
  await trace(playground, [BOTTOM], 'Renamed Agent 3 to Ana.');
  await trace(playground, [RIGHT], 'Renamed Agent 3 to Ana.');
  await expect(page.getByRole('textbox', { name: 'Agent name' })).toBeFocused();
  await page.keyboard.type('Ada');
  await trace(playground, [LEFT, RIGHT], 'Linked Agent 1 and Ada.');
  await trace(playground, [CENTRE, BOTTOM], 'Linked Agent 0 and Agent 2.');
  await page.getByRole('radio', { name: 'Erase' }).check();
  await trace(playground, [LEFT], 'Removed Agent 1.');
  await playground.click('Undo edit');
  await expect(picture(playground)).toHaveAccessibleName(/^Network of 4 agents/);
  await trace(playground, [BOTTOM], 'Removed Agent 2.');
  await page.getByRole('radio', { name: 'Partition' }).check();
  await trace(playground, AROUND_RIGHT, 'Cut off Ada from the rest.');
  await playground.click('Done editing');
  const agents = await reach(page, 'combobox', 'Inspect agent');
  await expect(agents.getByRole('option')).toHaveText(['Choose an agent', 'Agent 0', 'Agent 1', 'Ada']);

  await closeMenu(page);
  await playground.choose('Add chart', 'world.dropped');
  await playground.seek(0.5);
  await expect.poll(() => playground.lastValue('Coverage')).toBeCloseTo(66.7, 0);
  const dropped = await playground.lastValue('Messages dropped');
  expect(dropped).toBeGreaterThan(0);
  const seconds = Number.parseFloat((await playground.clock.textContent()) ?? '');
  // The address follows the page with a short delay.
  await expect(async () => {
    const { out } = await murmuration('run', page.url(), '--seconds', String(seconds));
    expect(out).toMatch(/environment\.spread +66\.66/);
    expect(out).toMatch(new RegExp(`world\\.dropped +${dropped} `));
  }).toPass({ timeout: 45_000 });
});

test('a network can be edited and partitioned by keyboard', { tag: '@all' }, async ({ playground, page }) => {
  const press = async (keys: string[], outcome: string): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
    await expect(editor(playground)).toContainText(outcome);
  };
  await playground.openExample('small-world-gossip');
  await (await reach(page, 'button', 'Edit network')).press('Enter');
  await expect(keysOf(picture(playground))).toBeFocused();
  await press(['Home', 'ArrowRight', 'Delete'], 'Removed Agent 1. “No shortcuts” keeps its own network.');
  await press(['Home', 'a'], 'Added Agent 100, linked to Agent 0.');
  await press(['l', 'Home', 'ArrowRight', 'l'], 'Linked Agent 100 and Agent 2.');
  await press(['Shift+ArrowDown'], 'Moved Agent 2.');
  await press(['End', 'ArrowDown', 'Delete'], 'Removed the link between Agent 100 and Agent 0.');
  await press(['End', 'F2', 'B', 'o', 'Enter'], 'Renamed Agent 100 to Bo.');
  expect(await findings(page)).toEqual([]);
  await page.getByRole('radio', { name: 'Draw' }).press('ArrowLeft');
  await keysOf(picture(playground)).press('Enter');
  await playground.button('Cut off marked').press('Enter');
  await expect(editor(playground)).toContainText('Cut off Bo from the rest.');
  await playground.button('Heal partition').press('Enter');
  await expect(editor(playground)).toContainText('Healed the network.');
  await playground.button('Done editing').press('Enter');
  await expect(playground.view.getByRole('region')).toHaveCount(2);
});

test.describe('on a phone', { tag: '@all' }, () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a network can be drawn and partitioned by touch', async ({ playground, page, lab }) => {
    const browser = await page.context().newCDPSession(page);
    const touch = async (spots: Spot[], outcome: string): Promise<void> => {
      for (const [index, spot] of spots.entries()) {
        const type = index === 0 ? 'touchStart' : 'touchMove';
        await browser.send('Input.dispatchTouchEvent', {
          type,
          touchPoints: [await locate(playground, spot)],
        });
      }
      await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
      await expect(editor(playground)).toContainText(outcome);
    };
    await playground.openExample('scale-free-gossip');
    await startFromOneAgent(playground);
    await touch([RIGHT], 'Added Agent 1.');
    await touch([CENTRE, RIGHT], 'Linked Agent 0 and Agent 1.');
    await page.getByRole('radio', { name: 'Partition' }).tap();
    await touch(AROUND_RIGHT, 'Cut off Agent 1 from the rest.');
    expect(await lab.overflow()).toBe(0);
  });
});
