import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { Zip, ZipPassThrough } from 'fflate';
import { afterAll, expect, it } from 'vitest';
import { attempts } from '../../../src/node/package/attempts.ts';
import { sampleAttempts } from '../../helpers/attempts.ts';

const folder = mkdtempSync(join(tmpdir(), 'attempts-'));
afterAll(() => rmSync(folder, { recursive: true }));

function save(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const sample = sampleAttempts({ tasks: 12, attempts: 4 });

it('gives the same report for a list and for gzipped JSON Lines', async () => {
  const file = save('results.jsonl.gz', gzipSync(sample.map((one) => JSON.stringify(one)).join('\r\n')));
  expect((await attempts(file)).models).toEqual((await attempts(sample)).models);
});

it('reads the epochs of an Inspect log, with the scorer’s answers', async () => {
  const samples = sample.map(({ task, answer, correct }, i) => ({
    id: task,
    epoch: 1 + (i % 4),
    scores: { match: { value: correct ? 'C' : 'I', answer } },
    events: [
      {
        event: 'model',
        model: 'small',
        timestamp: '2026-01-01T00:00:00Z',
        output: { usage: { input_tokens: 90, output_tokens: 10 } },
      },
    ],
  }));
  const { models } = await attempts(save('log.json', JSON.stringify({ eval: { task: 'quiz' }, samples })));
  const [expected] = (await attempts(sample)).models;
  expect(models).toMatchObject([{ model: 'small', tasks: 12, attempts: 48, tokens: 100 }]);
  expect(models[0].curve[3].vote).toBeCloseTo(expected.curve[3].vote ?? Number.NaN, 9);
});

it('names the file that holds no attempts', async () => {
  await expect(attempts(save('other.json', '[{"a":1}]'))).rejects.toThrow(
    'other.json: task: found no column',
  );
});

it('reads a list as it reads a file', async () => {
  const { models } = await attempts(['false', 0.5, true, 1].map((passed) => ({ task_id: 'a', passed })));
  expect(models[0].parameters.accuracy).toBe(0.5);
});

const inspectSample = (epoch: number, scores: object, error?: object) => ({
  id: 1,
  epoch,
  scores,
  error,
  events: [{ event: 'model', model: 'small', output: { usage: { input_tokens: 9, output_tokens: 1 } } }],
});

it('keeps Inspect’s tasks apart, counts a retried sample once and leaves errors out', async () => {
  mkdirSync(join(folder, 'logs'));
  const right = inspectSample(1, { match: { value: 'C' } });
  const log = (task: string, ...samples: object[]): string =>
    JSON.stringify({ eval: { task, task_id: task, dataset: { name: 'quiz' } }, samples });
  save('logs/1.json', log('plain', right, inspectSample(2, {}, { message: '429' })));
  save('logs/2.json', log('plain', right, inspectSample(2, { match: { value: 'I' } })));
  save(
    'logs/3.json',
    log('cot', right, inspectSample(2, { match: { value: 'NaN' } })).replace('"NaN"', 'NaN'),
  );
  const { models, warnings } = await attempts(join(folder, 'logs'));
  expect(models).toMatchObject([
    { model: 'small, plain', attempts: 2 },
    { model: 'small, cot', attempts: 1 },
  ]);
  expect(warnings.join()).toMatch(/ended in an error.*count once/);
});

/** A Zstandard frame of one uncompressed block. */
function zstandardFrame(value: unknown): Uint8Array {
  const content = Buffer.from(JSON.stringify(value));
  const header = Buffer.from([0x28, 0xb5, 0x2f, 0xfd, 0, 0x58, 0, 0, 0]);
  header.writeUIntLE(8 * content.length + 1, 6, 3);
  return Buffer.concat([header, content]);
}

it('reads a Zstandard archive, with the answer of the scorer that gives the mark', async () => {
  const scores = (epoch: number) => ({
    loose: { value: 'C', answer: `text ${epoch}` },
    strict: { value: 'I', answer: '7' },
  });
  const entries = {
    'header.json': { eval: { task: 'quiz' } },
    'samples/1_epoch_1.json': inspectSample(1, scores(1)),
    'samples/1_epoch_2.json': inspectSample(2, scores(2)),
  };
  const chunks: Uint8Array[] = [];
  const zip = new Zip((_, chunk) => chunks.push(chunk));
  for (const [name, value] of Object.entries(entries)) {
    const file = Object.assign(new ZipPassThrough(name), { compression: 93 });
    zip.add(file);
    file.push(zstandardFrame(value), true);
  }
  zip.end();
  const path = save('log.eval', Buffer.concat(chunks));
  expect((await attempts(path)).warnings.join()).toContain('--correct score.strict');
  expect((await attempts(path, { correct: 'strict' })).models[0].suspectKeys).toMatchObject([
    { answer: '7' },
  ]);
});
