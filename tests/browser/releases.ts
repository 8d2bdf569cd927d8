import { cpSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { serve } from '../../src/node/server/serve.mjs';
import { skipCompression } from './server.ts';

const build = fileURLToPath(new URL('../../dist', import.meta.url));
const isText = /\.(js|css|html|json|webmanifest)$/;

export interface Host {
  address: string;
  /** Takes all files of the release away and puts those of the next there: the same page, every file of it under another name. */
  release(): void;
  close(): Promise<void>;
}

/** Sets a header, and keeps the server from changing it. */
export function forceHeader(response: ServerResponse, name: string, value: string): void {
  const setHeader = response.setHeader.bind(response);
  response.setHeader = (asked, given) => setHeader(asked, asked === name ? value : given);
  setHeader(name, value);
}

/** Hosts the built page, and has browsers keep nothing, or keep what they like, as hosts do that say nothing of it. */
export async function host(keeps: 'nothing' | 'anything'): Promise<Host> {
  const folder = mkdtempSync(join(tmpdir(), 'murmuration-host-'));
  cpSync(build, folder, { recursive: true });
  const { address, close } = await serve({
    folder,
    answer(request, response) {
      // Without cache headers, browsers may keep an old file for weeks; max-age has the same effect.
      forceHeader(response, 'Cache-Control', keeps === 'nothing' ? 'no-store' : 'max-age=604800');
      return skipCompression(request);
    },
  });
  return {
    address,
    release: () => rename(folder),
    async close() {
      await close();
      rmSync(folder, { recursive: true });
    },
  };
}

/** The hash and the extension of an asset's name. */
const HASHED_ENDING = /-[\w-]{8}\.\w+/g;

function rename(folder: string): void {
  const assets = join(folder, 'assets');
  const nextEndings = new Map<string, string>();
  for (const name of readdirSync(assets)) {
    const [, before, hash, extension] = /^(.*)-([\w-]{8})(\.\w+)$/.exec(name) ?? [];
    const ending = `-${hash.slice(4)}${hash.slice(0, 4)}${extension}`;
    nextEndings.set(`-${hash}${extension}`, ending);
    renameSync(join(assets, name), join(assets, before + ending));
  }
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile() || !isText.test(entry.name)) continue;
    const file = join(entry.parentPath, entry.name);
    let text = readFileSync(file, 'utf8').replace(HASHED_ENDING, (old) => nextEndings.get(old) ?? old);
    // The name of the release, in the service worker.
    if (entry.name === 'offline.js') text = text.replace('"version":"', '"version":"next-');
    writeFileSync(file, text);
  }
}
