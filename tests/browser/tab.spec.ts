import { expect, Lab, test } from './lab.ts';
import { Tab } from './tab.ts';

/** Runs in the page. */
const readTraces = async () => ({
  local: Object.keys(localStorage),
  session: Object.keys(sessionStorage),
  databases: (await indexedDB.databases()).map(({ name }) => name),
  caches: await caches.keys(),
  historyLength: history.length,
});

test('a shared tab keeps nothing of a test, and is closed after a lasting change', async ({
  browser,
  address,
}) => {
  const tab = await Tab.open(browser, address);
  const { page } = tab;
  await new Lab(page, address).open('lessons');
  await page.evaluate(async () => {
    addEventListener('pagehide', () => localStorage.setItem('late', 'yes'));
    sessionStorage.setItem('draft', 'yes');
    await new Promise((resolve) => indexedDB.open('documents').addEventListener('success', resolve));
    await caches.open('release');
  });
  expect(await page.evaluate(readTraces)).toMatchObject({ databases: ['documents'], caches: ['release'] });
  expect(await tab.reset()).toBe(true);
  expect(await page.evaluate(readTraces)).toEqual({
    local: [],
    session: [],
    databases: [],
    caches: [],
    historyLength: 1,
  });

  await page.addInitScript(() => localStorage.setItem('again', 'yes'));
  expect(await tab.reset()).toBe(false);
  expect(page.isClosed()).toBe(true);
});
