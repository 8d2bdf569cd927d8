/** Layouts other than a row per attempt, and the near misses that must stay as they are. */
import { describe, expect, it } from 'vitest';
import { findLayout, holdsAttempts } from '../../src/input/attempts/layout.ts';
import { readAttemptTable } from '../../src/input/attempts/table.ts';
import { type Columns, EXPECTED, guess, jsonLines, read, tasks, writeColumns } from './attemptHelpers.ts';

it.each<Columns>([
  { task: 'a a b b c c', correct: '1 0 0 0 1 1' },
  { task: 'a a b b c c', gold: '5 5 7 7 3 3', prediction: '5 6 8 9 3 3' },
  { task: 'a a b b c c', n_tests: '3', tests_passed: '3 2 0 0 3 3' },
  { qid: 'a b c', n: '2', num_correct: '1 0 2' },
])('reads %j with any column first', (columns) => {
  for (const [name, cells] of Object.entries(columns)) {
    const reordered = { [name]: cells, ...columns };
    expect(guess(reordered).marks, name).toBe(EXPECTED);
    expect(holdsAttempts(readAttemptTable(writeColumns(reordered))), name).toBe(true);
  }
});

it.each([
  ['Task,GSM8K\nqid,correct,note\na,1,x\nb,0,y', 'a+ b-', [undefined]],
  ['qid,correct\n(text),[flag]\na,1\n# a remark\n#2,0', 'a+ #2-', [undefined]],
  ['| qid | correct |\n|---|---|\n| a | 1 |\n| b | 0 |', 'a+ b-', [undefined]],
  ['Small\nqid,correct\na,1\n\nLarge\nqid,correct\na,0', 'a+ a-', ['Small', 'Large']],
])('finds the rows of %j, and skips none', (text, marks, models) => {
  expect(read(text)).toMatchObject({ marks, models, said: expect.not.stringContaining('Skipped') });
});

describe('one row per task', () => {
  const [first, second] = ['1 0 1', '0 0 1'];
  it.each<[Columns, string]>([
    [{ run_1: first, run_2: second }, 'The columns "run_1", "run_2" were read as repeated attempts.'],
    [{ tryA: first, tryB: second }, 'repeated attempts'],
    [{ seed10_correct: first, seed11_correct: second, score: '0.5 0 1' }, 'repeated attempts'],
    [{ pred1: '5 8 3', pred2: '6 9 3', answer: '5 7 3' }, 'equals "task answer"'],
    [{ 'gpt-4o': first, claude: second }, 'the attempts of different models'],
    [{ 'gpt-4o correct': first, 'claude correct': second }, 'different models'],
    [
      { cot_correct: first, cot_answer: '5 8 3', correct_plain: second, answer_plain: '6 9 3' },
      'different systems',
    ],
    [
      { n: '2', num_correct: '1 0 2' },
      'Each task was read as "n" attempts, of which "num_correct" were correct.',
    ],
    [{ scores: '[True,False] [False,False] [True,True]' }, 'Each item of the lists in "scores"'],
    [{ attempts: '[true,false] [false,false] [true,true]' }, 'lists in "attempts"'],
    [{ samples: "['5','6'] ['8',None] ['3','3']", gold: '5 7 3' }, 'lists in "samples"'],
  ])('is expanded from %j', (columns, said) => {
    expect(guess({ task_id: 'a b c', ...columns })).toMatchObject({
      marks: EXPECTED,
      said: expect.stringContaining(said),
    });
  });

  it.each<Columns>([
    { 'pass@1': first, 'pass@2': first },
    { test1_passed: first, test2_passed: second },
    { 'gpt-4o': first, claude: second },
    { format_correct: first, style_correct: second },
    { n: '2', num_correct: '1 0 2' },
    { tests_passed: '[1,0] [0,0] [1,1]' },
    { answers: '["5","6"]', label: '5' },
  ])('stays one attempt beside %j', (columns) => {
    expect(guess({ task_id: 'a b c', correct: first, ...columns }).marks).toBe('a+ b- c+');
  });

  it('takes a single mark beside lists of marks and answers for that of their vote', () => {
    const columns = { task_id: 'a b c', correct: first, scores: '[1,0] [0,0] [1,1]' };
    expect(guess(columns).marks).toBe('a+ b- c+');
    const { marks, attempts } = guess({ ...columns, predictions: '["5",null] ["8","9"] ["3","3"]' });
    expect([marks, attempts.map(({ answer }) => answer)]).toEqual([
      EXPECTED,
      ['5', undefined, '8', '9', '3', '3'],
    ]);
  });

  it('is numbered only if nothing names the task', () => {
    const namesOf = (columns: Columns) =>
      findLayout(readAttemptTable(writeColumns({ run1: first, run2: second, ...columns }))).table.names;
    expect([namesOf({}), namesOf({ id: 'a b c' })]).toEqual([
      ['row number', 'correct'],
      ['id', 'correct'],
    ]);
  });

  it('spreads the correct ones among counted attempts', () => {
    expect(guess({ qid: 'a', trials: '4', passes: '2' }).marks).toBe('a+ a- a+ a-');
  });

  it.each<Columns>([
    { qid: 'a b c', version: '2', num_correct: '1 0 2' },
    { qid: 'a b c', n: '2', turn_correct_count: '1 0 2' },
    { name: 'gsm math code', n: '2', num_correct: '1 0 2' },
  ])('is not expanded from other counts: %j', (columns) => {
    expect(() => guess(columns)).toThrow('found no column');
  });

  it.each(['1.5 0 2', '3 0 2', '-1 0 2'])('is not expanded from %s correct of 2', (counts) => {
    expect(() => guess({ task_id: 'a b c', n: '2', num_correct: counts })).toThrow(
      'correct: found no column',
    );
  });
});

describe('JSON', () => {
  const byTask = (row: (marks: boolean[]) => object) =>
    tasks.map(([id, marks]) => ({ task_id: id, ...row(marks) }));
  const asRows = (marks: boolean[]) => marks.map((passed) => ({ passed }));
  const flat = tasks.flatMap(([id, marks]) => marks.map((passed) => ({ id, passed })));
  const byIndex = (key: 'id' | 'passed') => Object.fromEntries(flat.map((row, i) => [i, row[key]]));

  it.each<[string, unknown]>([
    ['a frame by rows', { columns: ['id', 'passed'], data: flat.map(Object.values) }],
    ['a frame by columns', { id: byIndex('id'), passed: byIndex('passed') }],
    ['rows by task', { results: Object.fromEntries(tasks.map(([id, marks]) => [id, asRows(marks)])) }],
    ['attempts under their summary', byTask((marks) => ({ correct: true, cost: 9, tries: asRows(marks) }))],
    [
      'a list of metrics',
      flat.map(({ id, passed }) => ({
        id,
        stats: [{ name: { name: 'exact_match' }, mean: Number(passed) }],
      })),
    ],
  ])('holds %s', (_, json) => {
    const { marks, said, attempts } = read(JSON.stringify(json));
    expect([marks, said, attempts[0].cost]).toEqual([EXPECTED, '', undefined]);
  });

  it.each(['tests', 'test', 'steps', 'checks'])('does not take the %s of an attempt for attempts', (key) => {
    const rows = byTask((marks) => ({ passed: marks[0], [key]: asRows(marks) }));
    expect(read(jsonLines(rows)).marks).toBe('a+ b- c+');
    expect(read(JSON.stringify(rows[0])).marks).toBe('a+');
  });

  it.each<[string, (score: number) => object]>([
    ['by name', (score) => ({ scores: [{ name: 'correct', score }] })],
    ['by key', (value) => ({ feedback: [{ key: 'correct', value }] })],
    ['in a list of one', (score) => ({ correct: [[score]] })],
    ['under a value', (score) => ({ scores: { judge: { value: { correct: score } } } })],
  ])('holds marks %s', (_, write) => {
    expect(read(jsonLines(flat.map(({ id, passed }) => ({ id, ...write(Number(passed)) })))).marks).toBe(
      EXPECTED,
    );
  });

  it('counts a crash without a mark as wrong, and an empty exception as none', () => {
    const rows = [{ reward: 1 }, { reward: 0, exception_info: {} }, { exception_info: { type: 'Timeout' } }];
    expect(read(jsonLines(rows.map((row, i) => ({ qid: `q${i}`, ...row }))))).toMatchObject({
      marks: 'q0+ q1- q2-',
      said: expect.stringMatching(/^Attempts that are marked with an error.*: 1\.$/),
    });
    expect(
      read(
        jsonLines([
          { qid: 'a', reward: 1 },
          { qid: 'b', exception_info: {} },
        ]),
      ).marks,
    ).toBe('a+');
  });

  it('holds flags by task', () => {
    expect(read(JSON.stringify(Object.fromEntries(tasks))).marks).toBe(EXPECTED);
  });

  it('finds results under the mark of a whole run', () => {
    expect(read(JSON.stringify({ name: 'nightly', success: true, results: flat })).marks).toBe(EXPECTED);
  });

  it('counts each vote of a tally', () => {
    const { attempts } = read(
      jsonLines([
        { id: 'a', gold: '5', votes: { 5: 2, 6: 1 } },
        { id: 'b', gold: '7', votes: { 7: 2 } },
      ]),
    );
    expect(attempts.map(({ answer }) => answer)).toEqual(['5', '5', '6', '7', '7']);
  });

  it('names the results that it leaves out', () => {
    expect(read(JSON.stringify({ main: flat, old: { extra: flat.slice(0, 2) } })).said).toContain(
      'Left out other results: "old.extra" (2 rows).',
    );
  });

  it('keeps apart rows that differ in a deep setting', () => {
    const rows = flat.map((row, i) => ({ ...row, a: { b: { c: { temperature: i % 2, top_p: 1 } } } }));
    expect(read(jsonLines(rows)).models).toEqual(['a.b.c.temperature = 0', 'a.b.c.temperature = 1']);
  });
});

describe('a known producer', () => {
  const readJson = (json: unknown) => read(JSON.stringify(json));

  it('SWE-bench counts an error as unresolved', () => {
    expect(readJson({ submitted_ids: ['a', 'b', 'c'], resolved_ids: ['a'], error_ids: ['c'] })).toMatchObject(
      {
        marks: 'a+ b- c-',
        said: expect.stringMatching(/^Attempts that are marked with an error.*: 1\.$/),
      },
    );
  });

  it('EvalPlus needs both suites only where both were run', () => {
    const base = [
      ['success', []],
      ['success', []],
      ['failed', []],
    ];
    expect(readJson({ eval: { a: { base } } })).toMatchObject({ marks: 'a+ a+ a-', said: '' });
    expect(readJson({ eval: { a: { base, plus: base.toReversed() } } })).toMatchObject({
      marks: 'a- a+ a-',
      said: expect.stringContaining('both the base tests'),
    });
  });

  it('promptfoo repeats a test only with the same variables', () => {
    const results = ['x', 'x', 'y'].map((q, i) => ({
      success: i > 0,
      vars: { q, __repeat: i },
      provider: { id: 'gpt' },
      response: { output: { n: i }, tokenUsage: { total: 7 } },
      cost: 0,
      error: 'assertion failed',
    }));
    const { marks, attempts, said } = readJson({ results: { results } });
    expect([marks, said]).toEqual(['test 1- test 1+ test 2+', '']);
    expect(attempts[2]).toEqual({
      task: 'test 2',
      correct: true,
      model: 'gpt',
      answer: '{"n":2}',
      tokens: 7,
    });
  });
});
