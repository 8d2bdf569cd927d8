import fs, { appendFileSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { describe, expect, it } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { merge } from '../../../src/node/package/table/merge.ts';
import { read } from '../../../src/node/package/table/read.ts';
import { study } from '../../../src/node/package/study.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { gossip } from '../../analysis/studies/gossip.ts';

/** Makes writes fail after `capacity` bytes. Patches the built-in itself, because test files share loaded modules. */
function limitDisk(capacity: number): () => void {
  const { writeSync } = fs;
  let free = capacity;
  fs.writeSync = ((file: number, bytes: Uint8Array, from: number, length: number, position: number) => {
    if (free === 0) throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
    const written = writeSync(file, bytes, from, Math.min(length, free), position);
    free -= written;
    return written;
  }) as typeof writeSync;
  syncBuiltinESMExports();
  return () => {
    fs.writeSync = writeSync;
    syncBuiltinESMExports();
  };
}

const file = createTempFolder();
const { scenario, vary, designs } = gossip;
const options = {
  ...{ scenario, designs, threads: 0, seeds: 4, measure: ['world.seconds', 'sent'] },
  vary: { agents: [8, 16], 'topology.id': ['complete', 'ring'] },
};

describe.each(['jsonl', 'csv'])('a table of runs in .%s', (kind) => {
  it('round-trips with its provenance', async () => {
    const out = file(`whole.${kind}`);
    const result = await study({ ...options, out });
    expect(result.rows).toHaveLength(2 * 2 * 2 * 4);
    expect(read(out)).toEqual(result);
    expect(result.header).toMatchObject({ murmuration: manifest.version, runs: 32, modules: [] });
    expect(result.header.engine).toMatch(/^[0-9a-f]{12}$/);
  });

  it('resumes after a partial line, with more seeds', async () => {
    const out = file(`stopped.${kind}`);
    await study({ ...options, seeds: 2, out });
    const { length } = readFileSync(out);
    truncateSync(out, length - 9);
    expect(read(out).rows).toHaveLength(15);
    let first = -1;
    const result = await study({ ...options, out, onProgress: (done) => (first = first < 0 ? done : first) });
    expect(first).toBe(15);
    expect(result.rows).toEqual((await study(options)).rows);
    expect(read(out)).toEqual(result);
  });

  it('survives a full disk', async () => {
    const out = file(`full.${kind}`);
    const restoreDisk = limitDisk(1200);
    await expect(study({ ...options, out }).finally(restoreDisk)).rejects.toThrow(
      `${out}: the disk is full. Earlier rows are intact`,
    );
    const rowsWritten = read(out).rows.length;
    expect(rowsWritten).toBeGreaterThan(0);
    expect(rowsWritten).toBeLessThan(32);
    expect((await study({ ...options, out })).rows).toHaveLength(32);
  });

  it('is not overwritten by another study', async () => {
    const out = file(`other.${kind}`);
    await study({ ...options, seeds: 1, out });
    const before = readFileSync(out, 'utf8');
    const another = study({ ...options, vary, out });
    await expect(another).rejects.toThrow(/holds a different study \(vary .*unchanged/);
    expect(readFileSync(out, 'utf8')).toBe(before);
    const unrelated = file(`letter.${kind}`, 'Dear reader');
    await expect(study({ ...options, out: unrelated })).rejects.toThrow(
      'line 1: "Dear reader"; expected the JSON header',
    );
    expect(readFileSync(unrelated, 'utf8')).toBe('Dear reader');
  });

  it('merges shards identically in any order', async () => {
    const parts = ['1/3', '2/3', '3/3'].map((shard) => ({ shard, out: file(`part-${shard[0]}.${kind}`) }));
    for (const part of parts) await study({ ...options, ...part });
    const [a, b, c] = parts.map(({ out }) => out);
    const [merged, other] = [file(`one.${kind}`), file(`other-order.${kind}`)];
    expect(merge([a, b, c], merged)).toBe(32);
    merge([c, a, b], other);
    expect(readFileSync(other, 'utf8')).toBe(readFileSync(merged, 'utf8'));
    expect(read(merged)).toEqual(await study(options));

    expect(() => merge([a, b], merged)).toThrow(/\d+ of 32 runs are missing: shard 3\/3 is missing\./);
    expect(() => merge([a, b, c, b], merged)).toThrow(/duplicate run \d+ in /);
    const [head, ...rest] = readFileSync(c, 'utf8').split('\n');
    writeFileSync(c, [head.replace(/"engine":"\w+"/, '"engine":"0123456789ab"'), ...rest].join('\n'));
    expect(() => merge([a, b, c], merged)).toThrow(/different engines \(\w+ vs 0123456789ab/);
    expect(read(merged).rows).toHaveLength(32);
  });
});

it('reports the line of an invalid row', async () => {
  const out = file('broken.jsonl');
  await study({ ...options, seeds: 1, out });
  appendFileSync(out, '{"run": 3}\n');
  expect(() => read(out)).toThrow('line 10: seed: ');
});
