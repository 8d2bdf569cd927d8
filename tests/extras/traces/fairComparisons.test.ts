/** No group wins by crashing, by chance among many groups, or by the wrong column of scores. */
import { describe, expect, it } from 'vitest';
import { summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { describeScoreSource } from '../../../src/extras/traces/groups/format.ts';
import { type GroupOptions, reportGroups } from '../../../src/extras/traces/groups/report.ts';
import { runRow } from '../../../src/extras/traces/groups/runs.ts';
import { createScalingTable } from '../../../src/extras/traces/groups/scaling.ts';
import { parseScoreTable, UnclearScoreColumn } from '../../../src/extras/traces/groups/scores.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';
import { readTraceMeasurements } from '../../../src/node/package/traceMeasurements.ts';
import { teamRun } from './fixtures.ts';
import { runsOf, successOf } from './scoredRuns.ts';

const pricing = { listPrice: () => undefined, userPrice: () => ({}) };

/** A run costs $1 for each agent. One that crashes is recorded as a single agent's short run. */
function groupOf(name: string, agents: number, scores: (number | 'crash' | '')[]) {
  const files = scores.map((score, i) => ({
    name: `${name}/${name}${i}.json`,
    content:
      score === 'crash'
        ? teamRun(`${name}${i}`, 1, {}, 5)
        : teamRun(`${name}${i}`, agents, { score: String(score) }, 20),
  }));
  const { traces } = parseTraces(files);
  for (const trace of traces) trace.failed = trace.length < 20;
  return traces;
}
const times = <T>(count: number, value: T): T[] => Array(count).fill(value);
const report = (groups: ReturnType<typeof groupOf>[], options?: GroupOptions) =>
  reportGroups(groups.flat().map(runRow), pricing, { groupBy: 'folder', baseline: 'solo', ...options });

describe('a team that crashes', () => {
  const solo = groupOf('solo', 2, times(20, ''));
  const team = groupOf('team', 3, [...times(15, 'crash' as const), ...times(5, '' as const)]);

  it('is costed by its finished runs, after its failures are named', () => {
    const { groups, comparisons } = report([solo, team]);
    expect(groups[1]).toMatchObject({
      failureRate: 0.75,
      dollars: { mean: 3, median: 3 },
      seconds: { mean: 20 },
    });
    expect(comparisons[0].text).toBe(
      '75% of the runs of “team” ended in an error, against 0% for “solo”. In the runs that finished, “team” took 1.5× the cost of “solo”.',
    );
  });

  it('has no cost if no run finished', () => {
    const { groups, comparisons } = report([solo, groupOf('team', 3, times(5, 'crash'))]);
    expect(groups[1].dollars).toBeNull();
    expect(comparisons[0].text).toBe('100% of the runs of “team” ended in an error, against 0% for “solo”.');
  });

  it('brings only the times of finished runs to Scaling and to fit', () => {
    const summary = summarizeTraces({ ...parseTraces(runsOf('w2')), traces: [...solo, ...team] });
    const tables = [
      { table: createScalingTable(report([solo, team]), new Map()), time: 'Time (s)' },
      { table: readTraceMeasurements(JSON.stringify(summary))!, time: 'time' },
    ];
    for (const { table, time } of tables)
      expect(table.rows.flatMap((row) => row[table.columns.indexOf(time)] ?? [])).toEqual(times(25, 20));
  });

  it('does not win on a loss that only its finished runs have', () => {
    const verdictWith = (crashes: number) =>
      report(
        [
          groupOf('solo', 1, times(10, 5)),
          groupOf('team', 3, [...times(crashes, 'crash' as const), ...times(30, 2)]),
        ],
        { scoreDirection: 'lower' },
      ).comparisons[0].verdict;
    expect([0, 1, 30].map(verdictWith)).toEqual(['better', 'unclear', 'unclear']);
  });
});

it('asks more of a lead among many groups', () => {
  const solving = (name: string, count: number) =>
    groupOf(name, 1, [...times(count, 1), ...times(20 - count, 0)]);
  const pair = [solving('solo', 8), solving('lucky', 15)];
  const others = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => solving(name, 8));
  expect(report(pair).comparisons[0].verdict).toBe('better');
  const { comparisons } = report([...pair, ...others, solving('strong', 20)]);
  expect(comparisons.filter(({ verdict }) => verdict !== 'unclear').map(({ group }) => group)).toEqual([
    'strong',
  ]);
  expect(comparisons.find(({ group }) => group === 'lucky')?.detail).toContain('Among 8 comparisons');
});

describe('the column of scores', () => {
  const table = (header: string) =>
    [header, ...[0, 1, 2, 3, 4].map((task) => `w2-${task},1,${Number(task < 2)}`)].join('\n');
  const summarize = (text: string, scoreKey?: string) =>
    summarizeTraces(
      parseTraces(runsOf('w2')),
      {},
      { groupBy: 'folder', scoreKey, scores: parseScoreTable(text, scoreKey) },
    );

  it.each(['attempt,is_correct', 'attempt,verdict', 'seconds,quality', 'temperature,useful'])(
    'is the last of %s',
    (names) => {
      const summary = summarize(table(`id,${names}`));
      expect(successOf(summary)).toEqual({ w2: 0.4 });
      expect(describeScoreSource(summary.grouping)).toBe(`Scores are from ${names.split(',')[1]}.`);
    },
  );

  it('is the user’s choice if several columns may be it', () => {
    const text = table('id,fluent,useful');
    expect(() => summarize(text)).toThrow(UnclearScoreColumn);
    expect(successOf(summarize(text, 'useful'))).toEqual({ w2: 0.4 });
  });

  it('may be a loss, which another column of numbers does not displace', () => {
    expect(() => summarize(table('id,loss,difficulty'))).toThrow(UnclearScoreColumn);
  });

  it('says by its name whether less is better', () => {
    expect(summarize(table('id,attempt,hallucinated')).grouping.scoreDirection).toBe('lower');
  });
});
