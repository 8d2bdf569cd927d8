import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { parseScoreTable } from '../../../src/extras/traces/groups/scores.ts';
import { parseTraces, type TraceFile } from '../../../src/extras/traces/read.ts';
import { readScoredTraces } from '../../../src/node/cli/commands/traceScores.ts';
import { formatTraceSummary } from '../../../src/node/cli/text/traceSummary.ts';
import { readTraces } from '../../../src/node/package/traces.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { call, lines, request, span, teamRun } from './fixtures.ts';
import { byId, byName, FIX_BY_FILE, FIX_BY_ID, runsOf, successOf } from './scoredRuns.ts';

const pilot = [...runsOf('w2', 'pilot/w2/'), ...runsOf('w4', 'pilot/w4/')];
const root = dirname(createTempFolder()('empty', ''));
let folders = 0;

/** Writes the runs and the tables to a new folder, and returns a function that gives paths in it. */
function write(tables: Record<string, string>): (name: string) => string {
  const folder = join(root, String(folders++));
  for (const { name, content } of [
    ...pilot,
    ...Object.entries(tables).map(([name, content]) => ({ name, content })),
  ]) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return (name) => join(folder, name);
}

/** What `trace pilot --group-by folder` does, with `--scores` for each of `added`. */
async function trace(tables: Record<string, string>, ...added: string[]) {
  const at = write(tables);
  const { traces, addedScores } = await readScoredTraces([at('pilot')], added.map(at), {});
  const success = successOf(summarizeTraces(traces, {}, { groupBy: 'folder', addedScores }));
  return { ...success, warnings: traces.warnings.join('\n') };
}

describe('the latest score of a run wins', () => {
  const corrected = { w2: 0.8, w4: 0.8, warnings: '' };

  it.each(['fix.csv', 'pilot/fix.csv'])('over the folder’s own table, from %s', async (fix) => {
    expect(await trace({ 'pilot/scores.csv': byId('w2', 'w4'), [fix]: FIX_BY_ID }, fix)).toEqual(corrected);
  });

  it('whether a row names it by id or by file', async () => {
    const tables = { 'a.csv': byId('w2'), 'b.csv': byId('w4'), 'fix.csv': FIX_BY_FILE };
    expect(await trace(tables, 'a.csv', 'b.csv', 'fix.csv')).toEqual(corrected);
    expect(await trace(tables, 'fix.csv', 'a.csv', 'b.csv')).toMatchObject({ w2: 0.4, w4: 0.8 });
  });

  it('unless its cell is empty', async () => {
    const tables = { 'a.csv': byId('w2'), 'fix.csv': 'file,score\n.\\W2\\task-0,\nw2\\task-4,1' };
    expect(await trace(tables, 'a.csv', 'fix.csv')).toMatchObject({ w2: 0.6, w4: null });
  });

  it('in the library, where a named table comes after those in folders', async () => {
    const at = write({ 'pilot/scores.csv': byId('w2', 'w4'), 'fix.csv': FIX_BY_FILE });
    const summary = summarizeTraces(
      await readTraces([at('fix.csv'), at('pilot')]),
      {},
      { groupBy: 'folder' },
    );
    expect(successOf(summary)).toEqual({ w2: 0.8, w4: 0.8 });
  });
});

describe('tables among the traces', () => {
  it.each([
    ['pilot/w2/marks.csv', 'pilot/w4/grades.csv'],
    ['pilot/w2/meta/scores.csv', 'pilot/w4/meta/scores.csv'],
  ])('each count for their own folder: %s and %s', async (a, b) => {
    expect(await trace({ [a]: byName('w2'), [b]: byName('w4') })).toEqual({ w2: 0.4, w4: 0.8, warnings: '' });
  });

  it('give no score if they disagree, since neither is the later one', async () => {
    expect(await trace({ 'pilot/scores.csv': byId('w2', 'w4'), 'pilot/fix.csv': FIX_BY_ID })).toEqual({
      w2: null,
      w4: null,
      warnings: expect.stringMatching(/fix\.csv: .*scores\.csv gives one of its runs another score/),
    });
  });
});

describe('a row that fits several runs', () => {
  const refusal = /"task-0.json" fits 2 runs; .* "w2\/task-0.json", "w4\/task-0.json"/;

  it('is refused by name', async () => {
    await expect(trace({ 'a.csv': byName('w2') }, 'a.csv')).rejects.toThrow(refusal);
    expect(() => summarizeTraces(parseTraces(pilot), {}, { scores: parseScoreTable(byName('w2')) })).toThrow(
      refusal,
    );
    expect(await trace({ 'pilot/scores.csv': byName('w2') })).toEqual({
      w2: null,
      w4: null,
      warnings: expect.stringMatching(refusal),
    });
  });

  it('is for the folder that its file lies in', async () => {
    const name = 'pilot/w4/a.txt';
    expect(await trace({ [name]: byName('w4') }, name)).toMatchObject({ w2: null, w4: 0.8 });
  });

  it('may name a file, unless that holds a second run with calls', () => {
    const scoreWith = (second: string) =>
      summarizeTraces(
        parseTraces([{ name: 'a.jsonl', content: `${teamRun('first', 1)}\n${second}` }]),
        {},
        { scores: parseScoreTable('a,1') },
      );
    expect(scoreWith(lines(request([span('health', 0, 1)]))).overall?.score?.mean).toBe(1);
    expect(() => scoreWith(teamRun('second', 1))).toThrow(/"a" fits 2 runs.*"first", "second"/);
  });
});

it('refuses two rows of one file that score a run differently', async () => {
  await expect(trace({ 'a.csv': 'w2-0,1\nw2/task-0.json,0' }, 'a.csv')).rejects.toThrow(
    /"w2\/task-0.json" has another score/,
  );
});

it('gives a group without scores no success from its crashed run alone', () => {
  const crashed = (system: string): TraceFile => ({
    name: `pilot/${system}/crash.json`,
    content: lines(request([span('1', 0, 1, call(), { traceId: `${system}-crash`, status: { code: 2 } })])),
  });
  const traces = parseTraces([...pilot, crashed('w2'), crashed('w4')]);
  const summary = summarizeTraces(traces, {}, { groupBy: 'folder', scores: parseScoreTable(byId('w2')) });
  expect(successOf(summary)).toEqual({ w2: 2 / 6, w4: null });
});

it('prints the score of a single run', () => {
  const summary = summarizeTraces(
    parseTraces(pilot.slice(0, 1)),
    {},
    { scores: parseScoreTable('w2-0,0.75') },
  );
  expect(formatTraceSummary(summary)).toMatch(/^Score +0\.75/m);
});

it.each([
  { scores: 'w2-0,0.1\nw2-1,0.9\nw4-0,0.2\nw4-1,1', low: -1, high: 1 },
  {
    scores: [0, 1, 2, 3, 4].map((i) => `w2-${i},${i ? 0 : 0.5}\nw4-${i},1`).join('\n'),
    low: expect.closeTo(0.622, 3),
    high: 1,
  },
  { scores: 'w2-0,1\nw2-1,9\nw4-0,2\nw4-1,10', low: expect.closeTo(-70.9, 1), high: expect.closeTo(72.9, 1) },
])('keeps a difference within 100 points if the scores are shares: %#', ({ scores, low, high }) => {
  const { comparisons } = summarizeTraces(
    parseTraces(pilot),
    {},
    { groupBy: 'folder', scores: parseScoreTable(scores) },
  );
  expect(comparisons[0].score).toMatchObject({ low, high });
});
