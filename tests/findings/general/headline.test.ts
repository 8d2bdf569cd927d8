import { describe, expect, it } from 'vitest';
import {
  headlineOf,
  lineOf,
  type Measure,
  messages,
  type Results,
  success,
  throughput,
  time,
} from './lines.ts';

const standIns: Record<string, 'current' | 'kept'> = { Current: 'current', Kept: 'kept' };

const textOf = (measure: Measure, lines: Record<string, Results>): string =>
  headlineOf(
    measure,
    Object.entries(lines).map(([label, results]) => lineOf(label, results, { standIn: standIns[label] })),
  );

const loss: Measure = {
  ...throughput,
  formatSize: (at) => `${at}% packet loss`,
  parameter: { name: 'packet loss', format: (at) => `${at}%` },
};
const affected: Measure = { ...loss, parameter: { name: 'affected agents', format: (at) => `${at}%` } };
const fanout: Measure = {
  ...throughput,
  formatSize: (at) => `fanout ${at}`,
  parameter: { name: 'fanout', format: String, isNamedFirst: true },
};
const neutral: Measure = { ...throughput, label: 'Queue length', isNeutral: true };

describe('one design', () => {
  it.each<[Measure, Results, string]>([
    [success, [50, 53, 51], 'More agents make little difference to the success.'],
    [
      throughput,
      [80, 20, 80, 20, 80],
      'There is no clear trend in the throughput over 1 to 16 agents: results range from 20 to 80.',
    ],
    [success, [10, 50, 90, 91, 90], 'More agents help up to about 4, where the curve levels off near 90%.'],
    [
      success,
      [16, 21.5, 22, 22.5, 23, 23],
      'More agents help up to about 2, where the curve levels off near 23%.',
    ],
    [throughput, [10, 40, 70, 30], 'More agents help up to about 4, where the curve turns back near 70.'],
    [time, [80, 40, 21, 10], 'Doubling the group roughly halves the time.'],
    [time, [2, 3, 4, 5], 'A group 8 times as large takes 2.5 times as long.'],
    [
      messages,
      [10, 10, 10, 80],
      'Going from 4 to 8 agents raises the number of messages sent from 10 to 80.',
    ],
    [success, [90, 60, 30, 10, 11, 10], 'Going from 1 to 8 agents lowers the success from 90% to 10%.'],
    [time, [2, 4, 6, 6, 6], 'Going from 1 to 4 agents raises the time from 2 to 6.'],
    [
      success,
      [50, 51, 70, 50, 49],
      'There is no clear trend in the success over 1 to 16 agents: results range from 49% to 70%.',
    ],
    [
      affected,
      [9, 9.1, 9],
      'Increasing the share of affected agents makes little difference to the throughput.',
    ],
    [loss, [90, 80, 30], 'Going from 1% to 4% packet loss lowers the throughput from 90 to 30.'],
    [loss, [90, 91, 90], 'Increasing the packet loss makes little difference to the throughput.'],
    [loss, [90, 90, 90], 'Here, the packet loss does not affect the throughput, which stays at 90.'],
    [
      { ...fanout, label: 'Tries until 80% agree' },
      [90, 80, 30],
      'Increasing the fanout from 1 to 4 lowers “Tries until 80% agree” from 90 to 30.',
    ],
    [fanout, [90, 80, 30], 'Increasing the fanout from 1 to 4 lowers the throughput from 90 to 30.'],
    [
      neutral,
      [1, 9, 9, 9],
      'More agents raise the queue length up to about 2, where the curve levels off near 9.',
    ],
  ])('(%#)', (measure, results, text) => expect(textOf(measure, { A: results })).toBe(text));

  it('gives its figure while only the visitor’s size is known', () => {
    expect(headlineOf(time, [lineOf('A', [7])], { at: 1 })).toBe('At 1 agent, the time is 7.');
  });
});

describe('two designs', () => {
  it.each<[Measure, Record<string, Results>, string]>([
    [
      messages,
      { PBFT: [16, 64, 256], Raft: [10, 20, 40] },
      'Raft beats PBFT at every size, by 1.6× at 1 agent and 6.4× at 4. Doubling the group roughly doubles the cost for Raft and quadruples it for PBFT.',
    ],
    [
      messages,
      { A: [10, 20, 40], B: [20, 60, 180] },
      'A beats B at every size, by 2× at 1 agent and 4.5× at 4. More agents raise the cost for both, especially B.',
    ],
    [
      throughput,
      { Star: [10, 20, 40, 90], Ring: [20, 30, 50, 70] },
      'Ring beats Star from 1 to 4 agents, but loses at 8. More agents help both.',
    ],
    [
      throughput,
      { 'Lock and updates': [10, 20, 30, 10], 'Nothing shared': [10, 20, 40, 80] },
      '“Nothing shared” beats “Lock and updates” from 4 agents on, by up to 8×. More agents help “Nothing shared”, but hurt “Lock and updates” beyond 4.',
    ],
    [
      success,
      { A: [10, 80, 80, 80], B: [10, 30, 50, 50] },
      'A beats B from 2 agents on, by up to 50 points. More agents help both, but little beyond 4.',
    ],
    [
      time,
      { Current: [4, 6, 8], Kept: [5, 7.5, 10] },
      'The current setup beats the earlier one at every size, by 20%. More agents slow down both.',
    ],
    [
      throughput,
      { A: [-5, -5], B: [-9, -9] },
      'A beats B at every size. More agents make little difference to the throughput.',
    ],
    [
      neutral,
      { A: [8, 16, 32], B: [4, 2, 1] },
      'A is above B at every size, by 2× at 1 agent and 32× at 4. More agents raise the queue length for A, but lower it for B.',
    ],
    [
      time,
      { A: [2, 4, 8], B: [2, 4, 8] },
      'A and B tie at every size. Doubling the group roughly doubles the time.',
    ],
    [
      success,
      {
        A: [
          [40, 60],
          [40, 60],
        ],
        B: [51, 51],
      },
      'B and A stay within 2 points of each other. More agents make little difference to the success.',
    ],
    [
      success,
      {
        A: [
          [20, 80],
          [20, 80],
        ],
        B: [60, 60],
      },
      'Neither B nor A is clearly ahead. More agents make little difference to the success.',
    ],
    [success, { A: [90, 90, 90, 90], B: [50, 90, 50, 90] }, 'A beats B at 1 and 4 agents, by 40 points.'],
  ])('(%#)', (measure, lines, text) => expect(textOf(measure, lines)).toBe(text));

  it('have no place for a lead that only noise interrupts', () => {
    const A = [90, [60, 100], 90, [60, 100]];
    expect(textOf(success, { A, B: [50, 50, 50, 50] })).toBe('A beats B by up to 40 points.');
    expect(textOf(success, { A: [53, 51, 53, 51], B: [50, 50, 50, 50] })).toMatch(/^A beats B by 3 points\./);
    expect(textOf(success, { A, B: [50, 50, 50, 90] })).toMatch(/^A beats B at 1 and 4 agents, by 40 points/);
  });

  it('give the widest gap if it lies between the ends', () => {
    expect(textOf(success, { A: [90, 90, 90], B: [85, 30, 80] })).toMatch(
      / every size, by up to 60 points\./,
    );
  });

  it('are setups if settings name them', () => {
    const designs = [
      lineOf('No liars', [90, 90, 90], { isNamedBySetting: true }),
      lineOf('Liars', [70, 50, 30], { isNamedBySetting: true }),
    ];
    expect(headlineOf(success, designs)).toBe(
      'The setup with no liars beats the one with liars at every size, by 20 points at 1 agent and 60 points at 4. More agents hurt the setup with liars.',
    );
  });

  it('are the best and the visitor’s own, or else the runner-up', () => {
    expect(textOf(throughput, { A: [1, 1], B: [2, 2], C: [4, 4] })).toMatch(/^C beats A /);
    expect(textOf(throughput, { A: [8, 8], B: [2, 2], C: [4, 4] })).toMatch(/^A beats C /);
  });
});

describe('a measure that the visitor has chosen', () => {
  const chosen = (measure: Measure): Measure => ({ ...measure, isChosen: true });

  it.each<[Measure, Record<string, Results>, string]>([
    [
      throughput,
      { Current: [10, 20, 40], Kept: [5, 10, 20] },
      'The throughput is higher for the current setup than for the earlier one at every size, by 2×. More agents raise this figure for both.',
    ],
    [
      time,
      { A: [10, 10, 10], B: [20, 20, 5] },
      'The time is lower for A than for B from 1 to 2 agents, but higher at 4. More agents lower this figure for B.',
    ],
    [
      success,
      { A: [50, 50], B: [50, 50] },
      'A and B tie at every size. More agents make little difference to the success.',
    ],
    [
      loss,
      { A: [8, 8], B: [4, 4] },
      'Here, the packet loss does not affect the throughput. The throughput is higher for A than for B by 2×.',
    ],
    [time, { A: [2, 3, 4, 5] }, 'Going from 1 to 8 agents raises the time from 2 to 5.'],
    [
      success,
      { A: [10, 50, 90, 91, 90] },
      'More agents raise the success up to about 4, where the curve levels off near 90%.',
    ],
  ])('is named once, and only rises or falls (%#)', (measure, lines, text) =>
    expect(textOf(chosen(measure), lines)).toBe(text),
  );

  it('says which tasks were counted if it ends the run early', () => {
    expect(headlineOf(chosen(time), [lineOf('A', [2, 3], { solved: 12 })], { taskLimit: 10 })).toMatch(
      / only 12% of the first 10 tasks are solved\.$/,
    );
  });
});

it.each<[Results, string]>([
  [[10, 20, 40], 'between 1 and 4, by 8× at 1 and 2× at 4. Increasing the fanout helps B.'],
  [[80, 40, 40], '2 or more, by 2×. Increasing the fanout hurts B.'],
  [[40, 80, 40, 80], '1 or 4, by 2×.'],
  [[40, 80, 160], '1, but loses at 4. Increasing the fanout helps B.'],
])('gives an axis whose name comes before its values a clause (%#)', (B, ending) => {
  expect(textOf(fanout, { A: B.map(() => 80), B })).toBe(`A beats B when the fanout is ${ending}`);
});

it('does not say that more agents help a line whose end is drawn well below its best', () => {
  const A = [47, 78, 86, [60, 92]];
  expect(textOf(success, { A, B: [10, 20, 30, 40] })).toMatch(/\. More agents help B\.$/);
});

it('does not take a few points for little if the percentage is small', () => {
  const harm: Measure = { ...success, label: 'Harm', better: 'less' };
  const A = [5.3, 5.6, 8.4];
  expect(textOf(harm, { A })).toBe('Going from 1 to 4 agents raises the harm from 5.3% to 8.4%.');
  expect(textOf(harm, { A, B: [0.8, 0.8, 0.8] })).not.toContain('little difference');
});

describe('a line that clearly goes against its trend', () => {
  const storm = [8120, 9610, 11_800, 17_000, 3230, 3140, 3130];

  it('has none beside another line', () => {
    expect(textOf(messages, { A: storm, B: storm.map(() => 3100) })).toBe(
      'B beats A from 1 to 8 agents, by up to 5.5×.',
    );
  });

  it.each<[string, Measure, Results]>([
    ['before it falls', messages, storm],
    ['while it rises', messages, [1, 90, 20, 100]],
    ['before its peak', throughput, [50, 10, 80, 100, 70]],
    ['after its peak', throughput, [10, 80, 100, 20, 70]],
  ])('has no clear one if it does so %s', (_, measure, A) => {
    expect(textOf(measure, { A })).toMatch(/^There is no clear trend/);
  });
});

it('finds the best rival at the other sizes, where all designs are equal at the visitor’s', () => {
  const lines = [lineOf('A', [5, 6, 7]), lineOf('B', [5, 6, 7]), lineOf('C', [5, 12, 20])];
  expect(headlineOf(throughput, lines, { at: 1 })).toMatch(/^C beats A from 2 agents on/);
});

describe('a ticked design', () => {
  const [grid, ring, star] = [lineOf('Grid', [8, 8]), lineOf('Ring', [4, 4]), lineOf('Star', [2, 2])];

  it('is compared with the visitor’s, whatever its rank', () => {
    expect(headlineOf(throughput, [grid, ring, star], { ticked: star })).toMatch(/^Grid beats Star /);
  });

  it('shares the headline with the largest gap, if that is between other designs', () => {
    expect(headlineOf(throughput, [ring, grid, star], { ticked: star })).toBe(
      'Ring beats Star at every size, by 2×. At 2 agents, the largest gap is between Grid (8) and Star (2).',
    );
    expect(headlineOf(throughput, [grid, star, ring], { ticked: ring })).toBe(
      'Grid beats Ring at every size, by 2×. At 2 agents, the largest gap is between Grid (8) and Star (2).',
    );
    const close = lineOf('Grid', [4.1, 4.1]);
    expect(headlineOf(throughput, [ring, close, star], { ticked: star })).not.toContain('Grid');
  });

  it('meets the best of the others if the visitor’s design is out of the contest', () => {
    expect(headlineOf(throughput, [{ ...grid, ignoresLies: true }, ring, star], { ticked: star })).toMatch(
      /^Lies are not modelled for Grid, so it is not ranked\. Ring beats Star /,
    );
  });
});

describe('a selected design', () => {
  const [grid, ring, star] = [lineOf('Grid', [8, 8]), lineOf('Ring', [4, 4]), lineOf('Star', [2, 2])];

  it('is compared with the best, whichever is the visitor’s or ticked', () => {
    const text = headlineOf(throughput, [star, grid, ring], { ticked: star, selected: ring });
    expect(text).toMatch(/^Grid beats Ring /);
    expect(text).not.toContain('Star');
  });

  it('meets the second best if it leads', () => {
    expect(headlineOf(throughput, [star, grid, ring], { selected: grid })).toMatch(/^Grid beats Ring /);
  });

  it('is said to tie with an equal leader', () => {
    const twin = lineOf('Torus', [8, 8]);
    expect(headlineOf(throughput, [star, grid, twin], { selected: twin })).toMatch(/^Grid and Torus tie /);
  });
});

it('does not name the size again for the largest gap', () => {
  const lines = [lineOf('Grid', [8]), lineOf('Ring', [4]), lineOf('Star', [2])];
  expect(headlineOf(throughput, lines, { at: 1 })).toBe(
    'Grid beats Ring at 1 agent, by 2×. There, the largest gap is between Grid (8) and Star (2).',
  );
});

it('keeps the largest gap of three designs where only one gap has room', () => {
  const lines = [lineOf('Grid', [8, 8]), lineOf('Ring', [4, 4]), lineOf('Star', [2, 2])];
  const caveat = `${'A long caveat '.repeat(12)}ends.`;
  expect(headlineOf(throughput, lines, { caveat })).toBe(`Grid beats Star at every size, by 4×. ${caveat}`);
});

describe('warnings', () => {
  const [a, b] = [lineOf('A', [2, 3, 4]), lineOf('B', [4, 6, 8])];

  it('put a violation first', () => {
    const unsafe = { ...a, violations: { sizes: [4], isPartial: false } };
    expect(headlineOf(time, [unsafe, b])).toMatch(/^At 4 agents, safety is violated for A\. A beats B/);
  });

  it('put a missing result first, and compare the other designs', () => {
    const lacking = lineOf('C', [1], { lacks: [{ at: 2, reason: 'nothing is decided' }] });
    expect(headlineOf(time, [lacking, a, b])).toMatch(/^At 2 agents, nothing is decided for C\. A beats B/);
  });

  it('claim nothing beyond the end of a line', () => {
    expect(textOf(throughput, { A: [80, 80], B: [20, 20, 20] })).toMatch(
      /^A beats B from 1 to 2 agents, by 4×\. .* At 4 agents, there is no result for A\.$/,
    );
  });

  it('name every design that fails, from the first value at which it was run', () => {
    const lacks = [4, 8].map((at) => ({ at, reason: 'nothing is decided' }));
    const designs = [
      lineOf('A', [9, 9], { lacks }),
      lineOf('B', [5, 5, 5, 5]),
      lineOf('C', [1, 1], { lacks }),
    ];
    expect(headlineOf(loss, designs)).toMatch(/ From 4% packet loss on, nothing is decided for A and C\.$/);
  });

  it('start no trend at a size that a fault spares', () => {
    const line = lineOf('A', [100, 60, 61, 60]);
    expect(headlineOf(success, [line])).toMatch(/^Going from 1 to 2 agents lowers/);
    expect(headlineOf(success, [line], { sparedSizes: [1] })).toBe(
      'More agents make little difference to the success. With 1 agent, the fault’s share is too small to hit anyone.',
    );
  });

  it('give each design’s reason for having no result', () => {
    const [x, y] = ['no read finishes', 'there is too much to simulate'].map((reason, i) =>
      lineOf('XY'[i], [1], { lacks: [{ at: 2, reason, isPartial: i === 0 }] }),
    );
    expect(headlineOf(time, [x, y, a])).toMatch(
      /^At 2 agents, no read finishes in some runs for X, and there is too much to simulate for Y\./,
    );
  });

  it('give the price of a win', () => {
    const cost = { id: 'cost', label: 'Cost per task', unit: '' };
    const priced = (price: number) =>
      headlineOf(
        time,
        [
          { ...a, cost: price },
          { ...b, cost: 10 },
        ],
        { cost },
      );
    expect(priced(30)).toMatch(/ At 2 agents, the cost per task is 30 for A and 10 for B\.$/);
    expect(priced(11)).not.toContain('cost');
  });

  it('say if a quick team solves little', () => {
    expect(headlineOf(time, [{ ...a, solved: 12 }])).toMatch(/ At 2 agents, only 12% of tasks are solved\.$/);
  });

  it('take the place of the trend rather than make a fourth sentence', () => {
    const unsafe = { ...a, solved: 0, violations: { sizes: [4], isPartial: false } };
    expect(headlineOf(time, [unsafe, { ...b, solved: 0 }])).toBe(
      'At 4 agents, safety is violated for A. A beats B at every size, by 2×. At 2 agents, no task is solved.',
    );
  });
});

it('does not follow the figures of two designs by saying that neither is ahead', () => {
  const noisy = [
    lineOf('A', [
      [30, 120],
      [30, 120],
    ]),
    lineOf('B', [
      [40, 4],
      [40, 4],
    ]),
  ];
  expect(headlineOf(throughput, noisy)).toMatch(/^Neither /);
  expect(headlineOf(throughput, noisy, { addedFaults: ['Crashes'] })).toBe(
    'At 2 agents and with “Crashes” added, the throughput is 75 for A and 22 for B.',
  );
});
