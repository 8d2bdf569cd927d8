import type { Page } from '@playwright/test';
import { Random } from '../tools/fuzz/random.ts';
import { runSteps, type Step, randomSteps } from './monkeySteps.ts';
import { expect, Lab, test, watch } from './lab.ts';

test.use({ serviceWorkers: 'allow' });

/** `npm run hunt -- monkey --seed N --steps N` overrides these. */
const seed = Number(process.env.MONKEY_SEED ?? 1);
const count = Number(process.env.MONKEY_STEPS ?? 25);
/** Attempts to shrink a failing list of steps. */
const TRIES = 24;

/** In MB. Loaded code and measured curves stay in memory; runs must not. */
const MAX_HEAP_GROWTH = 10;
/** In MB, for a repeat of the steps that loads no code, which is made if the first exceeds its limit. */
const MAX_REPEATED_GROWTH = 3;

/** Heap size in MB after garbage collection. */
async function heap(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return usedSize / 1e6;
}

test(`random input does not break the page: seed ${seed}, ${count} steps`, async ({ browser, address }) => {
  test.setTimeout(60_000 + 6000 * count);
  /** Runs the steps in a fresh browser context. */
  const attempt = async (steps: readonly Step[]): Promise<{ problems: string[]; done: string[] }> => {
    const context = await browser.newContext();
    const page = await context.newPage();
    const problems: string[] = [];
    let done: string[] = [];
    watch(page, address, problems);
    const scripts = new Set<string>();
    page.on('request', (request) => request.resourceType() === 'script' && scripts.add(request.url()));
    try {
      await new Lab(page, address).open('questions');
      await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
      const runAndMeasureGrowth = async (): Promise<number> => {
        const before = await heap(page);
        done = await runSteps(page, steps, problems);
        // Leaving a section must release its runs.
        await new Lab(page, address).open('questions');
        return (await heap(page)) - before;
      };
      if ((await runAndMeasureGrowth()) > MAX_HEAP_GROWTH && problems.length === 0) {
        // Code is loaded only once, whereas a leak grows again when the steps are repeated.
        // Steps choose controls by position, so a repeat can reach another page and load its code too.
        let again: number;
        let loaded: number;
        do {
          loaded = scripts.size;
          again = await runAndMeasureGrowth();
        } while (again > MAX_REPEATED_GROWTH && scripts.size > loaded);
        if (again > MAX_REPEATED_GROWTH)
          problems.push(`a pass that loaded no code added ${again.toFixed(0)} MB to the heap`);
      }
    } catch (error) {
      problems.push(String(error));
    }
    await context.close();
    return { problems, done };
  };

  let steps = randomSteps(new Random(seed), count);
  let found = await attempt(steps);
  // A long run lists the editors that it reached.
  if (process.env.MONKEY_STEPS)
    console.log([...new Set(found.done.filter((line) => line.startsWith('edit ')))].join('\n'));
  // Shrinking can take many minutes, so the problem is shown first.
  if (found.problems.length > 0) console.log([...found.done.slice(-10), ...found.problems].join('\n'));
  steps = steps.slice(0, found.done.length || count);
  for (let [tries, part] = [0, steps.length >> 1]; found.problems.length > 0 && part > 0 && tries < TRIES;) {
    let isShorter = false;
    for (let from = 0; from < steps.length && tries < TRIES; tries++) {
      const fewer = steps.toSpliced(from, part);
      const again = await attempt(fewer);
      if (again.problems.length > 0) [steps, found, isShorter] = [fewer, again, true];
      else from += part;
    }
    if (!isShorter) part >>= 1;
  }
  expect(found.problems, `seed ${seed}:\n${found.done.join('\n')}\n`).toEqual([]);
});
