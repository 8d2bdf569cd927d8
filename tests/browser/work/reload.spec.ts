/** Makes each kind of edit, and reloads at once. */
import type { Locator, Page } from '@playwright/test';
import { reachParameter } from '../../../src/node/generate/screenshots/controls.ts';
import { holdWorkerMessages } from '../holdWorkerMessages.ts';
import { expect, type PlaygroundDriver, test } from '../playground/fixture.ts';
import { stepNameIn } from './kinds.ts';

interface Edit {
  name: string;
  start: string;
  /** Brings the control on screen. */
  prepare?(app: PlaygroundDriver): Promise<void>;
  /** Makes the edit for the nth time, from 1, and waits for nothing. */
  make(app: PlaygroundDriver, turn: number): Promise<unknown>;
  shows(app: PlaygroundDriver, turn: number): Promise<void>;
}

async function enter(field: Locator, text: string): Promise<void> {
  await field.fill(text);
  await field.press('Enter');
}

const ringBox = (page: Page): Locator =>
  page.getByRole('group', { name: 'Compare' }).getByRole('row', { name: /^Ring/ }).getByRole('checkbox');
const firstRun = (page: Page): Locator => page.locator('.playground-run-name').getByRole('button').first();
const network = ({ view }: PlaygroundDriver): Locator =>
  view.getByRole('img', { name: /^Network of/ }).first();
const topologies = ['Ring', 'Star'];
const talks = ['Hub', 'Gossip'];
const pressedTalk = (page: Page): Locator =>
  page.locator('.button-row [aria-pressed=true]').filter({ hasText: /^(Hub|Gossip)$/ });
const roleTime = (page: Page): Locator => page.getByRole('group', { name: 'Reviewer' }).locator('.role-time');

async function unfoldRoles({ page }: PlaygroundDriver): Promise<void> {
  const table = page.locator('details.roles');
  if ((await table.getAttribute('open')) === null) await table.locator('summary').click();
}

const edits: readonly Edit[] = [
  {
    name: 'a value that restarts the run',
    start: 'playground?example=raft',
    make: (app, turn) => enter(app.field('Agents'), String(6 + (turn % 4))),
    shows: (app, turn) => expect(app.field('Agents')).toHaveValue(String(6 + (turn % 4))),
  },
  {
    name: 'a selected design',
    start: 'playground?example=team-designs',
    make: ({ page }) => firstRun(page).click(),
    shows: ({ page }, turn) => expect(firstRun(page)).toHaveAttribute('aria-pressed', String(turn % 2 === 1)),
  },
  {
    name: 'a tick in Compare',
    start: 'playground?example=hidden-picture&compare=topology',
    make: ({ page }) => ringBox(page).click(),
    shows: ({ page }, turn) => expect(ringBox(page)).toBeChecked({ checked: turn % 2 === 1 }),
  },
  {
    name: 'a step of Your system',
    start: 'your-system',
    make: ({ page }, turn) => enter(stepNameIn(page), `Step ${turn}`),
    shows: ({ page }, turn) => expect(stepNameIn(page)).toHaveValue(`Step ${turn}`),
  },
  {
    name: 'a value during the run',
    start: 'playground?example=pbft',
    prepare: (app) => app.seek(0.2),
    make: (app, turn) => enter(app.field('Packet loss'), `${turn}%`),
    async shows(app, turn) {
      await app.seek(0.3);
      await expect(app.field('Packet loss')).toHaveValue(`${turn}%`);
    },
  },
  {
    name: 'a drawn agent',
    start: 'playground?example=scale-free-gossip',
    async prepare(app) {
      await app.click('Edit network');
      if (!/^Network of \d{1,2} /.test((await network(app).getAttribute('aria-label')) ?? ''))
        await app.click('Clear');
    },
    make: (app) => network(app).locator('..').press('a'),
    shows: (app, turn) => expect(network(app)).toHaveAccessibleName(new RegExp(`^Network of ${turn + 1} `)),
  },
  {
    name: 'a module',
    start: 'playground?example=scale-free-gossip',
    prepare: (app) => reachParameter(app.page, app.picker('Topology'), 'Topology'),
    make: (app, turn) => app.picker('Topology').selectOption(topologies[turn % 2]),
    async shows(app, turn) {
      await reachParameter(app.page, app.picker('Topology'), 'Topology');
      await expect(app.picker('Topology').locator(':checked')).toHaveText(topologies[turn % 2]);
    },
  },
  {
    name: 'a row of a design',
    start: 'playground?example=design-a-team',
    make: (app, turn) => app.button(talks[turn % 2]).click(),
    shows: ({ page }, turn) => expect(pressedTalk(page)).toHaveText(talks[turn % 2]),
  },
  {
    name: 'a role’s time',
    start: 'playground?example=strong-model',
    prepare: unfoldRoles,
    make: ({ page }, turn) => enter(roleTime(page), `${100 + turn} s`),
    async shows(app, turn) {
      await unfoldRoles(app);
      await expect(roleTime(app.page)).toHaveValue(`${100 + turn} s`);
    },
  },
  {
    name: 'a pasted pipeline',
    start: 'your-system',
    make: ({ page }, turn) =>
      stepNameIn(page).evaluate((field, text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', text);
        field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      }, `Ask ${turn}\t1 min\nAnswer\t2 min`),
    shows: ({ page }, turn) => expect(stepNameIn(page)).toHaveValue(`Ask ${turn}`),
  },
];

/** The old page lives on while the new one is on its way, long enough for its address to change. */
async function reloadWithKey(page: Page): Promise<void> {
  await page.route(
    ({ pathname }) => pathname.endsWith('/'),
    async (route) => {
      await new Promise((resolve) => setTimeout(resolve, 700));
      await route.continue();
    },
    { times: 1 },
  );
  const loaded = page.waitForEvent('load');
  await page.evaluate(() => {
    location.reload();
    setTimeout(
      () => document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Shift', bubbles: true })),
      50,
    );
  });
  await loaded;
}

const hardships = [
  'a worker that never answers',
  'a key during the reload',
  'a slow processor',
  'none',
] as const;

async function editAndReload(app: PlaygroundDriver, edit: Edit, turn: number, shift = 0): Promise<void> {
  const { page } = app;
  const hardship = hardships[(turn + shift) % hardships.length];
  await edit.prepare?.(app);
  const session = hardship === 'a slow processor' ? await page.context().newCDPSession(page) : undefined;
  await session?.send('Emulation.setCPUThrottlingRate', { rate: 6 });
  if (hardship === 'a worker that never answers') await holdWorkerMessages(page);
  await edit.make(app, turn);
  await (hardship === 'a key during the reload' ? reloadWithKey(page) : page.reload({ waitUntil: 'commit' }));
  await session?.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  await app.settle();
  await test.step(`try ${turn}, with ${hardship}`, () => edit.shows(app, turn));
}

for (const [position, edit] of edits.entries()) {
  test(`${edit.name} survives a reload`, async ({ playground: app }) => {
    await app.open(edit.start);
    await editAndReload(app, edit, 1, position + 3);
  });

  test(`${edit.name} survives 20 reloads`, { tag: '@all' }, async ({ playground: app }) => {
    test.setTimeout(600_000);
    await app.open(edit.start);
    for (let turn = 1; turn <= 20; turn++) await editAndReload(app, edit, turn);
  });
}
