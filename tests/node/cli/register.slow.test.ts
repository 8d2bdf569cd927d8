import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { read } from '../../../src/node/package/table/read.ts';
import { built } from '../../../src/node/tools/cli.mjs';
import { type CommandResult, murmuration } from '../../helpers/command.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { gossip } from '../../analysis/studies/gossip.ts';

const file = createTempFolder();
const scenario = file('mine.json', { ...(gossip.scenario as object), protocol: { id: 'mine' } });

/** A command that studies a module in a folder of its own, whose helper imports these constants. */
async function studyWith(
  folder: string,
  constants: string,
): Promise<(out: string, ...options: string[]) => Promise<CommandResult>> {
  mkdirSync(file(folder));
  file(`${folder}/constants.mjs`, constants);
  file(`${folder}/helper.mjs`, `// import './gone.mjs';\nexport { reach } from "./constants.mjs";`);
  const module = file(
    `${folder}/mine.mjs`,
    `import { define } from '${pathToFileURL(join(await built(), 'index.js')).href}';
    import { reach } from './helper.mjs';
    export const mine = define.protocol({
      id: 'mine', label: 'Mine', summary: 'Does nothing.', source: 'A test.', params: {}, init: () => ({}), share() {},
      metrics: [{ id: 'reach', label: 'Reach', unit: '', help: 'A constant of the helper.', read: () => reach }],
    });`,
  );
  // The imports are beside the file, and not beside a link to it.
  const link = file(`${folder}.mjs`);
  symlinkSync(module, link);
  const study = ['study', scenario, '--metric', 'protocol.reach', '--seconds', '1', '--threads', '0'];
  return (out, ...options) => murmuration('--register', link, ...study, '--out', out, ...options);
}

const original = await studyWith('original', 'export const reach = 3;');
const commented = await studyWith('commented', '// Three will do.\nexport const reach = 3;');
const changed = await studyWith('changed', 'export const reach = 4;');

it('resumes a study after an edit of a module’s helper only if its stored runs are the same', async () => {
  const out = file('resumed.jsonl');
  await original(out, '--seeds', '2');
  const before = readFileSync(out, 'utf8');
  expect((await changed(out, '--seeds', '3')).error).toMatch(
    /cannot resume .* custom module imports \(run 0 had protocol.reach = 3 and now gives 4/,
  );
  expect(readFileSync(out, 'utf8')).toBe(before);
  expect((await commented(out, '--seeds', '3')).code).toBe(0);
  expect(read(out).rows).toHaveLength(3);
});

it('checks the runs of a table that has no hash of the imports', async () => {
  const out = file('older.jsonl');
  await original(out, '--seeds', '2');
  file('older.jsonl', readFileSync(out, 'utf8').replace(/,"imports":"\w+"/, ''));
  expect((await changed(out, '--seeds', '3')).error).toContain('results have changed');
  expect((await original(out, '--seeds', '3')).code).toBe(0);
});

it('merges shards from before and after such an edit once the older one is checked', async () => {
  const [first, second, other, out] = ['1', '2', 'other', 'merged'].map((name) => file(`${name}.jsonl`));
  const merge = (...paths: string[]) => murmuration('merge', ...paths, '--out', out);
  await original(first, '--seeds', '2', '--shard', '1/2');
  await commented(second, '--seeds', '2', '--shard', '2/2');
  expect((await merge(first, second)).error).toContain('different versions of a file');
  await commented(first, '--seeds', '2', '--shard', '1/2');
  expect((await merge(first, second)).code).toBe(0);
  await changed(other, '--seeds', '2');
  expect((await merge(other)).error).toContain('holds other data');
});
