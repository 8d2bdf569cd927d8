import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Point } from '../../../src/analysis/studies/point.ts';
import type { Study } from '../../../src/analysis/studies/study.ts';
import { type Priority, splitStudy } from '../../../src/findings/points/measurement.ts';
import { ResultStore } from '../../../src/app/results/store.ts';
import { WorkerStoppedError } from '../../../src/worker/studies/connection.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());
const settle = () => vi.advanceTimersByTimeAsync(0);

const curve = (agents: number[], others: Partial<Study> = {}): Study => ({
  scenario: { seed: 1, agents: 9, network: { loss: 0 } },
  vary: { agents },
  designs: { only: {} },
  seeds: 6,
  measure: ['world.sent'],
  ...others,
});

/** A store whose runs the test ends itself. */
function createStore() {
  const calls: {
    name: string;
    signal: AbortSignal;
    finish(value?: number): void;
    fail(error: Error): void;
  }[] = [];
  const store = new ResultStore({
    run: (study, onPoint, signal, options) =>
      new Promise((resolve, fail) => {
        const seeds = options?.isFirstSeedOnly ? 1 : study.seeds;
        function finish(mean = 1 / 3) {
          const outcomes = Array.from({ length: seeds }, () => mean);
          const missed = Number.isNaN(mean) ? seeds : 0;
          const point: Point = {
            at: undefined,
            row: undefined,
            side: '',
            seeds,
            mean,
            half: 0,
            means: {},
            outcomes,
            missed,
          };
          onPoint(point);
          resolve();
        }
        calls.push({
          name: `${(study.scenario as { agents: number }).agents} × ${seeds}`,
          signal,
          finish,
          fail,
        });
      }),
  });
  function request(study: Study, priority: Priority) {
    const controller = new AbortController();
    return {
      done: store.request(splitStudy(study), priority, controller.signal),
      cancel: () => controller.abort(),
    };
  }
  /** Ends the runs that are under way, and names them by their agents and seeds. */
  async function finishRunning(value?: number) {
    await settle();
    const running = calls.splice(0).filter(({ signal }) => !signal.aborted);
    for (const call of running) call.finish(value);
    await settle();
    return running.map(({ name }) => name);
  }
  return { store, calls, request, finishRunning };
}

it('keys a point by what it simulates, whatever the axis and the name of the design', () => {
  const keyOf = (study: Study) => splitStudy(study)[0].key;
  const alongLoss = curve([], { vary: { 'network.loss': [0] }, designs: { other: { agents: 4 } } });
  expect(keyOf(alongLoss)).toBe(keyOf(curve([4, 8])));
  const others = [
    { seeds: 7 },
    { seconds: 3 },
    { measure: ['world.lost'] },
    { bySize: { 4: { 'network.loss': 1 } } },
  ];
  expect(new Set([curve([4]), curve([5]), ...others.map((one) => curve([4], one))].map(keyOf)).size).toBe(6);
});

it('keeps a study whole if its points stop together', () => {
  expect(splitStudy(curve([1, 2], { until: 1 }))).toHaveLength(1);
});

it('computes one seed of the curve, the present point, the rest of the curve and then the track, each point once', async () => {
  const { store, request, finishRunning } = createStore();
  request(curve([2, 7]), 'track');
  request(curve([1, 2, 3]), 'curve');
  request(curve([2]), 'point');
  expect(await finishRunning()).toEqual(['1 × 1', '2 × 1', '3 × 1']);
  expect(await finishRunning()).toEqual(['2 × 6']);
  expect(store.read(curve([1, 2, 3]))).toMatchObject({
    samples: [{ at: 2, design: 'only' }],
    provisional: [{ at: 1 }, { at: 3 }],
  });
  expect(await finishRunning()).toEqual(['1 × 6', '3 × 6']);
  expect(await finishRunning()).toEqual(['7 × 6']);
  expect(await finishRunning()).toEqual([]);
  expect(store.read(curve([1, 7])).progress).toBe(1);
});

it('interrupts a track for a more urgent point, and returns to it', async () => {
  const { request, finishRunning } = createStore();
  request(curve([7]), 'track');
  await settle();
  request(curve([2]), 'point');
  expect(await finishRunning()).toEqual(['2 × 6']);
  expect(await finishRunning()).toEqual(['7 × 6']);
});

it('cancels only the points that no request needs any more', async () => {
  const { calls, request } = createStore();
  const first = request(curve([1, 2]), 'point');
  await settle();
  first.cancel();
  request(curve([2]), 'point');
  await first.done;
  await settle();
  expect(calls.map(({ name, signal }) => [name, signal.aborted])).toEqual([
    ['1 × 6', true],
    ['2 × 6', false],
  ]);
});

it('announces progress in groups, and a finished request at once', async () => {
  const { store, request, finishRunning } = createStore();
  request(curve([1, 2]), 'view');
  await finishRunning();
  expect(store.changes.getState()).toBe(0);
  vi.runAllTimers();
  expect(store.changes.getState()).toBe(1);
  await finishRunning();
  expect(store.changes.getState()).toBe(2);
});

it('does not repeat an unfinished run where the study says so', async () => {
  const { store, request, finishRunning } = createStore();
  const study = curve([1], { skipsUnfinished: true });
  request(study, 'point');
  expect(await finishRunning(NaN)).toEqual(['1 × 1']);
  expect(await finishRunning()).toEqual([]);
  expect(store.read(study)).toMatchObject({ progress: 1, samples: [{ outcomes: [null] }] });
});

it('remembers a refusal, but tries again after a worker has stopped', async () => {
  const { store, calls, request, finishRunning } = createStore();
  const { done } = request(curve([1, 2]), 'point');
  await settle();
  calls.shift()?.fail(new RangeError('scenario: agents: too few'));
  calls.shift()?.fail(new WorkerStoppedError('stopped'));
  await done;
  expect(store.read(curve([1])).error).toBe('agents: too few');
  request(curve([1, 2]), 'point');
  expect(await finishRunning()).toEqual(['2 × 6']);
});

it('takes shipped points as they are, with missing and stopped runs, and computes the others', async () => {
  const { store, request, finishRunning } = createStore();
  const study = curve([1, 2], { seeds: 2 });
  store.addShipped({ points: [[[splitStudy(study)[0].key], [[5, null], [], { violated: 1 }]]], targets: {} });
  request(study, 'point');
  expect(await finishRunning()).toEqual(['2 × 2']);
  expect(store.read(study).samples).toEqual([
    { design: 'only', at: 1, outcomes: [5, null], means: {}, violated: 1 },
    { design: 'only', at: 2, outcomes: [0.333333, 0.333333], means: {} },
  ]);
});

it('forgets the result that was read longest ago, once it is full', () => {
  const { store } = createStore();
  const provide = (agents: number): void =>
    store.provide(curve([agents]), [{ design: 'only', at: agents, outcomes: [1], means: {} }]);
  for (let agents = 1; agents <= 4000; agents++) provide(agents);
  store.read(curve([1]));
  provide(4001);
  expect([1, 2, 3, 4001].map((agents) => store.read(curve([agents])).progress)).toEqual([1, 0, 1, 1]);
});
