import { readFileSync, statSync } from 'node:fs';
import { expect, it } from 'vitest';
import { murmuration, start } from '../../helpers/command.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { gossip } from '../../analysis/studies/gossip.ts';

const file = createTempFolder();
const scenario = file('gossip.json', gossip.scenario);
const studyArguments = [
  'study',
  scenario,
  '--vary',
  'agents=32,64,128',
  '--metric',
  'world.seconds',
  '--seeds',
  '400',
];

const fileSize = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;

/**
 * Runs a shard to its end. It is killed and resumed `times` times, each time after it has written some more
 * rows.
 */
async function runShardWithKills(shard: string, out: string, times: number): Promise<void> {
  const options = [...studyArguments, '--shard', shard, '--out', out, '--threads', '1'];
  for (let kill = 0; kill < times; kill++) {
    const killAtBytes = fileSize(out) + 2000 + 700 * kill;
    const { process, ended } = await start(...options);
    const watch = setInterval(() => fileSize(out) > killAtBytes && process.kill('SIGKILL'), 1);
    const { code, error } = await ended;
    clearInterval(watch);
    expect(error).toMatch(kill === 0 ? /^$/ : /^Notice: Resuming .*, which already has \d+ runs?\.\n$/);
    expect(code).toBeNull();
  }
  expect((await murmuration(...options)).code).toBe(0);
}

it('killed shards neither lose nor duplicate runs', async () => {
  const parts = ['1/3', '2/3', '3/3'].map((shard) => ({ shard, out: file(`part-${shard[0]}.jsonl`) }));
  await Promise.all(parts.map(({ shard, out }, i) => runShardWithKills(shard, out, i)));
  const [merged, whole] = [file('merged.jsonl'), file('whole.jsonl')];
  const { out } = await murmuration('merge', ...parts.map((part) => part.out), '--out', merged);
  expect(out).toBe(`1200 runs in ${merged}\n`);
  const atOnce = file('at-once.jsonl');
  await murmuration(...studyArguments, '--out', atOnce, '--threads', '2');
  await murmuration('merge', atOnce, '--out', whole);
  expect(readFileSync(merged, 'utf8')).toBe(readFileSync(whole, 'utf8'));
});
