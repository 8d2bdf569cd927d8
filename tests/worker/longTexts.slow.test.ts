import { afterEach, expect, it, vi } from 'vitest';
import { runStudy } from '../../src/analysis/studies/runStudy.ts';
import { Slices } from '../../src/analysis/studies/slices.ts';
import { Thread } from '../../src/analysis/studies/thread.ts';
import type { TimeRequest } from '../tools/fuzz/fuzzer.ts';
import { createLongTextPatch, longTexts } from '../tools/fuzz/longTexts.ts';
import { Random } from '../tools/fuzz/random.ts';
import { validateInSlices, runSessionInSlices } from '../tools/fuzz/threads.ts';

/** Shorter JSON goes to `JSON.parse` in one piece, and its numbers would not be counted. */
const TEXT_LENGTH = 400_000;

const scenario = {
  ...{ version: 1, seed: 1, agents: 4, topology: { id: 'complete' }, network: { id: 'constant' } },
  ...{ protocol: { id: 'gossip' }, environment: { id: 'facts' } },
};

const random = new Random(1);
const changes = (name: string) => createLongTextPatch(longTexts[name], random, TEXT_LENGTH);
const createStudy = (name: string) => ({
  scenario,
  vary: {},
  designs: { one: changes(name) },
  seeds: 1,
  measure: ['world.sent'],
});

/** A slice that never begins counts as expired, so the worker yields at every opportunity. */
const yieldAtEveryPause = () => vi.spyOn(Slices.prototype, 'begin').mockReturnValue();

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it.each([
  'a table',
  'refused: edges of a million',
  'nodes and links',
  'many tasks',
  'patients',
  'a job shop',
])('one slice of the engine’s readers parses under a fifth of the numbers in %s', async (name) => {
  yieldAtEveryPause();
  let [parsed, maxPerSlice] = [0, 0];
  const apply = (real: NumberConstructor, _: unknown, [token]: unknown[]): number => {
    parsed += 1;
    return real(token);
  };
  vi.stubGlobal('Number', new Proxy(Number, { apply }));
  const counted: TimeRequest = async (_, request) => {
    const before = parsed;
    const response = await request();
    maxPerSlice = Math.max(maxPerSlice, parsed - before);
    return response;
  };
  for (const run of [
    () => validateInSlices(counted, scenario, changes(name)),
    () => runSessionInSlices(counted, 1, scenario, changes(name)),
  ]) {
    [parsed, maxPerSlice] = [0, 0];
    await run().catch((error: unknown) =>
      expect(`${name} ${String(error)}`).toMatch(/^refused.*in the page/),
    );
    expect(maxPerSlice).toBeLessThan(parsed / 5);
  }
});

it('a study can be aborted while its table is being parsed, and is then closed', async () => {
  yieldAtEveryPause();
  const thread = new Thread();
  const [plan, close] = [vi.spyOn(thread, 'plan'), vi.spyOn(thread, 'close')];
  const signal = AbortSignal.abort(new Error('given up'));
  await expect(runStudy(createStudy('a table'), [thread], { signal })).rejects.toThrow('given up');
  expect([plan.mock.calls.length, close.mock.calls.length]).toEqual([1, 1]);
});
