/** Starts Chromium, Firefox or WebKitGTK without a driver: the browser opens a page, which posts a report back. */
import { spawn } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { serve } from '../../../src/node/server/serve.mjs';
import { chromiumFlags, findChromium, isExecutable } from '../../../src/node/tools/chromium.mjs';
import { formatFirefoxPreferences } from './firefoxPreferences.mjs';

/**
 * @typedef {object} Browser
 * @property {string} requirement What to install if `find` gives nothing.
 * @property {() => string[] | undefined} find The command that starts the browser.
 * @property {(profile: string, port: number) => string[]} prepare Sets up an empty profile and returns the options.
 */

const TIMEOUT_MS = 900_000;

const folders = [
  ...(process.env.PATH ?? '').split(delimiter).filter(Boolean),
  '/Applications/Firefox.app/Contents/MacOS',
  ...['lib/x86_64-linux-gnu', 'lib/aarch64-linux-gnu', 'lib', 'libexec'].flatMap((folder) =>
    ['4.1', '4.0'].map((version) => `/usr/${folder}/webkit2gtk-${version}`),
  ),
];

/** @param {string} name */
const findProgram = (name) => folders.map((folder) => join(folder, name)).find(isExecutable);

/** @type {Record<string, Browser>} */
export const browsers = {
  Chromium: {
    requirement: 'chromium',
    find() {
      const program = findChromium();
      return program ? [program] : undefined;
    },
    prepare: (profile) => ['--headless=new', ...chromiumFlags, `--user-data-dir=${profile}`],
  },
  Firefox: {
    requirement: 'firefox-esr or firefox',
    find() {
      const program = findProgram('firefox-esr') ?? findProgram('firefox');
      return program ? [program] : undefined;
    },
    prepare(profile, port) {
      writeFileSync(join(profile, 'user.js'), formatFirefoxPreferences(port));
      return ['--headless', '--no-remote', '--profile', profile];
    },
  },
  // MiniBrowser has no telemetry, updates or other requests of its own.
  WebKit: {
    requirement: 'webkit2gtk-driver, xvfb and xauth',
    find() {
      const [program, xvfb] = [findProgram('MiniBrowser'), findProgram('xvfb-run')];
      if (program && xvfb) return [xvfb, '-a', '-s', '-screen 0 1400x900x24', program];
      return program && process.env.DISPLAY ? [program] : undefined;
    },
    prepare: () => ['--geometry=1366x860'],
  },
};

const environment = {
  // The sandboxes do not work as root.
  ...(process.getuid?.() === 0 && {
    MOZ_DISABLE_CONTENT_SANDBOX: '1',
    WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1',
  }),
  MOZ_CRASHREPORTER_DISABLE: '1',
  // Without it, release builds ignore the preference that switches off remote settings.
  MOZ_REMOTE_SETTINGS_DEVTOOLS: '1',
  // Compositing needs a GPU.
  WEBKIT_DISABLE_COMPOSITING_MODE: '1',
  LIBGL_ALWAYS_SOFTWARE: '1',
  NO_AT_BRIDGE: '1',
  no_proxy: 'localhost',
};

/** Starts a browser. `failure` rejects if it exits or hangs, and `end` ends it with its children. @param {string[]} command @param {string} home */
function launch([program, ...options], home) {
  const env = { ...process.env, ...environment, HOME: home, TMPDIR: home };
  const child = spawn(program, options, { stdio: 'ignore', detached: true, env });
  /** @type {NodeJS.Timeout | undefined} */
  let timer;
  /** @type {Promise<never>} */
  const failure = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`no report within ${TIMEOUT_MS / 1000} s`)), TIMEOUT_MS);
    child.on('error', reject);
    child.on('exit', (code, signal) => reject(new Error(`the browser exited with ${signal ?? code}`)));
  });
  /** @param {NodeJS.Signals} signal */
  const stop = (signal) => {
    try {
      if (child.pid) process.kill(-child.pid, signal);
    } catch {
      // The processes have already exited.
    }
  };
  const interrupt = () => {
    stop('SIGTERM');
    process.exit(130);
  };
  process.once('SIGINT', interrupt);
  // The browser also exits when nobody waits for a report.
  failure.catch(() => {});
  async function end() {
    process.off('SIGINT', interrupt);
    clearTimeout(timer);
    // Xvfb removes its lock file only if it is given time.
    stop('SIGTERM');
    await sleep(200);
    stop('SIGKILL');
  }
  return { failure, end };
}

/**
 * Serves a site on the loopback interface, opens it, and returns the JSON that it posts to `/report`. The page must then
 * go to the address that it gets in reply. `query` is appended to the site's address.
 * @typedef {(site: import('../../../src/node/server/serve.mjs').ServeOptions, query?: string) => Promise<any>} Visit
 */

/**
 * Lets `use` visit one site after another in a browser with a new profile, which starts only once.
 * @template T
 * @param {string} name A key of `browsers`.
 * @param {(visit: Visit) => Promise<T>} use
 */
export async function withBrowser(name, use) {
  const command = browsers[name].find() ?? [];
  if (command.length === 0) throw new Error(`${name} was not found; install ${browsers[name].requirement}.`);
  const profile = mkdtempSync(join(tmpdir(), 'murmuration-'));
  /** @type {Awaited<ReturnType<typeof serve>>[]} */
  const servers = [];
  /** @type {ReturnType<typeof launch> | undefined} */
  let browser;
  /** The reply that the last page waits for. @type {import('node:http').ServerResponse | undefined} */
  let reply;

  /** @type {Visit} */
  async function visit(site, query = '') {
    /** @type {(body: Promise<string>) => void} */
    let receive = () => {};
    /** @type {Promise<string>} */
    const report = new Promise((resolve) => {
      receive = resolve;
    });
    const server = await serve({
      ...site,
      answer(request, response) {
        // Over the loopback interface, compression only takes time.
        delete request.headers['accept-encoding'];
        if (request.method !== 'POST' || request.url !== '/report')
          return site.answer?.(request, response) ?? false;
        reply = response;
        receive(text(request));
        return true;
      },
    });
    servers.push(server);
    const address = server.address + query;
    const port = Number(new URL(address).port);
    reply?.writeHead(200, { 'Content-Type': 'text/plain' }).end(address);
    reply = undefined;
    browser ??= launch([...command, ...browsers[name].prepare(profile, port), address], profile);
    return JSON.parse(await Promise.race([report, browser.failure]));
  }

  try {
    return await use(visit);
  } finally {
    await browser?.end();
    for (const server of servers) await server.close();
    await rm(profile, { recursive: true, force: true, maxRetries: 10 });
  }
}
