/** Columns that only their values identify, and answers that must be taken out of lists, tallies and replies. */
import { describe, expect, it } from 'vitest';
import { holdsAttempts } from '../../src/input/attempts/layout.ts';
import { findStatedAnswer } from '../../src/input/attempts/answers.ts';
import { readAttemptTable } from '../../src/input/attempts/table.ts';
import { relativePaths } from '../../src/input/paths.ts';
import { csv, EXPECTED, jsonLines, read, rows, tasks } from './attemptHelpers.ts';

const answerOf = (ok: boolean): string => (ok ? '18' : '14');
const readRows = (toRow: (row: (typeof rows)[number]) => object) => read(jsonLines(rows.map(toRow)));

describe('EvalPlus', () => {
  const statuses = { a: ['pass', 'pass'], b: ['fail', 'pass'], c: ['pass', 'fail'] };
  const earlier = (status: string) => [[status === 'pass' ? 'success' : 'failed', []]];

  it.each([
    ['current', ([base, plus]: string[]) => [{ base_status: base, plus_status: plus }]],
    ['earlier', ([base, plus]: string[]) => ({ nfiles: 1, base: earlier(base), plus: earlier(plus) })],
  ])('needs both suites to pass in its %s layout', (_, toEntry) => {
    const entries = Object.entries(statuses).map(([task, own]) => [task, toEntry(own)]);
    const text = JSON.stringify({ eval: Object.fromEntries(entries) });
    expect(read(text).marks).toBe('a+ b- c-');
    expect(read(text, { correct: 'base_status' }).marks).toBe('a+ b- c+');
  });
});

it.each([
  ['generated_answer', 'solution'],
  ['predicted_target', 'target'],
])('compares %s with %s, beside a worked answer', (answer, key) => {
  const worked = 'Half of the thirty-six eggs are sold, and the others are left over.';
  const { marks } = readRows(({ task, ok }) => ({
    task,
    answer: worked,
    [answer]: answerOf(ok),
    [key]: '18',
  }));
  expect(marks).toBe(EXPECTED);
});

describe('a mark under an unusual name', () => {
  it.each([
    ['label', (ok: boolean) => (ok ? 'Correct Answer' : 'Refusal')],
    ['grade_bool', (ok: boolean) => ok],
  ])('is found in %s, and reported', (name, toCell) => {
    const { marks, said } = readRows(({ task, ok }) => ({ task, cached: true, [name]: toCell(ok) }));
    expect(marks).toBe(EXPECTED);
    expect(said).toContain(`"${name}" was read as one`);
  });

  it('is not made of any flag', () => {
    expect(() => readRows(({ task, ok }) => ({ task, cached: ok, request_ok: true }))).toThrow(
      'found no column',
    );
  });

  /** Twenty tasks with two answers each, which equal the key in the first ten tasks, except for one attempt. */
  const attempts = Array.from({ length: 40 }, (_, i) => ({
    task: `t${Math.floor(i / 2)}`,
    gold: '18',
    prediction: answerOf(i < 19),
  }));
  const countCorrect = (extra: (i: number) => object): number =>
    read(jsonLines(attempts.map((row, i) => ({ ...row, ...extra(i) })))).attempts.filter(
      ({ correct }) => correct,
    ).length;

  it('overrules the comparison with the key, if it mostly agrees with it', () => {
    expect(countCorrect((i) => ({ tf: i < 19 || i === 30 }))).toBe(20);
  });

  it('is not the mark of the vote', () => {
    expect(countCorrect((i) => ({ majority_correct: i < 20 }))).toBe(19);
  });

  it('beats the mark of another part of the reply', () => {
    expect(
      countCorrect((i) => ({ citation: { exact_match: i % 4 === 0 }, accuracy: { value2: i < 19 } })),
    ).toBe(19);
  });
});

describe('the task', () => {
  it('is any id, if no name is usual, but such a table is not recognized unasked', () => {
    const text = jsonLines(rows.map(({ task, run, ok }) => ({ ticket_id: task, run, ok })));
    expect(read(text)).toMatchObject({ marks: EXPECTED, said: expect.stringContaining('"ticket_id"') });
    expect(holdsAttempts(readAttemptTable(text))).toBe(false);
  });

  it('is the id, if a few tasks share their question', () => {
    const lines = ['1,What is shown?,1', '2,What is shown?,0', '3,Why?,1', '4,When?,1'];
    expect(read(csv('pid,question,correct', lines)).marks).toBe('1+ 2- 3+ 4+');
  });
});

describe('models', () => {
  it('are no tasks, if they key the runs of one task', () => {
    const runs = [{ success: true }, { success: false }];
    const text = JSON.stringify({ task: 'a', models: { 'gpt-5': { runs }, 'qwen-3': { runs } } });
    expect(read(text)).toMatchObject({ marks: 'a+ a- a+ a-', models: ['gpt-5', 'qwen-3'] });
  });

  it('are not the names of runs', () => {
    expect(readRows(({ task, run, ok }) => ({ task, tag: `gpt-5-run${run}`, ok })).models).toEqual([
      undefined,
    ]);
  });

  it.each([
    ['task,gpt-4o,llama-3', (ok: boolean) => Number(ok)],
    ['task,gpt-4o answer,llama-3 answer,gold', answerOf],
  ])('may have a column each, as in %s', (header, toCell) => {
    const key = header.endsWith('gold') ? ['18'] : [];
    const lines = tasks.map(([id, marks]) => [id, ...marks.map((ok) => toCell(ok)), ...key].join());
    expect(read(csv(header, lines))).toMatchObject({ marks: EXPECTED, models: ['gpt-4o', 'llama-3'] });
  });

  it('are asked about, if a setting changes the prompt', () => {
    expect(() => readRows(({ task, run, ok }) => ({ prompt: task + run, scaffold: `s${run}`, ok }))).toThrow(
      'choose "scaffold" to keep them apart',
    );
  });
});

describe('the attempts behind a vote', () => {
  const tally = (marks: readonly boolean[]) =>
    Object.fromEntries(marks.map((ok) => [`x${answerOf(ok)}`, marks.filter((one) => one === ok).length]));
  it.each(
    Object.entries<(marks: readonly boolean[]) => object>({
      answers: (marks) => ({ gold: '18', all_answers: marks.map(answerOf) }),
      tally: (marks) => ({ answer: 'x18', votes: tally(marks) }),
      replies: (marks) => ({
        gt: 18,
        samples: marks.map((ok) => `She sells 9 eggs for $2 each. The answer is $${answerOf(ok)}.`),
      }),
    }),
  )('are read from %s', (_, toFields) => {
    const list = tasks.map(([id, marks]) => ({ id, ...toFields(marks), correct: marks.includes(true) }));
    expect(read(jsonLines(list)).marks).toBe(EXPECTED);
  });

  it('are not the accepted answers', () => {
    const list = tasks.map(([id, [ok]]) => ({
      id,
      answer: 'NYC',
      answers: ['NYC', 'New York'],
      correct: ok,
    }));
    expect(read(jsonLines(list)).marks).toBe('a+ b- c+');
  });
});

it.each([
  ['First \\boxed{2}, and so \\boxed{\\frac{1}{6}}.', '\\frac{1}{6}'],
  ['9 * 2 = 18 #### 18', '18'],
  ['The answer is 5. No, the answer is 1,250 dollars in all.', '1,250'],
  ['**Answer:** (B) the bed', '(B)'],
  ['The answer is a cat.', 'a cat.'],
  ['{ "reasoning": "The answer is 2", "answer": "[1, 2]" }', '[1, 2]'],
  ['The answer is 3/4', '3/4'],
  ['I cannot answer that.', undefined],
])('finds the stated answer in %j', (reply, answer) => expect(findStatedAnswer(reply)).toBe(answer));

it('finds marks in a list of metrics, and under a score’s value', () => {
  const stats = (ok: boolean) => [
    { name: { name: 'num_references' }, mean: 4 },
    { name: { name: 'exact_match' }, mean: Number(ok) },
  ];
  expect(readRows(({ task, ok }) => ({ task, stats: stats(ok) })).marks).toBe(EXPECTED);
  expect(readRows(({ task, ok }) => ({ task, review: { score: { value: { acc: ok } } } })).marks).toBe(
    EXPECTED,
  );
});

it('takes less than 100 of 100 for partial credit', () => {
  const { marks, said } = read(csv('task,score', ['a,100', 'b,80', 'c,1', 'd,0']));
  expect(marks).toBe('a+ b- c- d-');
  expect(said).toContain('partial credit, which count as wrong: 2');
});

it('finds rows by task beside a total', () => {
  const details = Object.fromEntries(
    ['a', 'b', 'c', 'd', 'e'].map((id) => [id, { correct: id < 'c', seconds: 2 }]),
  );
  expect(read(JSON.stringify({ details: { type: 'GEN', ...details } })).marks).toBe('a+ b+ c- d- e-');
});

it('drops the folders that all known paths share', () => {
  expect(relativePaths(['r/a/x.json', undefined, 'r\\b\\x.json'])).toEqual([
    ['a', 'x.json'],
    undefined,
    ['b', 'x.json'],
  ]);
});

describe('a column of costs', () => {
  const readWith = (costs: object) => readRows(({ task, run, ok }) => ({ task, run, ok, ...costs }));

  it.each(['estimated_cost_usd', 'llm_cost', 'run_cost', 'model_cost', 'instance_cost', 'costPerAttempt'])(
    'is read as %s',
    (name) => {
      const { attempts, said } = readWith({ [name]: 0.002 });
      expect(attempts.map(({ cost }) => cost)).toEqual(rows.map(() => 0.002));
      expect(said).toBe('');
    },
  );

  it.each([{ judge_cost: 0.1 }, { cost_cents: 4 }, { llm_cost: 0.1, run_cost: 0.3 }])(
    'is offered where %j may mean something else',
    (costs) => {
      const { attempts, said } = readWith(costs);
      expect(attempts[0].cost).toBeUndefined();
      expect(said).toContain(`cost: ${Object.keys(costs).join('|')}`);
    },
  );
});
