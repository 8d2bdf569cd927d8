import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { runStudy } from '../../../src/analysis/studies/runStudy.ts';
import { Progress } from '../../../src/analysis/studies/progress.ts';
import { plan } from '../../../src/analysis/studies/plan.ts';
import type { Point } from '../../../src/analysis/studies/point.ts';
import type { Row } from '../../../src/analysis/studies/study.ts';
import { Thread } from '../../../src/analysis/studies/thread.ts';
import { gossip } from './gossip.ts';

const stages = (points: readonly Point[]) => points.map(({ side, at, seeds }) => `${side} ${at}: ${seeds}`);

test('reports the selected point first, and all points with few seeds before any with more', async () => {
  const points: Point[] = [];
  const selection = { at: 32, side: 'gossip' };
  await runStudy(gossip, [new Thread()], {
    selection: () => selection,
    onPoint: (point) => points.push(point),
  });
  expect(stages(points)).toEqual([
    ...['gossip 32: 6', 'gossip 8: 6', 'gossip 128: 6'],
    ...['flooding 32: 6', 'flooding 8: 6', 'flooding 128: 6'],
    ...['gossip 32: 12', 'gossip 8: 12', 'gossip 128: 12'],
    ...['flooding 32: 12', 'flooding 8: 12', 'flooding 128: 12'],
    ...['gossip 32: 20', 'gossip 8: 20', 'gossip 128: 20'],
    ...['flooding 32: 20', 'flooding 8: 20', 'flooding 128: 20'],
  ]);
  const flooded = points.findLast(({ side, at }) => side === 'flooding' && at === 128);
  // Flooding a complete graph takes one message delay and sends a message between every pair.
  expect(flooded?.mean).toBeCloseTo(0.1, 9);
  expect(flooded?.half).toBe(0);
  expect(flooded?.means.sent).toBeGreaterThan(127 * 126);
});

test('results are identical for any number of threads, and after aborting and resuming', async () => {
  const resumedPoints = new Map<string, Point>();
  const keep = (point: Point) => resumedPoints.set(`${point.side} ${point.at}`, point);
  const stop = new AbortController();
  const known = await runStudy(gossip, [new Thread(), new Thread(), new Thread()], {
    onPoint: () => stop.abort(),
    signal: stop.signal,
  });
  await runStudy(gossip, [new Thread(), new Thread()], { onPoint: keep, known });
  const again = new Map<string, Point>();
  await runStudy(gossip, [new Thread()], {
    selection: () => ({ at: 128 }),
    onPoint: (point) => again.set(`${point.side} ${point.at}`, point),
  });
  expect(resumedPoints.size).toBe(6);
  expect(Object.fromEntries(again)).toEqual(Object.fromEntries(resumedPoints));
});

test('a provisional pass reports one seed of every point first and changes no row', async () => {
  const study = { ...gossip, vary: { agents: [8, 16] }, until: 1000 };
  const seeds: number[] = [];
  const progress = await runStudy(study, [new Thread()], {
    provisional: true,
    onPoint: (point) => seeds.push(point.seeds),
  });
  expect(seeds).toEqual([1, 1, 1, 1, 6, 6, 6, 6]);
  expect(progress.rows()).toEqual((await runStudy(study, [new Thread()])).rows());
});

test('the first seed is run after an abort at which several threads had unfinished runs', async () => {
  const study = { ...gossip, vary: { agents: [8] }, designs: { gossip: gossip.designs.gossip } };
  const stop = new AbortController();
  const slowThread = () =>
    Object.assign(new Thread(), {
      async work(): Promise<Row[]> {
        await setImmediate();
        stop.abort();
        return [];
      },
    });
  const known = await runStudy(study, [slowThread(), slowThread()], {
    provisional: true,
    signal: stop.signal,
  });
  const points: Point[] = [];
  await runStudy(study, [new Thread()], {
    known,
    provisional: true,
    isFirstSeedOnly: true,
    onPoint: (point) => points.push(point),
  });
  expect(stages(points)).toEqual(['gossip 8: 1']);
  expect(known.rows()).toHaveLength(1);
  await runStudy(study, [new Thread()], { known });
  expect(known.rows()).toEqual((await runStudy(study, [new Thread()])).rows());
});

test('a run that spans several slices is resumed, not restarted', async () => {
  const thread = new Thread();
  await thread.open(1, { ...gossip, seeds: 1 });
  const { cells } = plan(gossip);
  const run = { run: 0, seed: 7, ...cells[0], values: { agents: 2000 } };
  const rows: Row[] = [];
  let slices = 0;
  for (; rows.length === 0 && slices < 100_000; slices++) rows.push(...(await thread.work(1, [run], 0)));
  expect(slices).toBeGreaterThan(2);
  expect(rows[0]).toMatchObject({ seed: 7, ended: 'converged' });
  await thread.close(1);
  await expect(thread.work(1, [run], 0)).rejects.toThrow('study 1 is not open');
});

test('runs without an outcome are counted as missed and excluded from the mean', async () => {
  const points: Point[] = [];
  const lossy = {
    ...gossip,
    scenario: { ...(gossip.scenario as object), network: { id: 'constant', meanSeconds: 0.1, loss: 0.05 } },
    designs: { broadcast: { 'protocol.id': 'broadcast' } },
    measure: ['allKnow', 'busiest'],
  };
  await runStudy(lossy, [new Thread()], { onPoint: (point) => points.push(point) });
  const [smallest, , largest] = points.slice(-3);
  expect(smallest.missed).toBeGreaterThan(0);
  expect(smallest.missed).toBeLessThan(20);
  // Runs in which no message was lost take one message delay.
  expect(smallest.mean).toBeCloseTo(0.1, 9);
  expect(largest.missed).toBe(20);
  expect(largest.mean).toBeNaN();
  expect(largest.means.busiest).toBe(127);
});

test('a point stops at the first stage where every design has a narrow enough interval', async () => {
  const widths = new Map<string, Map<number, number>>();
  const until = 0.1;
  await runStudy({ ...gossip, vary: { agents: [8, 32] }, seeds: 200, until }, [new Thread()], {
    onPoint: ({ side, at, seeds, half }) =>
      widths.set(`${side} ${at}`, (widths.get(`${side} ${at}`) ?? new Map()).set(seeds, 2 * half)),
  });
  for (const at of [8, 32]) {
    const stages = [...(widths.get(`gossip ${at}`) ?? [])];
    const last = stages.pop();
    expect(last?.[0] === 200 || Number(last?.[1]) < until).toBe(true);
    expect(stages.every(([, width]) => width >= until)).toBe(true);
    // Flooding always takes the same time, but is compared with gossip on the same seeds.
    expect(Math.max(...(widths.get(`flooding ${at}`)?.keys() ?? []))).toBe(last?.[0]);
  }
});

test('a comparison with a reference design reports after two seeds and stops once the difference is clear', async () => {
  const points: Point[] = [];
  const against = 'flooding';
  const designs = { ...gossip.designs, duplicate: { 'protocol.id': 'flooding' } };
  const study = { ...gossip, vary: { agents: [32] }, designs, against, until: 1, seeds: 60 };
  await runStudy(study, [new Thread()], { onPoint: (point) => points.push(point) });
  const finalPoint = (design: string) => points.findLast(({ side }) => side === design);
  expect([points[0].seeds, finalPoint(against)?.seeds, finalPoint('duplicate')?.seeds]).toEqual([2, 60, 4]);
  expect(finalPoint('duplicate')?.over).toEqual({ mean: 0, half: 0, means: { 'world.seconds': 0, sent: 0 } });
  const { over, seeds = 0 } = finalPoint('gossip') ?? {};
  expect(seeds).toBeLessThan(60);
  expect([Number(over?.mean) > 0, Number(over?.half) < 0.5]).toEqual([true, true]);
  await expect(runStudy({ ...study, against: 'nobody' }, [new Thread()])).rejects.toThrow(
    'against: "nobody"',
  );
});

test('shards cover every run once and give the same rows as the whole study', async () => {
  const runShard = async (part: number, of: number): Promise<Row[]> => {
    const progress = new Progress(gossip, plan(gossip), { part, of });
    const rows = (await runStudy(gossip, [new Thread()], { known: progress })).rows();
    expect(rows).toHaveLength(progress.size);
    return rows;
  };
  const parts = await Promise.all([1, 2, 3, 4, 5, 6, 7].map((part) => runShard(part, 7)));
  const together = parts.flat().sort((a, b) => a.run - b.run);
  expect(together).toEqual(await runShard(1, 1));
});

test('resuming runs only the missing rows', async () => {
  const all = (await runStudy(gossip, [new Thread()])).rows();
  const finished = all.filter(({ run }) => run % 7 !== 3 && run < 90);
  const known = new Progress(gossip, plan(gossip));
  known.resume(finished);
  const fresh: Row[] = [];
  await runStudy(gossip, [new Thread()], { known, onRows: (rows) => fresh.push(...rows) });
  expect(fresh.length).toBe(all.length - finished.length);
  expect(known.rows()).toEqual(all);
});

test('a thread that works ahead returns the same rows in fewer calls', async () => {
  async function run(aheadMs?: number) {
    const thread = new Thread();
    const work = thread.work.bind(thread);
    let calls = 0;
    thread.work = async (id, runs) => {
      calls += 1;
      // A slice that is already over takes one step.
      const rows = await work(id, runs, -1);
      if (aheadMs) await thread.workAhead(id, aheadMs);
      return rows;
    };
    const progress = await runStudy({ ...gossip, seeds: 1 }, [thread]);
    return { rows: progress.rows(), calls };
  }
  const plain = await run();
  for (const ahead of [await run(-1), await run(Infinity)]) {
    expect(ahead.rows).toEqual(plain.rows);
    expect(ahead.calls).toBeLessThan(plain.calls);
  }
});
