import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../../src/engine/contract/command.ts';
import { readProcess, writeProcess } from '../../../../../../src/engine/contract/processSteps.ts';
import { verdictOf } from '../../../../../../src/engine/kernel/outcome.ts';
import { listWarnings } from '../../../../../../src/engine/kernel/warnings.ts';
import { openWorld } from '../../../../../../src/engine/open.ts';
import { expectBinomial } from '../../../../../helpers/layers.ts';
import { run, scenarioOf } from './helpers.ts';

const FOREVER = 1e9;
const tenSeconds = { steps: 1, seconds1: 10, steady1: true };
const batchSeconds = (agents: number, values: object, commands: Command[] = []): number =>
  run(agents, values, FOREVER, commands).batchSeconds;

describe.each([1, 2, 3, 4, 5, 6])('step %i, after steps that all tasks skip', (at) => {
  /** A batch in which this step takes a steady 10 s, with some of its fields set. */
  function batchOf(tasks: number, fields: object) {
    const skipped = Array.from({ length: at - 1 }, (_, index) => [`share${index + 1}`, 0]);
    const own = Object.entries({ seconds: 10, steady: true, ...fields }).map(([key, value]) => [
      key + at,
      value,
    ]);
    return { steps: at, tasks, ...Object.fromEntries([...skipped, ...own]) };
  }

  it('takes its time, in waves of as many tasks as there are agents', () => {
    expect(batchSeconds(4, batchOf(10, { seconds: 60 }))).toBe(180);
  });

  it('takes an exponential time unless it is steady', () => {
    const { completed } = run(1000, batchOf(1000, { steady: false }), 10);
    expectBinomial(completed, 1000, 1 - Math.exp(-1));
  });

  it('takes a uniform time within its spread, unless it is steady', () => {
    const doneBy = (seconds: number) =>
      run(1000, batchOf(1000, { steady: false, spread: 0.5 }), seconds).completed;
    expect([doneBy(4.99), doneBy(15)]).toEqual([0, 1000]);
    expectBinomial(doneBy(7.5), 1000, 0.25);
    expect(batchSeconds(9, batchOf(9, { spread: 0.5 }))).toBe(10);
  });

  it('takes a log-normal time with its median and 95th percentile, whatever its spread, unless it is steady', () => {
    const times = { seconds: 360, p95Seconds: 1500, spread: 0.5 };
    const doneBy = (seconds: number) =>
      run(1000, batchOf(1000, { ...times, steady: false }), seconds).completed;
    expectBinomial(doneBy((360 * 360) / 1500), 1000, 0.05);
    expectBinomial(doneBy(360), 1000, 0.5);
    expectBinomial(doneBy(1500), 1000, 0.95);
    expect(batchSeconds(9, batchOf(9, times))).toBe(360);
  });

  it('costs its price for each pass', () => {
    expect(run(4, batchOf(10, { price: 0.25 }), FOREVER)).toMatchObject({
      batchCost: 2.5,
      'cost-per-task': 0.25,
    });
  });

  it('waits for its quota to reset, and loses what is left of it', () => {
    const quota = { rate: 100, rateSeconds: 500, uses: 30, resets: true };
    expect([3, 4, 9, 10].map((tasks) => batchSeconds(4, batchOf(tasks, quota)))).toEqual([
      10, 510, 1010, 1510,
    ]);
  });

  it('conflicts with odds that grow with the other busy agents', () => {
    const conflicts = { back: 0.2, backTo: at, conflictAgents: 6 };
    expectBinomial(run(21, batchOf(5000, conflicts), 1005).completed, 2100, 0.5);
    expect(batchSeconds(500, batchOf(1, conflicts))).toBe(10);
  });

  it('lets only its limit work at once', () => {
    expect(batchSeconds(6, batchOf(6, { limit: 2 }))).toBe(30);
  });

  it('starts passes on a full bucket, and then as it refills', () => {
    const bucket = { rate: 20_000, rateSeconds: 120, uses: 2000 };
    expect(batchSeconds(15, batchOf(15, bucket))).toBeCloseTo(5 * 12 + 10, 9);
  });

  it('is taken by its share of tasks', () => {
    expectBinomial(run(1000, batchOf(1000, { share: 0.3 }), 5).completed, 1000, 0.7);
  });

  it('sends its share of every pass back', () => {
    const values = batchOf(1000, { back: 0.4, backTo: at });
    expectBinomial(run(1000, values, 15).completed, 1000, 0.6);
    expectBinomial(run(1000, values, 25).completed, 1000, 1 - 0.4 ** 2);
  });

  it('is slowed by every other agent, also an idle one', () => {
    expect(batchSeconds(5, batchOf(1, { extraSeconds: 2 }))).toBe(18);
  });

  it('is named in a refusal', () => {
    const open = (fields: object) => () =>
      openWorld(scenarioOf(2, batchOf(1, { name: 'Review', ...fields })));
    expect(open({ rate: 10, uses: 11 })).toThrow(
      `environment.uses${at}: a pass of “Review” uses 11; expected`,
    );
    expect(open({ back: 1 })).toThrow(/environment\.back\d: 1; expected .* for "Review"/);
    expect(open({ back: 0.5, backTo: at + 1 })).toThrow(/environment\.backTo\d: .*Review/);
    expect(open({ conflictAgents: 1 })).toThrow(/“Review” were seen with 1 agent; expected/);
    expect(open({ share: 0 })).toThrow(/tasks skip .*“Review”; expected/);
  });
});

describe('work that is sent back', () => {
  const three = { steps: 3, tasks: 1000, seconds1: 100, seconds2: 10, seconds3: 1, back3: 0.5 };
  const steady = { steady1: true, steady2: true, steady3: true };

  it.each([
    [1, 222],
    [2, 122],
    [3, 112],
  ])('to step %i redoes all from there', (backTo3, secondEnd) => {
    const doneBy = (seconds: number) => run(1000, { ...three, ...steady, backTo3 }, seconds).completed;
    expectBinomial(doneBy(secondEnd - 0.5), 1000, 0.5);
    expectBinomial(doneBy(secondEnd), 1000, 0.75);
  });

  it('is not sent by a step that it skips', () => {
    const values = { ...tenSeconds, steps: 2, tasks: 50, share2: 0, back2: 0.9 };
    expect(batchSeconds(50, values)).toBe(10);
  });

  it('pays tokens again', () => {
    const { settledThroughput } = run(5, { steps: 1, seconds1: 1, rate1: 6, back1: 0.5 }, 100_000);
    expectBinomial(Math.round((settledThroughput / 360) * 9900), 9900, 0.5);
  });
});

it.each([
  ['a slot', { limit1: 1 }],
  ['tokens', { rate1: 1, rateSeconds1: 10 }],
])('serves the line for %s in the order of coming', (_name, limit) => {
  // At 15 s the second to come is at work and the third in line, so only the second's crash loses a pass.
  const withCrashOf = (agent: number) =>
    run(3, { ...tenSeconds, tasks: 3, ...limit }, 21, [{ time: 15, do: 'crash', agent }]).completed;
  expect({ second: withCrashOf(1), third: withCrashOf(2) }).toEqual({ second: 1, third: 2 });
});

it('takes tokens before a slot', () => {
  // The second task gets its token at 4 s and the third at 8 s, while they wait for the slot.
  expect(batchSeconds(3, { ...tenSeconds, tasks: 3, limit1: 1, rate1: 1, rateSeconds1: 4 })).toBe(30);
});

describe('a batch', () => {
  const values = { ...tenSeconds, tasks: 4 };

  it('has no time until its last task is done, and then ends the run', () => {
    const world = openWorld(scenarioOf(2, values));
    world.advance(19);
    expect(verdictOf(world).state).toBe('running');
    expect(run(2, values, 19).batchSeconds).toBeNaN();
    world.advance(20);
    expect(verdictOf(world)).toMatchObject({ state: 'done', text: 'The batch was done after 20 s.' });
  });

  it('keeps its throughput after its end', () => {
    expect(run(2, values, 5000)).toMatchObject({ throughput: 720, completed: 4, settledTaskSeconds: 10 });
  });

  it('is refused together with arrivals', () => {
    expect(() => run(2, { ...values, arrivalsPerHour: 5 }, 1)).toThrow('environment.tasks: a batch of 4');
  });
});

describe('arrivals', () => {
  it('that find an idle agent count as not waiting', () => {
    expect(run(50, { ...tenSeconds, arrivalsPerHour: 360 }, 5000)).toMatchObject({
      waitSeconds: 0,
      backlog: 0,
    });
  });

  it('pile up if the agents cannot keep up, and are served in order', () => {
    const { backlog, completed, waitSeconds } = run(1, { ...tenSeconds, arrivalsPerHour: 3600 }, 10_000);
    expect(completed).toBe(1000);
    expect(Math.abs(backlog - 9000)).toBeLessThan(4 * 100);
    // The k-th task arrives at about k s, and is taken at 10k s.
    expect(waitSeconds / 4500).toBeCloseTo(1, 1);
  });
});

describe('a hand-off', () => {
  const values = { ...tenSeconds, steps: 2, seconds2: 100, steady2: true, tasks: 3 };

  it('frees the agent, and the task is done only at its end', () => {
    expect(batchSeconds(1, values)).toBe(330);
    expect(batchSeconds(1, { ...values, handOffAfter: 1 })).toBe(130);
    expect(run(1, { ...values, handOffAfter: 1 }, 109).completed).toBe(0);
  });

  it('after the last step changes nothing', () => {
    expect(batchSeconds(1, { ...values, handOffAfter: 2 })).toBe(330);
    expect(batchSeconds(1, { ...values, handOffAfter: 6 })).toBe(330);
  });

  it('happens even if the task skips that step', () => {
    const skipping = { ...values, steps: 3, share2: 0, seconds3: 100, steady3: true, handOffAfter: 2 };
    expect(batchSeconds(1, skipping)).toBe(130);
  });

  it('gives work that comes back to an agent before new work', () => {
    const { completed, backlog } = run(
      1,
      { ...values, tasks: 0, seconds2: 1, back2: 0.5, handOffAfter: 1 },
      10_005,
    );
    expectBinomial(completed, 1000, 0.5);
    expect(backlog).toBeLessThanOrEqual(1);
  });

  it('piles up what a limit cannot do', () => {
    const metrics = run(1, { ...values, tasks: 0, limit2: 1, handOffAfter: 1 }, 100_000);
    expect(metrics.backlogPerHour).toBeCloseTo(360 - 36, 0);
    expect(metrics.waiting).toBe(0);
  });

  it('is refused if endless tasks would need no agent', () => {
    expect(() => run(1, { steps: 2, name1: 'Ask', share1: 0, handOffAfter: 1 }, 1)).toThrow(
      'tasks skip “Ask”',
    );
  });
});

describe('a crash', () => {
  const crash = (time: number, agent: number): Command => ({ time, do: 'crash', agent });

  it('frees the slot, and the task starts again with the next free agent', () => {
    const values = { ...tenSeconds, steps: 2, seconds2: 10, steady2: true, limit2: 1, tasks: 2 };
    // Agent 1 has the slot from 15 s to 25 s, and then does both steps of the other task.
    expect(batchSeconds(2, values, [crash(15, 0)])).toBe(45);
  });

  it.each([
    ['a slot', { limit1: 1 }, 30],
    ['tokens', { rate1: 1, rateSeconds1: 20 }, 50],
  ])('takes an agent out of the line for %s', (_name, limit, seconds) => {
    const values = { ...tenSeconds, tasks: 3, ...limit };
    expect(run(3, values, 2, [crash(1, 1)])).toMatchObject({ waiting: 1, backlog: 1 });
    expect(batchSeconds(3, values, [crash(1, 1)])).toBe(seconds);
  });

  it('of an idle agent gives it no task, until it restarts', () => {
    const commands: Command[] = [crash(1, 1), crash(2, 0), { time: 50, do: 'restart', agent: 1 }];
    expect(batchSeconds(2, { ...tenSeconds, tasks: 1 }, commands)).toBe(60);
  });
});

describe('a live change', () => {
  const set = (key: string, value: number): Command[] => [
    { time: 1, do: 'set', path: `environment.${key}`, value },
  ];
  const six = { ...tenSeconds, tasks: 6 };

  it('of a limit drains the line at once, or lets the passes under way finish', () => {
    expect(batchSeconds(6, { ...six, limit1: 1 }, set('limit1', 6))).toBe(11);
    expect(batchSeconds(6, { ...six, limit1: 3 }, set('limit1', 1))).toBe(40);
  });

  it('of a rate refills at the new rate from then on', () => {
    const values = { ...six, rate1: 1, rateSeconds1: 10 };
    expect(batchSeconds(6, values, set('rate1', 10))).toBeCloseTo(1 + 4.9 + 10, 9);
    expect(batchSeconds(6, values, set('rate1', 0))).toBe(11);
  });

  it('of a quota adds the difference to the present period', () => {
    const values = { ...six, rate1: 2, rateSeconds1: 100, resets1: true };
    expect([5, 6].map((rate) => batchSeconds(6, values, set('rate1', rate)))).toEqual([110, 11]);
  });

  it('is refused if a pass would no longer fit the bucket', () => {
    expect(() => run(2, { ...six, name1: 'Call', rate1: 10, uses1: 5 }, 2, set('rate1', 4))).toThrow(
      '“Call” uses 5',
    );
  });
});

it('slows the work of a straggler, without a warning', () => {
  const faults = [{ id: 'slow', who: 'first', law: 'once', atSeconds: 1, lastsSeconds: 1000, times: 5 }];
  expect(run(1, { ...tenSeconds, tasks: 2 }, 500, [], { faults }).batchSeconds).toBe(60);
  expect(openWorld(scenarioOf(1, tenSeconds, { faults })).warnings).toEqual([]);
});

it('starts with the agents near their long-run places, unless the work is a batch', () => {
  const values = { steps: 2, seconds1: 50, seconds2: 10, limit2: 1 };
  expect(run(20, values, 0).waiting).toBe(20 - 5 - 1);
  expect(run(20, { ...values, tasks: 100 }, 0).waiting).toBe(0);
});

it('writes the flat keys that it reads, and resets those of unused steps', () => {
  const process = readProcess({ steps: 2, tasks: 5, name1: ' Plan ', limit2: 3, limit3: 9 });
  expect(process.steps).toMatchObject([
    { name: 'Plan', limit: 0 },
    { name: 'Step 2', limit: 3 },
  ]);
  expect(writeProcess(process)).toMatchObject({ steps: 2, tasks: 5, limit2: 3, limit3: 0, name6: 'Step 6' });
  expect(readProcess(writeProcess(process))).toEqual(process);
});

describe('a start that each agent pays', () => {
  const shards = { steps: 1, seconds1: 3, steady1: true, tasks: 600, startSeconds: 360 };

  it('makes 8 agents only 28% sooner than 4', () => {
    expect([1, 4, 8].map((agents) => run(agents, shards, 1e4).batchSeconds / 60)).toEqual([36, 13.5, 9.75]);
  });

  it('is paid again after a crash, which loses no task while it lasts', () => {
    const commands: Command[] = [
      { time: 100, do: 'crash', agent: 0 },
      { time: 120, do: 'restart', agent: 0 },
    ];
    expect(run(1, shards, 1e4, commands)).toMatchObject({ batchSeconds: 120 + 36 * 60, completed: 600 });
  });
});

it('refuses a 95th percentile below the median', () => {
  expect(() => run(2, { name1: 'Code', seconds1: 360, p95Seconds1: 120 }, 1)).toThrow(
    'environment.p95Seconds1: the 95th percentile of “Code” is 120 s; expected at least its median of 360 s',
  );
});

it('warns of a 95th percentile of over 100 medians', () => {
  const warningsAt = (p95Seconds1: number) =>
    listWarnings(openWorld(scenarioOf(2, { name1: 'Code', seconds1: 360, p95Seconds1 }))).map(
      ({ text }) => text,
    );
  expect(warningsAt(36_000)).toEqual([]);
  expect(warningsAt(72_000).join()).toContain('“Code” is over 100 times its median');
});

it('opens a long run of log-normal times at its steady output', () => {
  // The mean of a median of 6 min with a p95 of 25 min is 8.74 min.
  const { completed } = run(1000, { steps: 1, seconds1: 360, p95Seconds1: 1500 }, 2 * 8.742 * 60);
  expect(Math.abs(completed - 2000)).toBeLessThan(4 * Math.sqrt(2000));
});
