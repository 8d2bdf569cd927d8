import { existsSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { fileURLToPath } from 'node:url';
import { serve } from '../../src/node/server/serve.mjs';

/** Every test starts with an empty cache, and compressing the scripts anew would take a tenth of its time. */
export function skipCompression({ headers }: IncomingMessage): boolean {
  delete headers['accept-encoding'];
  return false;
}

/** Serves the build on a free port for all tests, and passes its address in the environment. */
export default async function start(): Promise<() => Promise<void>> {
  const folder = fileURLToPath(new URL('../../dist', import.meta.url));
  if (!existsSync(`${folder}/index.html`)) throw new Error('There is no built page to test: npm run build');
  const { address, close } = await serve({ folder, answer: skipCompression });
  process.env.MURMURATION_ADDRESS = address;
  return close;
}
