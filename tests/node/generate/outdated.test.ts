import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runOutdated } from '../../../src/node/generate/jobs.ts';

it('a job runs again only after a change of its input or output, or a failure', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'murmuration-jobs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = { input: 1, output: 0 };
  const run = vi.fn(() => {
    files.output = 2 * files.input;
  });
  const generate = () =>
    runOutdated([{ name: 'double', state: () => files, run }], join(folder, 'stamps.json'));
  await generate();
  await generate();
  expect(run).toHaveBeenCalledOnce();

  files.output = 0;
  await generate();
  expect(files.output).toBe(2);

  files.input = 5;
  run.mockRejectedValueOnce(new Error('Interrupted'));
  await expect(generate()).rejects.toThrow('Interrupted');
  await generate();
  expect(files.output).toBe(10);
});
