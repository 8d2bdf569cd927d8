/** Takes every kind of work through everything that could lose it. */
import { readFile } from 'node:fs/promises';
import type { BrowserContext } from '@playwright/test';
import { watch } from '../lab.ts';
import { expect, PlaygroundDriver, test } from '../playground/fixture.ts';
import { openFromList, openList } from './fixture.ts';
import { type Kind, kinds } from './kinds.ts';

const columns = ['reload', 'full', 'tabs', 'blocked'] as const;
type Column = (typeof columns)[number];

/** These run in the page. */
const refusals = {
  full: (): void => {
    Storage.prototype.setItem = IDBObjectStore.prototype.put = () => {
      throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
    };
  },
  blocked: (): void => {
    const deny = (): never => {
      throw new DOMException('Access is denied for this document.', 'SecurityError');
    };
    for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get: deny });
    IDBFactory.prototype.open = deny;
  },
};

/** A scenario's address follows it with a short delay. */
async function make(app: PlaygroundDriver, kind: Kind, version: number): Promise<void> {
  const before = app.page.url();
  await kind.make(app, version);
  if (kind.isCopied) await expect(app.page).not.toHaveURL(before);
}

async function begin(app: PlaygroundDriver, kind: Kind): Promise<void> {
  await app.page.goto(`${process.env.MURMURATION_ADDRESS}#${kind.start}`);
  await (kind.start.startsWith('lessons') ? app.title.first().waitFor() : app.settle());
  await make(app, kind, 1);
}

async function openTab(
  context: BrowserContext,
  address: string,
  problems: string[],
): Promise<PlaygroundDriver> {
  const page = await context.newPage();
  watch(page, address, problems);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  return new PlaygroundDriver(page, address);
}

for (const [position, kind] of kinds.entries())
  test.describe(kind.name, () => {
    // An ordinary run takes the table's diagonal, which has every kind and every column.
    const cell = (column: Column) => ({ tag: columns[position % columns.length] === column ? [] : ['@all'] });

    test(
      'survives a reload, and an example opened on top of it',
      cell('reload'),
      async ({ playground: app, page }) => {
        await begin(app, kind);
        await page.reload();
        await kind.shows(app, 1);
        await app.open('playground?example=raft');
        await app.type('Agents', '7');
        await page.reload();
        await openFromList(app, kind.row);
        await kind.shows(app, 1);
        await expect((await openList(app)).filter({ hasText: kind.row })).toHaveCount(1);
      },
    );

    test('survives two tabs', cell('tabs'), async ({ playground: app, context, address, problems }) => {
      await begin(app, kind);
      const other = await openTab(context, address, problems);
      await other.page.goto(`${address}#examples`);
      await openFromList(other, kind.row);
      await kind.shows(other, 1);
      await make(other, kind, 2);
      await kind.shows(other, 2);
      await other.page.reload();
      if (!kind.isCopied) return kind.shows(app, 2);
      // The first tab still shows version 1, and changes it without knowing of version 2.
      await make(app, kind, 3);
      await app.page.reload();
      await kind.shows(app, 3);
      await other.page.reload();
      await kind.shows(other, 2);
      await openFromList(app, kind.row, 1);
      await kind.shows(app, 2);
    });

    for (const refusal of ['full', 'blocked'] as const)
      test(
        `is offered as a file if storage is ${refusal}`,
        cell(refusal),
        async ({ playground: app, page }) => {
          await page.addInitScript(refusals[refusal]);
          await begin(app, kind);
          const notice = page.getByRole('alert').filter({ hasText: 'cannot save your work' });
          await expect(notice).toHaveCount(1);
          await kind.shows(app, 1);
          const download = page.waitForEvent('download');
          await notice.getByRole('button', { name: 'Download' }).click();
          expect(await readFile(await (await download).path(), 'utf8')).toContain(kind.inFile);
          const question = page.waitForEvent('dialog');
          await page.close({ runBeforeUnload: true });
          expect((await question).type()).toBe('beforeunload');
          await (await question).accept();
        },
      );
  });

test('every kind survives a killed browser, and Download all into a fresh profile', async ({
  playground: fresh,
  playwright,
  launchOptions,
  address,
  problems,
}, info) => {
  test.setTimeout(240_000);
  const launch = () =>
    playwright.chromium.launchPersistentContext(info.outputPath('profile'), {
      ...launchOptions,
      serviceWorkers: 'block',
    });

  const killed = await launch();
  const first = await openTab(killed, address, problems);
  for (const kind of kinds) {
    await first.page.goto('about:blank');
    await begin(first, kind);
  }
  // Work is promised to be on disk within a second.
  await first.page.waitForTimeout(1000);
  const session = await killed.browser()?.newBrowserCDPSession();
  const { processInfo = [] } = (await session?.send('SystemInfo.getProcessInfo')) ?? {};
  const closed = killed.waitForEvent('close');
  // The storage service has a process of its own, which would otherwise finish its writes.
  for (const { id } of processInfo.toReversed()) process.kill(id, 'SIGKILL');
  await closed;

  const restarted = await launch();
  const app = await openTab(restarted, address, problems);
  await app.page.goto(`${address}#examples`);
  await expect(await openList(app)).toHaveCount(kinds.length);
  const [file] = await Promise.all([app.page.waitForEvent('download'), app.button('Download all').click()]);
  await file.saveAs(info.outputPath('all.json'));
  await restarted.close();

  await fresh.page.goto(`${address}#examples`);
  const rows = await openList(fresh);
  const [chooser] = await Promise.all([
    fresh.page.waitForEvent('filechooser'),
    fresh.button('Open a file').click(),
  ]);
  await chooser.setFiles(info.outputPath('all.json'));
  await expect(rows).toHaveCount(kinds.length);
  await fresh.page.keyboard.press('Escape');
  for (const kind of kinds) {
    await openFromList(fresh, kind.row);
    await kind.shows(fresh, 1);
  }
});

test('a program is offered as a file if only its scenario was refused', async ({ playground: app, page }) => {
  await page.addInitScript(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, text) {
      if (key.includes('.scenario.')) throw new DOMException('No room.', 'QuotaExceededError');
      setItem.call(this, key, text);
    };
  });
  const [kind] = kinds.filter(({ name }) => name === 'a program');
  await begin(app, kind);
  const download = page.waitForEvent('download');
  await page.getByRole('alert').getByRole('button', { name: 'Download' }).click();
  const { items } = JSON.parse(await readFile(await (await download).path(), 'utf8'));
  expect(items).toMatchObject([{ kind: 'program' }, { kind: 'scenario' }]);
  await expect(await openList(app)).toHaveText([/Not saved/]);
});

test('a refused storage goes unmentioned until a reader has answered', async ({ playground: app, page }) => {
  await page.addInitScript(refusals.blocked);
  await page.goto(`${process.env.MURMURATION_ADDRESS}#lessons/consensus/1`);
  const notice = page.getByRole('alert').filter({ hasText: 'cannot save your work' });
  const guess = page.getByRole('group', { name: 'Prediction' }).getByRole('button').first();
  for (const index of [2, 1]) await app.picker('Lesson step').selectOption({ index });
  await expect(guess).toBeVisible();
  await expect(notice).toHaveCount(0);
  await guess.click();
  await expect(notice).toHaveCount(1);
});

test('a row of progress opens its own learner’s answers', async ({ playground: app }) => {
  const [kind] = kinds.filter(({ name }) => name === 'progress in a lesson');
  await begin(app, kind);
  await openFromList(app, kind.row);
  await kind.shows(app, 1);
  await app.button('Start afresh').click();
  for (const version of [1, 2]) await make(app, kind, version);
  await kind.shows(app, 2);
  await openFromList(app, kind.row, 1);
  await kind.shows(app, 1);
});
