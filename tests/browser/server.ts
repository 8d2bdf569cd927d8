import { existsSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { fileURLToPath } from 'node:url';
import { headers } from '../../src/node/server/headers.mjs';
import { serve } from '../../src/node/server/serve.mjs';

/** An empty page with the app's origin and headers, where a tab waits between tests. */
export const BLANK_PATH = 'blank.html';

/** Compressing the scripts anew for each empty cache would take a tenth of a test's time. */
export function skipCompression(request: IncomingMessage): boolean {
  delete request.headers['accept-encoding'];
  return false;
}

function answer(request: IncomingMessage, response: ServerResponse): boolean {
  if (request.url !== `/${BLANK_PATH}`) return skipCompression(request);
  response.writeHead(200, { ...headers, 'Content-Type': 'text/html' });
  response.end('<!doctype html><link rel="icon" href="data:,">');
  return true;
}

/** Serves the build on a free port for all tests, and passes its address in the environment. */
export default async function start(): Promise<() => Promise<void>> {
  const folder = fileURLToPath(new URL('../../dist', import.meta.url));
  if (!existsSync(`${folder}/index.html`)) throw new Error('There is no built page to test: npm run build');
  const { address, close } = await serve({ folder, answer });
  process.env.MURMURATION_ADDRESS = address;
  return close;
}
