import { describe, expect, it } from 'vitest';
import { measuredDataRule } from '../../../src/document/links/measuredData.ts';
import { type SummaryOptions, summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { reportGroups } from '../../../src/extras/traces/groups/report.ts';
import { runRow } from '../../../src/extras/traces/groups/runs.ts';
import { createScalingTable, splitDuration } from '../../../src/extras/traces/groups/scaling.ts';
import { parseScoreTable } from '../../../src/extras/traces/groups/scores.ts';
import { parseTraces, type TraceFile } from '../../../src/extras/traces/read.ts';
import { measuredBreakdowns } from '../../../src/app/playground/scaling/measured.ts';
import { call, lines, request, span, teamRun, teamSpans } from './fixtures.ts';

/** One file per score, named by its index. Null leaves the score out. */
const runs = (
  folder: string,
  agents: number,
  scores: (number | null)[],
  task?: (index: number) => string,
): TraceFile[] =>
  scores.map((score, index) => ({
    name: `runs/${folder}/${index}.json`,
    content: teamRun(`${folder}-${index}`, agents, {
      design: folder,
      score: String(score ?? ''),
      task_id: task?.(index) ?? '',
    }),
  }));
const finishedTeam = [...teamSpans.slice(0, -1), { ...teamSpans.at(-1), status: {} }];
const outcomes = (...parts: [score: number, count: number][]): number[] =>
  parts.flatMap(([score, count]) => Array(count).fill(score));
const summarize = (files: TraceFile[], options: SummaryOptions = { groupBy: 'folder' }) =>
  summarizeTraces(parseTraces(files), {}, options);

it('summarizes a set, finds its outlier and folds away traces without calls', () => {
  const files = Array.from({ length: 21 }, (_, i) => ({
    name: `r${i}.json`,
    content: teamRun(`t${i}`, 2, { score: i % 3 }, i < 20 ? 10 + i : 300),
  }));
  const { overall, notes, traces } = summarize(
    [...files, { name: 'health.json', content: lines(request([span('1', 0, 1)])) }],
    {},
  );
  expect(overall).toMatchObject({
    runs: 21,
    seconds: { median: 20, p95: 29 },
    tokens: { median: 220 },
    dollars: { median: 2 },
    failureRate: 1 / 3,
    outliers: [{ id: 't20', label: 'r20', measure: 'seconds', factor: 15 }],
    graph: {
      names: ['lead', 'worker 1'],
      links: [
        { from: 0, to: 1, handoffs: 21 },
        { from: 1, to: 0, handoffs: 21 },
      ],
    },
  });
  expect(notes).toEqual(['Traces without calls, which are left out: 1.']);
  expect(traces).toHaveLength(22);
});

it.each([
  ['folder', ['solo', 'crew']],
  ['design', ['solo', 'crew']],
  ['agents', ['1 agent', '3 agents']],
])('groups by %s, with the smallest team as the baseline', (groupBy, names) => {
  const { groups } = summarize([...runs('crew', 3, [1, 1]), ...runs('solo', 1, [0, 1])], { groupBy });
  expect(groups.map(({ name }) => name)).toEqual(names);
});

describe('comparing groups', () => {
  it('reproduces Newcombe’s interval for independent proportions, 56/70 against 48/80', () => {
    const [{ score, text }] = summarize([
      ...runs('crew', 3, outcomes([1, 56], [0, 14]), (i) => `a${i}`),
      ...runs('solo', 1, outcomes([1, 48], [0, 32]), (i) => `b${i}`),
    ]).comparisons;
    expect(score).toMatchObject({
      paired: false,
      low: expect.closeTo(0.0524, 4),
      high: expect.closeTo(0.3339, 4),
    });
    expect(text).toBe('“crew” beat “solo”, at 3× the cost.');
  });

  it('finds by pairing a difference that the same runs do not show unpaired', () => {
    const compare = (task: (i: number) => string) =>
      summarize([
        ...runs('crew', 2, outcomes([1, 27], [0, 13]), (i) => `t${i}`),
        ...runs('solo', 1, outcomes([1, 20], [0, 20]), task),
      ]).comparisons[0];
    expect(compare((i) => `t${i}`)).toMatchObject({ verdict: 'better', score: { paired: true, n: 40 } });
    expect(compare((i) => `other${i}`)).toMatchObject({ verdict: 'unclear', score: { paired: false } });
  });

  it('pairs by file name, and counts repeated runs of a task as one', () => {
    const scores = outcomes([1, 12], [0, 12]);
    expect(summarize([...runs('a', 1, scores), ...runs('b', 1, scores)]).comparisons[0].score).toMatchObject({
      paired: true,
      n: 24,
    });
    expect(summarize(runs('a', 1, scores, (i) => `t${i % 6}`)).groups[0].score).toMatchObject({
      mean: 0.5,
      n: 6,
    });
  });

  it('says when the runs are too few, however large the difference', () => {
    const [{ verdict, text }] = summarize([
      ...runs('crew', 2, [1, 1, 1, 1]),
      ...runs('solo', 1, [0, 0, 0, 0]),
    ]).comparisons;
    expect(verdict).toBe('unclear');
    expect(text).toMatch(/^Too few runs to tell/);
  });

  it('says that many runs show no difference', () => {
    const scores = outcomes([1, 60], [0, 40]);
    const [{ verdict, text }] = summarize([
      ...runs('crew', 2, scores),
      ...runs('solo', 1, scores),
    ]).comparisons;
    expect(verdict).toBe('unclear');
    expect(text).toBe('“crew” showed no clear difference in success from “solo”. It took 2× the cost.');
  });

  it('compares only the cost if there are no scores', () => {
    const none = Array<null>(5).fill(null);
    expect(summarize([...runs('crew', 2, none), ...runs('solo', 1, none)]).comparisons).toMatchObject([
      { verdict: 'unscored', text: '“crew” took 2× the cost of “solo”.' },
    ]);
  });

  it.each([
    [{ groupBy: 'colour' }, /group by: "colour"; expected one of folder, agents/],
    [{ groupBy: 'folder', baseline: 'duo' }, /baseline: "duo"; expected one of solo/],
    [{ scoreKey: 'grade' }, /score: "grade"; expected one of score/],
  ])('refuses %j', (options, message) => {
    expect(() => summarize(runs('solo', 1, [1, 0]), options)).toThrow(message);
  });
});

it('gives the Scaling view each run’s size and a breakdown that sums to its time', () => {
  const { traces } = parseTraces([
    ...runs('solo', 1, [1]),
    { name: 'runs/trip/0.json', content: lines(request(finishedTeam)) },
  ]);
  const report = reportGroups(
    traces.map(runRow),
    { listPrice: () => undefined, userPrice: () => ({}) },
    { groupBy: 'folder' },
  );
  const table = createScalingTable(report, new Map(traces.map((trace) => [trace.id, splitDuration(trace)])));
  const cells = (names: readonly string[] = []) =>
    table.rows.map((row) => names.map((name) => row[table.columns.indexOf(name)]));
  expect(cells([table.x, table.y, 'Score (% success)'])).toEqual([
    [1, 1, 100],
    [3, 107, null],
  ]);
  expect(cells(table.breakdowns.find(({ column }) => column === table.y)?.parts)).toEqual([
    [1, 0, 0, 0],
    [4, 3, 100, 0],
  ]);
});

describe('a table of scores', () => {
  it('matches trace ids and file names, overrides recorded scores and adds attributes', () => {
    const scores = parseScoreTable('variant;Trace ID;passed\nx;SOLO-0;yes\ny;1.json;0,5\ny;gone;1\n');
    const { traces, groups, notes } = summarize(runs('solo', 1, [0, 0, null]), {
      scores,
      groupBy: 'variant',
    });
    expect(traces.map(({ score }) => score)).toEqual([1, 0.5, null]);
    expect(groups.map(({ name }) => name)).toEqual(['x', 'y', '(none)']);
    expect(notes.join()).toMatch(/match no trace id or file name: 1.*without a score.*: 1/);
  });

  it.each([
    ['a,1\nb,good', /line 2: "good"; expected a number/],
    ['a,1\na,0', /line 2: "a" again/],
    ['a\nb', /too few columns/],
  ])('refuses %j', (text, message) => {
    expect(() => parseScoreTable(text)).toThrow(message);
  });
});

it('breaks down only the plotted column', () => {
  const { traces } = parseTraces([
    { name: 'runs/solo/0.json', content: lines(request([span('1', 0, 1, call(), { traceId: 'solo' })])) },
    { name: 'runs/trip/0.json', content: lines(request(finishedTeam)) },
  ]);
  const pricing = { listPrice: () => undefined, userPrice: () => ({ input: 0, cacheRead: 0, output: 5 }) };
  const report = reportGroups(traces.map(runRow), pricing, { groupBy: 'folder' });
  const table = createScalingTable(report, new Map(traces.map((trace) => [trace.id, splitDuration(trace)])));
  const plot = (y: string) => measuredBreakdowns({ ...table, name: 'runs', y }).at(0);
  expect(measuredDataRule.accepts({ ...table, name: 'runs' })).toBe(true);
  expect(['Time (s)', 'Tokens', 'Agents'].map((y) => plot(y)?.total)).toEqual([
    'the time',
    'the tokens',
    undefined,
  ]);
  expect(plot('Cost (US$)')).toMatchObject({
    total: 'the cost',
    parts: [
      {
        label: 'Output cost (US$)',
        amounts: table.rows.map((row) => expect.closeTo(Number(row[table.columns.indexOf('Cost (US$)')]), 6)),
      },
    ],
  });
});

it('takes scores from the tables among the traces, each for its own folder', () => {
  const files = [
    ...runs('solo', 1, [null, null]),
    ...runs('crew', 3, [null, null]),
    { name: 'runs/solo/results.csv', content: 'file,passed\n0,false\n1,true' },
    { name: 'runs/crew/results.csv', content: 'file,passed\n0,true\n1,true\n2,true' },
    { name: 'runs/latency.csv', content: 'trace_id,seconds\nsolo-0,4' },
  ];
  const { groups, grouping } = summarize(files);
  expect([grouping.scoreKey, ...groups.map(({ score }) => score?.mean)]).toEqual(['score', 0.5, 1]);
  expect(parseTraces(files).warnings).toEqual([
    expect.stringContaining('latency.csv: a table without a score column'),
    'Scores of runs/crew/results.csv that match no trace id or file name: 1 ("2").',
  ]);
});

it('finds a baseline by its number of agents', () => {
  const files = [...runs('solo', 1, [1]), ...runs('crew', 3, [1])];
  expect(summarize(files, { groupBy: 'agents', baseline: '3' }).groups[0].name).toBe('3 agents');
});

describe('the direction of a score', () => {
  const scored = (scores: (folder: string) => Record<string, number>): TraceFile[] =>
    ['crew', 'solo'].flatMap((folder) =>
      Array.from({ length: 8 }, (_, index) => ({
        name: `${folder}/${index}.json`,
        content: teamRun(`${folder}${index}`, folder === 'crew' ? 2 : 1, scores(folder)),
      })),
    );

  it('prefers a score of success to one of a fault', () => {
    const files = scored(() => ({ 'score.hallucination': 0, 'score.correctness': 1 }));
    expect(summarize(files).grouping).toMatchObject({
      scoreKey: 'score.correctness',
      scoreDirection: 'higher',
    });
  });

  it('says that a score of a fault is no success rate, unless the direction was given', () => {
    const files = scored(() => ({ 'score.toxicity': 0 }));
    const { grouping, notes, overall } = summarize(files, {});
    expect({ isShare: grouping.scoreIsShare, failed: overall?.failureRate }).toEqual({
      isShare: false,
      failed: 0,
    });
    expect(notes).toEqual([expect.stringContaining('less is better for score.toxicity')]);
    expect(summarize(files, { scoreDirection: 'lower' }).notes).toEqual([]);
  });

  it.each([
    ['hallucination', undefined, 'better'],
    ['error_rate', undefined, 'better'],
    ['hallucination_free', undefined, 'worse'],
    ['hallucination', 'higher', 'worse'],
    ['verbosity', 'lower', 'better'],
  ] as const)('takes a lower %s (direction: %s) to be %s', (name, scoreDirection, verdict) => {
    const files = scored((folder) => ({ [`score.${name}`]: Number(folder === 'solo') }));
    const { comparisons, groups, grouping } = summarize(files, { groupBy: 'folder', scoreDirection });
    expect(comparisons[0].verdict).toBe(verdict);
    expect(groups[1].failureRate).toBe(Number(verdict === 'worse'));
    expect(grouping.scoreIsShare).toBe(verdict === 'worse');
  });
});

it.each([
  'Results of March\ntrace_id,score\na,1',
  'Results of March,\n,\ntrace_id,score\na,1',
  'Results, by run\nSecond try\ntrace_id;score\na;1',
  'Results of March\na,1',
])('skips the title of the scores %j', (text) => {
  expect([...parseScoreTable(text)]).toEqual([['a', { score: '1', score_column: 'score' }]]);
  const table = { name: 'results.csv', content: text };
  const { overall } = summarize([{ name: 'a.json', content: teamRun('a', 1) }, table], {});
  expect(overall?.score?.mean).toBe(text.includes('score') ? 1 : undefined);
});
