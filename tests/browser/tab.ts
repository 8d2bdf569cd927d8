/**
 * The tests of a Playwright worker take turns in one tab. It keeps the app's scripts downloaded and compiled, which
 * halves the cost of loading the app. Everything that the app or a test could observe is reset between tests.
 */
import { type Browser, type Page, test as base } from '@playwright/test';
import { BLANK_PATH } from './server.ts';

/** Methods of a page, its context, clock or coverage whose effect outlasts a reset. A call retires the tab. */
const LASTING_METHODS = [
  'addCookies',
  'addInitScript',
  'addLocatorHandler',
  'exposeBinding',
  'exposeFunction',
  'grantPermissions',
  'install',
  'newCDPSession',
  'newPage',
  'route',
  'routeFromHAR',
  'routeWebSocket',
  'setDefaultNavigationTimeout',
  'setDefaultTimeout',
  'setExtraHTTPHeaders',
  'setFixedTime',
  'setGeolocation',
  'setOffline',
  'setSystemTime',
  'startCSSCoverage',
  'startJSCoverage',
];
const LISTENED_EVENTS = ['console', 'dialog', 'download', 'filechooser', 'pageerror', 'request', 'response'];

/** A page in a new profile, with the current test's options. It logs violations of the security policy as errors. */
async function openPage(browser: Browser): Promise<Page> {
  const context = await browser.newContext();
  await context.addInitScript(() =>
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) =>
      console.error(`policy: ${violatedDirective} ${blockedURI}`),
    ),
  );
  return context.newPage();
}

export class Tab {
  readonly page: Page;
  private readonly address: string;
  private isRetired = false;

  private constructor(page: Page, address: string) {
    this.page = page;
    this.address = address;
  }

  /** Opens a tab that is reused only as long as it stays at `address`. */
  static async open(browser: Browser, address: string): Promise<Tab> {
    const page = await openPage(browser);
    const tab = new Tab(page, address);
    page.on('framenavigated', (frame) => (tab.isRetired ||= !frame.url().startsWith(address)));
    for (const owner of [page, page.context(), page.clock, page.coverage])
      for (const name of LASTING_METHODS) tab.retireOnCall(owner, name);
    return tab;
  }

  private retireOnCall(owner: object, name: string): void {
    const method: unknown = Reflect.get(owner, name);
    if (typeof method !== 'function') return;
    Reflect.set(owner, name, (...options: unknown[]) => {
      this.isRetired = true;
      return Reflect.apply(method, owner, options);
    });
  }

  /** Stops the app and erases its traces, or else closes the tab. Returns whether another test can use it. */
  async reset(): Promise<boolean> {
    const { page, address } = this;
    const context = page.context();
    const isPlain = !this.isRetired && !page.isClosed() && context.pages().length === 1;
    if (!isPlain || (await page.evaluate(() => document.fullscreenElement !== null))) {
      await context.close();
      return false;
    }
    for (const event of LISTENED_EVENTS) page.removeAllListeners(event);
    // The app saves its work as it is left, so the storage is cleared after that.
    await page.goto(address + BLANK_PATH);
    await page.evaluate(() => {
      localStorage.clear();
      sessionStorage.clear();
      window.name = '';
    });
    const session = await context.newCDPSession(page);
    const { origin } = new URL(address);
    await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
    await session.send('Page.resetNavigationHistory');
    await session.detach();
    await page.mouse.move(-1, -1);
    // The session above is not a lasting change.
    this.isRetired = false;
    return true;
  }
}

interface Options {
  /** Gives the test a new profile with an empty cache. Tests of loading and of stored data set it. */
  isFirstVisit: boolean;
}

export const test = base.extend<Options, { spareTabs: Tab[] }>({
  isFirstVisit: [false, { option: true }],
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's needs from this pattern
  spareTabs: [({}, use) => use([]), { scope: 'worker' }],
  page: async (
    { browser, spareTabs, isFirstVisit, hasTouch, serviceWorkers, viewport, colorScheme, reducedMotion },
    use,
  ) => {
    // These options cannot be changed in an open tab.
    if (isFirstVisit || hasTouch || serviceWorkers === 'allow') {
      const page = await openPage(browser);
      await use(page);
      return page.context().close();
    }
    const tab = spareTabs.pop() ?? (await Tab.open(browser, process.env.MURMURATION_ADDRESS ?? ''));
    if (viewport) await tab.page.setViewportSize(viewport);
    await tab.page.emulateMedia({
      colorScheme,
      reducedMotion,
      media: null,
      forcedColors: null,
      contrast: null,
    });
    await use(tab.page);
    if (await tab.reset()) spareTabs.push(tab);
  },
  context: ({ page }, use) => use(page.context()),
});
