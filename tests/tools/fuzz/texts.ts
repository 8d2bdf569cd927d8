import { readFileSync } from 'node:fs';
import { catalog } from '../../../src/engine/catalog.ts';
import { checkValue } from '../../../src/engine/contract/values.ts';
import { exampleFile } from '../../../src/extras/traces/examples.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';
import { createReplay } from '../../../src/extras/traces/replay/replay.ts';
import { isReadable, type Fuzzer, formatError } from './fuzzer.ts';
import { mutateText } from './mutate.ts';
import { Random } from './random.ts';

/** Every text parameter in the catalog: tables, graphs, task lists and floor plans. */
const textParameters = Object.values(catalog).flatMap((family) =>
  [...family.values()].flatMap(({ id, params }) =>
    Object.entries(params).flatMap(([key, param]) =>
      param.kind === 'text' ? [{ path: `${id}.${key}`, param }] : [],
    ),
  ),
);

const checkMessage = (text: string, message: string | null): string | null =>
  message === null || isReadable(message)
    ? null
    : `${JSON.stringify(text.slice(0, 2000))}\n  unclear error: ${message}`;

/** A corrupted text parameter must either validate or be rejected with a readable error. */
export const texts: Fuzzer = {
  description: 'corrupted datasets, graphs and task lists',
  maxCpuMs: 200,
  runCase(seed) {
    const random = new Random(seed);
    const { path, param } = random.pick(textParameters);
    const text = mutateText(param.default, random);
    try {
      return checkMessage(text, checkValue(param, text, path));
    } catch (error) {
      return `${path}: ${JSON.stringify(text.slice(0, 2000))}\n  ${formatError(error)}`;
    }
  },
};

const logs = ['bakery-boxes', 'museum-visitors']
  .map((name) => readFileSync(`tests/tools/fuzz/logs/${name}.json`, 'utf8'))
  .concat(String(exampleFile('team').content));

/** A corrupted trace must either replay or be rejected with a readable error. */
export const recordings: Fuzzer = {
  description: 'corrupted agent traces',
  maxCpuMs: 200,
  runCase(seed) {
    const random = new Random(seed);
    const text = mutateText(random.pick(logs), random);
    try {
      for (const trace of parseTraces([{ name: 'log.json', content: text }]).traces) createReplay(trace);
      return null;
    } catch (error) {
      if (error instanceof RangeError) return checkMessage(text, error.message);
      return `${JSON.stringify(text.slice(0, 2000))}\n  ${formatError(error)}`;
    }
  },
};
