import { afterEach, expect, it, vi } from 'vitest';
import { gunzipSync } from 'node:zlib';
import { MAX_URL_LENGTH } from '../../../src/teaching/lessons/links.ts';
import { stubBrowser } from '../fakeBrowser.ts';

stubBrowser();
const { buildStandaloneHtml } = await import('../../../src/app/share/store/standalone.ts');

const manifest = JSON.stringify({ launcher: 'launch.js', files: ['app.js', 'launch.js'], curves: {} });

function serveBuild(app?: string): void {
  const files: Record<string, string | undefined> = {
    './standalone.json': manifest,
    './app.js': app,
    './launch.js': 'launch();',
  };
  vi.stubEnv('DEV', false);
  vi.stubGlobal('document', { documentElement: { dataset: {} } });
  vi.stubGlobal(
    'fetch',
    async (path: string) => new Response(files[path], { status: files[path] ? 200 : 404 }),
  );
}

function decodeBase85(text: string, digits: string): Buffer {
  const words = (text.match(/.{5}/g) ?? []).map((group) =>
    group.split('').reduce((sum, digit) => 85 * sum + digits.indexOf(digit), 0),
  );
  return Buffer.from(words.map((word) => word.toString(16).padStart(8, '0')).join(''), 'hex');
}

afterEach(() => void vi.unstubAllEnvs());

it.each(['w', 'wx', 'wxy', 'wxyz'])('packs the app "%s" so that it unpacks whole', async (app) => {
  serveBuild(app);
  const html = await buildStandaloneHtml('<b>', '#</script>', []);
  const { start, sizes, digits, length, data } = JSON.parse(/id="archive">([^<]*)</.exec(html)?.[1] ?? '');
  expect(gunzipSync(decodeBase85(data, digits).subarray(0, length)).toString()).toBe(
    `${manifest}${app}launch();`,
  );
  expect(data).toHaveLength(5 * Math.ceil(length / 4));
  expect(sizes).toEqual([
    ['standalone.json', manifest.length],
    ['app.js', app.length],
    ['launch.js', 9],
  ]);
  expect(start).toBe('#</script>');
  expect(html).not.toContain('<b>');
  expect(html).toContain(`<script nonce="${/'nonce-([^']+)'/.exec(html)?.[1]}">(() => {launch();`);
});

it.each([
  { isDev: true, length: 1, reason: 'made from the built app' },
  { isDev: false, length: MAX_URL_LENGTH + 1, reason: 'Save it as a scenario file' },
  { isDev: false, length: MAX_URL_LENGTH, reason: 'app.js could not be downloaded' },
])('refuses with $reason', async ({ isDev, length, reason }) => {
  serveBuild();
  vi.stubEnv('DEV', isDev);
  await expect(buildStandaloneHtml('', '#'.repeat(length), [])).rejects.toThrow(reason);
});
