import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { base } from '../../../src/analysis/conformance/scenarios.ts';
import type { Study } from '../../../src/analysis/studies/study.ts';
import { catalog } from '../../../src/engine/catalog.ts';
import { flooding } from '../../../src/engine/modules/protocols/dissemination/flooding.ts';
import { define } from '../../../src/node/package/define.ts';
import { register, registeredFiles } from '../../../src/node/package/register.ts';
import { createHeader, findStudyDifference, type Header } from '../../../src/node/package/table/header.ts';

/** Registers a module whose helper imports this constant, and returns the header of a table that uses it. */
async function headerWith(reach: number): Promise<Header> {
  const folder = mkdtempSync(join(tmpdir(), 'murmuration-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = {
    'mine.mjs': `// import './gone.mjs';\nimport './helper.mjs';\nexport const mine = globalThis.mine;`,
    'helper.mjs': `import './mine.mjs';\nexport { reach } from "./constants.mjs";`,
    'constants.mjs': `export const reach = ${reach};`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  vi.stubGlobal('mine', define.protocol({ ...flooding, id: 'mine' }));
  await register(join(folder, 'mine.mjs'));
  vi.unstubAllGlobals();
  (catalog.protocol as Map<string, unknown>).delete('mine');
  return { ...createHeader({ scenario: base, seeds: 1 } as Study, 1), modules: registeredFiles().slice(-1) };
}

it('a table is not continued after an edit of a file that its module imports', async () => {
  const stored = await headerWith(3);
  expect(findStudyDifference(stored, await headerWith(3))).toBeNull();
  expect(findStudyDifference(stored, await headerWith(4))).toMatch(/a file that .*mine\.mjs imports/);
});

it('a table without a hash of the imports is still the same study', async () => {
  const header = await headerWith(3);
  const modules = header.modules.map(({ address, digest }) => ({ address, digest }));
  expect(findStudyDifference({ ...header, modules }, header)).toBeNull();
});
