/** Runs `smokeSteps.mjs` inside the built app, under its security policy. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { headers } from '../../../src/node/server/headers.mjs';

const folder = fileURLToPath(new URL('../../../dist', import.meta.url));

/** Prints each step's result and returns whether all passed. @param {string} browser @param {import('./browsers.mjs').Visit} visit @param {(line: string) => void} log */
export async function runSmokeTest(browser, visit, log) {
  const page = readFileSync(`${folder}/index.html`, 'utf8');
  /** @type {Record<string, [type: string, body: string]>} */
  const files = {
    '/': [
      'text/html',
      page.replace('<script', '<script type="module" src="./smokeSteps.mjs"></script><script'),
    ],
    '/smokeSteps.mjs': ['text/javascript', readFileSync(new URL('smokeSteps.mjs', import.meta.url), 'utf8')],
  };
  /** @type {{ passed: string[], problems: string[] }} */
  const { passed, problems } = await visit({
    folder,
    answer({ url = '' }, response) {
      if (!Object.hasOwn(files, url)) return false;
      const [type, body] = files[url];
      response.writeHead(200, { ...headers, 'Content-Type': `${type}; charset=utf-8` }).end(body);
      return true;
    },
  });
  for (const step of passed) log(`${browser}: ${step}`);
  for (const problem of problems) log(`${browser}: FAILED, ${problem}`);
  return passed.length > 0 && problems.length === 0;
}
