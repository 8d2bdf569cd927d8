/** The pictures of the industry examples show what their simulations did. */
import { pairs, range, sum } from 'd3';
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import type { MatrixScene, QueueItem, Scene } from '../../../src/engine/contract/scene.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { drive } from '../../app/session/helpers.ts';

/** An example's own run, and the pinned one that it is compared with. */
const MAIN = 0;
const BASELINE = 1;
const BOTH_RUNS = [MAIN, BASELINE];

/** Items are numbered as they arrive. */
const isInOrderOfArrival = (items: readonly QueueItem[] = []): boolean =>
  pairs(items).every(([a, b]) => a.id < b.id);

/** The expected schedules are those of this benchmark shop. */
const withFt06 = (scenario: Scenario, run: number): Scenario => ({
  ...scenario,
  agents: 6,
  faults: [],
  network: { id: 'constant', meanSeconds: 2 },
  environment: { id: 'job-shop', rule: run === MAIN ? 'shortest' : 'plan', unitSeconds: 60 },
});

/** Plays one of an example's runs. `sceneAt` seeks to a time, and gives the first scene of a kind. */
function open(id: string, run = MAIN, commands: Command[] = []) {
  const example = examples.find((one) => one.id === id);
  if (!example) throw new Error(`There is no example "${id}".`);
  const { scenario } = [example.document, ...example.document.pinned][run];
  const { data, seek } = drive(id === 'manufacturing' ? withFt06(scenario, run) : scenario, commands);
  function sceneAt<K extends Scene['kind']>(kind: K, time: number): Extract<Scene, { kind: K }> {
    seek(time);
    const scene = data.scenesAt(time).find((one): one is Extract<Scene, { kind: K }> => one.kind === kind);
    if (!scene) throw new Error(`${id} has no ${kind} scene.`);
    return scene;
  }
  return { data, seek, sceneAt };
}

it.each([
  ['herding', 100],
  ['healthcare', 30_000],
  ['finance', 60],
  ['manufacturing', 3000],
  ['entertainment', 15],
])('%s shows the same after a rewind, and has followed most of its rules', (id, time) => {
  const { data, seek } = open(id);
  seek(time);
  const first = structuredClone(data.scenesAt(time));
  seek(1.3 * time);
  expect(data.scenesAt(1.3 * time)).not.toEqual(first);
  seek(time);
  expect(data.scenesAt(time)).toEqual(first);

  const { rules = [] } = data.recording.rules?.find(({ path }) => path === 'environment') ?? {};
  const followed = rules.filter(({ index }) => data.ruleActivity?.latest[index]);
  expect(followed.length).toBeGreaterThanOrEqual(3);
});

describe('analysts, who forecast in sequence or independently', () => {
  it('shows one forecast throughout a cascade, and marks those against the analyst’s own clue', () => {
    const { sceneAt } = open('herding');
    const cascades = range(10, 165, 10).flatMap((time) => {
      const { items, spans = [] } = sceneAt('row', time);
      return spans.map(({ from, to, label }) => ({
        label,
        clues: items.slice(from, to + 1).map(({ above }) => above),
        forecasts: items.slice(from, to + 1).map(({ below }) => below),
      }));
    });
    expect(cascades.length).toBeGreaterThan(5);
    for (const { label, clues, forecasts } of cascades) {
      // The colour tells a correct forecast from a wrong one.
      expect(new Set(forecasts.map((style) => style?.colour)).size).toBe(1);
      expect(label).toContain(`: ${forecasts.length} copied`);
      const isAgainstClue = forecasts.map((style, i) => style?.colour !== clues[i]?.colour);
      expect(forecasts.map((style) => style?.glyph === '!')).toEqual(isAgainstClue);
    }
  });

  it('shows the group accuracy that the metric reports', () => {
    const { data, sceneAt } = open('herding');
    const groupRow = sceneAt('matrix', 165).rows.at(-1);
    const decisions = groupRow?.cells.flatMap((cell) => cell?.style ?? []) ?? [];
    const correct = decisions.filter(({ colour }) => colour !== 'wrong');
    expect((100 * correct.length) / decisions.length).toBeCloseTo(data.metricAt('environment.right', 165));
  });

  it('marks wrong forecasts as copied only where analysts hear one another, and states no accuracy of its own', () => {
    const [heard, alone] = BOTH_RUNS.map((run) => open('herding', run).sceneAt('matrix', 165));
    const countCopies = ({ rows }: MatrixScene): number =>
      rows.flatMap(({ cells }) => cells).filter((cell) => cell?.style?.label.includes('copied')).length;
    expect(countCopies(heard)).toBeGreaterThan(10);
    expect(countCopies(alone)).toBe(0);
    expect(heard.caption).not.toMatch(/\d/);
  });

  it('gives both groups of analysts the same clues, and opens on a wrong cascade', () => {
    const [heard, alone] = BOTH_RUNS.map((run) => open('herding', run));
    const { start = 0 } = examples.find(({ id }) => id === 'herding')?.document.view ?? {};
    // Just before each of the first ten problems ends.
    const times = range(10).map((problem) => 8.75 * (Math.floor(start / 8.75) + problem) + 8.6);
    const verdicts = times.map((time) => {
      const [first, second] = [heard, alone].map(({ sceneAt }) => sceneAt('row', time));
      expect(first.items.map(({ above }) => above)).toEqual(second.items.map(({ above }) => above));
      return first.spans?.[0].label.split(':')[0];
    });
    expect(verdicts[0]).toBe('Wrong cascade');
    // The cascade formula gives 22%.
    expect(verdicts.filter((verdict) => verdict === 'Wrong cascade').length).toBeOneOf([2, 3]);
  });

  it('marks the speakers who show their clue', () => {
    const change: Command = { time: 0, do: 'set', path: 'environment.disclosure', value: 0.25 };
    const { items } = open('herding', MAIN, [change]).sceneAt('row', 8.6);
    expect(range(15).filter((i) => items[i].below?.label === 'Shows its clue')).toEqual([3, 7, 11]);
  });

  it('shows no decision of the old order after a live change', () => {
    const change: Command = { time: 165, do: 'set', path: 'environment.order', value: 'at-once' };
    const { rows } = open('herding', MAIN, [change]).sceneAt('matrix', 195);
    // Problems begin at 166.25 s, 175 s, 183.75 s and 192.5 s, and one may have been open at the change.
    expect(rows[0].cells.filter(Boolean).length).toBeOneOf([4, 5]);
  });
});

describe('patients, who are treated by urgency or by arrival', () => {
  it('lines up patients by urgency with triage, and by arrival without', () => {
    const [byUrgency, byArrival] = BOTH_RUNS.map(
      (run) => open('healthcare', run).sceneAt('queues', 116_000).queues[0].items ?? [],
    );
    const levels = byUrgency.map(({ name }) => Number(/level (\d)/.exec(name)?.[1]));
    expect(new Set(levels).size).toBeGreaterThan(1);
    expect(levels).toEqual(levels.toSorted());
    // The more urgent a patient, the larger the mark.
    expect(byUrgency.map(({ size }) => size)).toEqual(levels.map((level) => 7 - level));
    expect(byArrival.length).toBeGreaterThan(5);
    expect(isInOrderOfArrival(byArrival)).toBe(true);
  });

  it('counts the patients under an emergency’s arc, and has no arc in order of arrival', () => {
    const [byUrgency, byArrival] = BOTH_RUNS.map((run) => {
      const { sceneAt } = open('healthcare', run);
      return range(20_000, 120_000, 5000)
        .map((time) => sceneAt('queues', time).queues[0])
        .filter(({ overtaking }) => overtaking);
    });
    expect(byArrival).toEqual([]);
    expect(byUrgency.length).toBeGreaterThan(5);
    for (const { items = [], overtaking } of byUrgency) {
      const behind = items.slice(items.findIndex(({ id }) => id === overtaking?.id) + 1);
      // The arc reaches back to the last patient who arrived earlier.
      const spanned = behind.filter(({ at }) => at <= overtaking!.from);
      expect(overtaking?.text).toBe(`An emergency goes ahead of ${spanned.length}`);
      expect(spanned.at(-1)).toBe(behind.findLast(({ id }) => id < overtaking!.id));
    }
  });

  it('says that nobody passes in order of arrival when a crash puts a patient back in line', () => {
    const queues = range(8).map(
      (agent) =>
        open('healthcare', BASELINE, [{ time: 116_000, do: 'crash', agent }]).sceneAt('queues', 116_001)
          .queues[0],
    );
    // An emergency in treatment that arrived after the first in line would otherwise look like overtaking.
    const requeued = queues.filter(({ serving = [], items = [] }) =>
      serving.some((patient) => patient?.style?.label === 'Emergency or worse' && patient.id > items[0].id),
    );
    expect(requeued.length).toBeGreaterThan(0);
    for (const { overtaking } of requeued) expect(overtaking).toBeUndefined();
  });

  it('draws every waiting patient', () => {
    const { data, sceneAt } = open('healthcare');
    const items = sceneAt('queues', 30_000).queues.flatMap(({ items = [] }) => items);
    expect(items.length).toBeGreaterThan(0);
    expect(items).toHaveLength(data.metricAt('environment.waiting', 30_000));
  });

  it('draws the busy clinicians', () => {
    const { sceneAt } = open('healthcare');
    const { caption, rows } = sceneAt('matrix', 30_000);
    const [{ serving = [] }] = sceneAt('queues', 30_000).queues;
    expect(caption).toBe(`${serving.filter(Boolean).length} of 8 busy`);
    expect(caption).toBe(`${rows[0].cells.filter(Boolean).length} of 8 busy`);
  });
});

describe('payments, which are reviewed by expected loss or by age', () => {
  it('draws every waiting payment in its place, with the oldest in front only if it is reviewed first', () => {
    const [byLoss, byAge] = BOTH_RUNS.map((run) => open('finance', run).sceneAt('queues', 60).queues[0]);
    for (const { items = [], length } of [byLoss, byAge]) {
      expect(length).toBeGreaterThan(20);
      expect(items.map(({ at }) => at)).toEqual(range(length));
    }
    expect(isInOrderOfArrival(byLoss.items)).toBe(false);
    expect(isInOrderOfArrival(byAge.items)).toBe(true);
  });
});

describe('a job shop, with local dispatching or a plan', () => {
  const JOBS = 6;
  const MACHINES = 6;
  const OPERATIONS_PER_JOB = 6;
  const HELD = 'Held for the plan';

  it('ticks off as many operations on the routes as are complete', () => {
    const { data, sceneAt } = open('manufacturing');
    const cells = sceneAt('matrix', 1500).rows.flatMap((row) => row.cells);
    const done = cells.filter((cell) => cell?.text === '✓');
    expect((100 * done.length) / cells.length).toBeCloseTo(data.metricAt('environment.operations', 1500));
  });

  it('counts down the work of a job during an operation, and not while it waits', () => {
    const { sceneAt } = open('manufacturing');
    // Operations take whole minutes, so none starts or ends in between.
    const [before, after] = [1510, 1550].map((time) => sceneAt('matrix', time).rows);
    // A row's note is the job's remaining work in minutes.
    const drops = before.map(
      ({ note = '' }, job) => Number.parseFloat(note) - Number.parseFloat(after[job].note ?? ''),
    );
    const isInOperation = before.map(({ cells }) => cells.some((cell) => cell?.mark));
    expect(drops).toEqual(isInOperation.map((isRunning) => (isRunning ? 1 : 0)));
  });

  it.each(BOTH_RUNS)(
    'splits the last job’s time in run %d into the work and the wait that the metrics report',
    (run) => {
      const { data, sceneAt } = open('manufacturing', run);
      const [{ bars, finish, route = [] }] = sceneAt('schedule', 6000).schedules;
      const [work, wait] = bars.filter(({ lane }) => lane === MACHINES);
      expect([work.from, wait.from, wait.to]).toEqual([0, work.to, finish]);
      expect((wait.to - wait.from) / 60).toBeCloseTo(data.metricAt('environment.last-wait', 6000));
      expect(sum(route, ({ from, to }) => to - from)).toBeCloseTo(wait.to - wait.from);
      // The operations of ft06 take 197 minutes in all.
      const operations = bars.filter(({ lane, style }) => lane < MACHINES && style.label !== HELD);
      expect(sum(operations, ({ from, to }) => to - from) / 60).toBeCloseTo(197);
    },
  );

  it('draws a schedule up to the playhead, and its finish line at the makespan', () => {
    const { data, sceneAt } = open('manufacturing', BASELINE);
    const [running] = sceneAt('schedule', 1000).schedules;
    expect(Math.max(...running.bars.map(({ to }) => to))).toBe(1000);
    expect(running.finish).toBeUndefined();
    const bound = data.metricAt('environment.earliest-finish', 1000);
    const [{ bars, finish = NaN }] = sceneAt('schedule', 6000).schedules;
    expect(bars.filter(({ text }) => text?.startsWith('Job'))).toHaveLength(JOBS * OPERATIONS_PER_JOB);
    expect(finish).toBeCloseTo(60 * data.metricAt('environment.makespan', 6000));
    expect(data.metricAt('environment.earliest-finish', 6000)).toBe(finish);
    expect(data.metricAt('environment.time-taken', 6000)).toBe(finish);
    expect(bound).toBeLessThanOrEqual(finish);
  });

  it('draws the waits for the plan that the metric reports, and the job that finished last', () => {
    const { data, sceneAt } = open('manufacturing', BASELINE);
    const [{ bars, finish }] = sceneAt('schedule', 6000).schedules;
    const withLabel = (label: string) =>
      bars.filter(({ lane, style }) => lane < MACHINES && style.label === label);
    const heldMinutes = sum(withLabel(HELD), ({ from, to }) => to - from) / 60 / MACHINES;
    expect(heldMinutes).toBeGreaterThan(0);
    expect(heldMinutes).toBeCloseTo(data.metricAt('environment.held', 6000));
    expect(withLabel('Last job')).toHaveLength(OPERATIONS_PER_JOB);
    expect(withLabel('Last job').at(-1)?.to).toBe(finish);
  });

  it('draws a breakdown in the lane of its machine', () => {
    const { sceneAt } = open('manufacturing', MAIN, [{ time: 500, do: 'crash', agent: 2 }]);
    const [{ bars }] = sceneAt('schedule', 800).schedules;
    expect(bars.filter(({ style }) => style.label === 'Breakdown')).toMatchObject([
      { lane: 2, from: 500, to: 800 },
    ]);
  });
});

describe('posts, which are moderated by harm or by age', () => {
  it('keeps the most viewed post of a queue that is too long to draw in full', () => {
    const [{ items = [], length }] = open('entertainment', BASELINE).sceneAt('queues', 280).queues;
    expect(items.length).toBeLessThan(length / 2);
    expect(Math.max(...items.map(({ size = 0 }) => size))).toBeGreaterThan(20_000);
  });

  it('gives each busy moderator a post that has left the queue', () => {
    const [{ items = [], serving = [] }] = open('entertainment', BASELINE).sceneAt('queues', 15).queues;
    expect(serving.filter(Boolean)).toHaveLength(4);
    expect(items.filter(({ id }) => serving.some((post) => post?.id === id))).toEqual([]);
  });
});
