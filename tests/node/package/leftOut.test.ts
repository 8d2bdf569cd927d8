/** The command and the library never let a design win, or a curve improve, because its work fails. */
import { describe, expect, it } from 'vitest';
import { summarizeStudy } from '../../../src/node/cli/text/summary.ts';
import { compare } from '../../../src/node/package/compare.ts';
import { fit } from '../../../src/node/package/fit.ts';
import { run } from '../../../src/node/package/run.ts';
import { study } from '../../../src/node/package/study.ts';
import { read } from '../../../src/node/package/table/read.ts';
import { TableWriter } from '../../../src/node/package/table/write.ts';
import { createTempFolder } from '../../helpers/folder.ts';

const file = createTempFolder();
const DELAY = 'environment.delay';
const UNREACHED = 'environment.unserved';

/** An update that is lost on a ring stops there, so only the nearest agents get it, and they get it soon. */
const scenario = {
  version: 1,
  seed: 1,
  agents: 24,
  topology: { id: 'ring' },
  network: { id: 'constant' },
  protocol: { id: 'flooding' },
  environment: { id: 'facts' },
};
const common = { scenario, seconds: 60, seeds: 3, threads: 0 };

describe('compare', () => {
  const designs = { sound: { 'network.loss': 0 }, lossy: { 'network.loss': 0.5 } };
  const options = {
    ...common,
    measure: DELAY,
    within: { 'network.meanSeconds': [0.1, 0.2] },
    settings: 3,
  } as const;

  it.each([designs, { lossy: designs.lossy, sound: designs.sound }])(
    'names no winner where the quicker design reaches few agents (%#)',
    async (pair) => {
      const { means, leftOut, holds, warnings } = await compare({ ...options, designs: pair });
      expect(means.lossy.mean).toBeLessThan(means.sound.mean / 2);
      expect(leftOut?.lossy?.percent).toBeGreaterThan(70);
      expect(holds).toBeUndefined();
      expect(warnings).toEqual([
        expect.stringMatching(
          /^\d\d% of agents are never reached for "lossy" and 0% for "sound"\. .* so neither design wins\.$/,
        ),
        expect.stringMatching(/^In 3 of 3 sampled settings, the design that is ahead serves clearly less/),
      ]);
    },
  );

  it('names no winner where the design with fewer messages reaches few agents', async () => {
    const { means, leftOut, holds } = await compare({ ...options, measure: 'sent', designs });
    expect(means.lossy.mean).toBeLessThan(means.sound.mean / 2);
    expect(leftOut?.lossy?.percent).toBeGreaterThan(70);
    expect(holds).toBeUndefined();
  });

  it('lets a design win that is quicker and also reaches more', async () => {
    const pair = { lossy: designs.lossy, complete: { 'topology.id': 'complete' } };
    expect((await compare({ ...options, designs: pair })).holds).toMatchObject({ settings: 3, share: 1 });
  });
});

describe('a study', () => {
  const options = { ...common, vary: { agents: [4, 8, 16, 32, 64] }, measure: [DELAY] };
  const lossy = { ...options, set: { 'network.loss': 0.2 } };

  it('records the share, begins with it, and reads no law across unequal shares', async () => {
    const { header, rows, warnings } = await study(lossy);
    expect(header.study.measure).toEqual([DELAY, UNREACHED]);
    const summary = summarizeStudy(header.study, rows, new Map());
    expect(summary).toMatch(/^Up to \d\d% of agents are never reached\./);
    expect(warnings).toEqual([summary.split('\n')[0]]);
    expect(summary).not.toMatch(/n\^|changes most/);
  });

  it('still gives a law where all the work is served', async () => {
    const { header, rows, warnings } = await study(options);
    expect(warnings).toBeUndefined();
    expect(summarizeStudy(header.study, rows, new Map())).toMatch(/environment\.delay +n\^(0\.9|1\.0)/);
  });

  it('keeps the share in its table, so that fit leaves out those sizes too', async () => {
    const designs = { ring: {} };
    const vary = { 'network.loss': [0.0001, 0.0002, 0.0003, 0.0004, 0.5] };
    await study({ ...options, designs, vary, out: file('loss.csv') });
    expect(fit(read(file('loss.csv')), { x: 'network.loss' }).warnings).toContainEqual(
      expect.stringMatching(/network\.loss 0\.5 .* left out/),
    );
  });

  it('records a share only once, under the name that it was given', async () => {
    const { header, warnings } = await study({ ...lossy, measure: ['unserved', 'delay'] });
    expect(header.study.measure).toEqual(['unserved', 'delay']);
    expect(warnings).toHaveLength(1);
  });

  it('continues a table that was begun without the share', async () => {
    const whole = await study({ ...options, seeds: 1 });
    const { leavesOut: _, ...definition } = whole.header.study;
    const header = { ...whole.header, study: { ...definition, measure: [DELAY] } };
    const rows = whole.rows.map((row) => ({ ...row, measures: { [DELAY]: row.measures[DELAY] } }));
    new TableWriter(file('old.csv'), header, rows).close();
    const resumed = await study({ ...options, out: file('old.csv') });
    expect(resumed.rows.map(({ measures }) => Object.keys(measures).join())).toEqual(Array(15).fill(DELAY));
  });
});

describe('a debate’s cost', () => {
  const COST = 'environment.cost';
  const debating = {
    ...scenario,
    agents: 3,
    topology: { id: 'complete' },
    environment: { id: 'attempts', preset: 'mmlu', limit: 100 },
    architecture: { id: 'sampling', strategy: 'debate' },
  };
  const options = { scenario: debating, measure: [COST], seeds: 3, threads: 0 };
  const compareWith = (agents: number) =>
    compare({
      ...options,
      measure: COST,
      designs: { debate: {}, vote: { 'architecture.strategy': 'vote', agents } },
      within: { 'environment.price': [1, 2] },
      settings: 3,
    });

  it('wins no comparison', async () => {
    const { means, holds, warnings } = await compareWith(9);
    expect(means.debate.mean).toBeLessThan(means.vote.mean / 2);
    expect(holds).toBeUndefined();
    expect(warnings?.[0]).toMatch(/^For "debate", .* is only a lower bound, .* so neither design wins\.$/);
  });

  it('loses to a vote that is cheaper than the bound', async () => {
    expect((await compareWith(2)).holds?.share).toBe(1);
  });

  // The time leaves out work of its own, and the success does not.
  it.each(['environment.success', 'environment.seconds'])('gives no lead in %s per cent', async (metric) => {
    const measure = `${metric}/${COST}`;
    const { means, holds, warnings } = await compare({
      ...options,
      measure,
      better: 'more',
      designs: { debate: {}, vote: { 'architecture.strategy': 'vote', agents: 20 } },
      within: { 'environment.price': [1, 2] },
      settings: 3,
    });
    expect(means.debate.mean).toBeGreaterThan(2 * means.vote.mean);
    expect(holds).toBeUndefined();
    expect(warnings?.[0]).toMatch(/^For "debate", .* is only an upper bound, .* so neither design wins\.$/);
    const { header, rows } = await study({ ...options, measure: [measure] });
    expect(summarizeStudy(header.study, rows, new Map())).toMatch(/only an upper bound[^]*≤\s\d/);
  });

  it('is marked in a study and a run', async () => {
    const { header, rows } = await study(options);
    expect(summarizeStudy(header.study, rows, new Map())).toMatch(/only a lower bound[^]*≥\s\d/);
    // Three attempts and each reply cost 1 ¢.
    for (const { measures } of rows) expect(measures[COST]).toBeCloseTo(3 + measures['environment.replies']);
    expect(run(debating).warnings).toContain(
      `${COST} is only a lower bound, because a reply’s price is not known.`,
    );
  });

  it('does not keep a table without the replies from being continued', async () => {
    const whole = await study({ ...options, seeds: 1 });
    const measure = whole.header.study.measure.slice(0, 2);
    const leavesOut = whole.header.study.leavesOut?.map(({ lowerBound: _bound, ...share }) => share);
    const header = { ...whole.header, study: { ...whole.header.study, measure, leavesOut } };
    const rows = whole.rows.map(({ measures: { 'environment.replies': _replies, ...measures }, ...row }) => ({
      ...row,
      measures,
    }));
    new TableWriter(file('debate.csv'), header, rows).close();
    const resumed = await study({ ...options, out: file('debate.csv') });
    expect(resumed.rows.map(({ measures }) => Object.keys(measures))).toEqual(Array(3).fill(measure));
  });
});

it('a run says what its times leave out', () => {
  const { measures, warnings } = run(scenario, { seconds: 60, set: { 'network.loss': 0.5 } });
  expect(warnings).toContainEqual(
    expect.stringMatching(`^${Math.round(measures[UNREACHED])}% of agents are never reached.*${DELAY}`),
  );
  expect(run(scenario, { seconds: 60 }).warnings).toBeUndefined();
});
