import { defineConfig } from '@playwright/test';
import { chromiumFlags, findChromium } from '../../src/node/tools/chromium.mjs';

/** A test's page lives for seconds, too briefly to repay early optimization and frequent garbage collection. */
const v8Flags = [
  '--invocation-count-for-maglev=2000',
  '--invocation-count-for-turbofan=60000',
  '--min-semi-space-size=32',
  '--initial-old-space-size=256',
  '--single-threaded-gc',
];

/** The built page, served with its headers, in a real Chromium. `npm test` finds or installs one first. */
export default defineConfig({
  testDir: '.',
  testMatch: '**/*.spec.ts',
  outputDir: '../output/browser',
  globalSetup: './server.ts',
  // Specs import the engine, whose thousand files would take Playwright's compiler a minute. Node loads them itself.
  build: { external: ['**/src/**/*.ts'] },
  fullyParallel: true,
  forbidOnly: Boolean(process.env.CI),
  workers: '100%',
  // Software drawing on two shared cores is slow; nothing asserts time, so these only end a hang.
  // They leave room for a machine that is three times slower than usual.
  timeout: 180_000,
  expect: { timeout: 45_000 },
  reporter: 'list',
  use: {
    viewport: { width: 1280, height: 800 },
    // The page speaks one language and no locale of the machine may show through.
    locale: 'en-GB',
    // A kept page would answer for the one that is tested; offline.spec.ts lets it.
    serviceWorkers: 'block',
    // A button that is not there fails its test soon, not at the end of its time.
    actionTimeout: 45_000,
    trace: 'off',
    video: 'off',
    launchOptions: {
      executablePath: findChromium() ?? undefined,
      args: [...chromiumFlags, `--js-flags=${v8Flags.join(' ')}`],
    },
  },
});
