/** Each guess about a table of attempts, with a table that calls for it and one that does not. */
import { describe, expect, it } from 'vitest';
import { holdsAttempts } from '../../src/input/attempts/layout.ts';
import { readAttempts } from '../../src/input/attempts/read.ts';
import { readAttemptTable } from '../../src/input/attempts/table.ts';
import { type Columns, EXPECTED, guess, summarize, writeColumns } from './attemptHelpers.ts';

const [task, correct, differing] = ['a a b b c c', '1 0 0 0 1 1', '0 0 1 0 1 1'];
const [prediction, gold] = ['5 6 8 9 3 3', '5 5 7 7 3 3'];

describe('the mark', () => {
  it.each<[Columns, string | undefined, string[], string]>([
    [{ correct, passed: correct }, 'correct', [], ''],
    [{ correct, passed: differing }, 'correct', ['correct: passed'], 'mark the attempts differently'],
    [{ correct, 'pass@2': '1 1 0 0 1 1' }, 'correct', [], ''],
    [{ success: 'true', score: correct }, 'score', [], ''],
    [{ success: 'true' }, 'success', ['correct: '], 'may only say that the request worked'],
    [{ status: 'ok error ok ok ok ok', judgment: correct }, 'judgment', ['correct: status'], 'differently'],
    [{ score: '1 0.5 0 0 1 1', reward: correct }, 'reward', [], ''],
    [{ correct: '1 NA NA NA NA NA', passed: correct }, 'passed', [], ''],
    [
      { review: 'pass fail fail fail pass pass' },
      'review',
      ['correct: '],
      'No column has the usual name of a mark',
    ],
    [{ human_ok: differing, human_correct: correct }, 'human_correct', ['correct: human_ok'], 'usual name'],
    [{ hit: correct, prediction, gold }, 'hit', ['correct: none'], 'usual name'],
    [{ prediction, gold }, undefined, [], 'correct if "prediction" equals "gold"'],
    [{ score: '1 0.5 0 0 1 1', prediction, gold }, 'score', ['key: gold'], '"score" gives partial credit'],
    [
      { 'cite.correct': differing, human_ok: correct, prediction, gold },
      'human_ok',
      ['correct: cite.correct'],
      'differently',
    ],
    [
      { tests_passed: '3 2 0 0 3 3', n_tests: '3 3 0 3 3 3' },
      'correct',
      [],
      '"tests_passed" equals "n_tests"',
    ],
  ])('in %j is %s', (columns, name, doubts, said) => {
    const result = guess({ task, ...columns });
    expect([result.correct, result.doubts.filter((doubt) => /^(?:correct|key)/.test(doubt))]).toEqual([
      name,
      doubts,
    ]);
    expect(result.said).toContain(said);
    expect(result.marks).toBe(columns.success && !columns.score ? 'a+ a+ b+ b+ c+ c+' : EXPECTED);
  });

  it.each<[Columns, string]>([
    [{ cached: correct }, 'correct: found no column that says whether an attempt was correct'],
    [{ best_score_idx: correct }, 'correct: found no column'],
    [{ prediction: gold, gold }, 'correct: found no column'],
    [{ correct: '1 0 1 0 1 7' }, 'line 7, column "correct": "7"; expected 1 or 0'],
    [{ accuracy: '0.5 0.2 0.3 0.4 0.6 1' }, 'correct: "accuracy" holds averages such as 0.5'],
  ])('is not guessed in %j', (columns, message) => {
    expect(() => guess({ task, ...columns })).toThrow(message);
  });

  it('is the column that the user chose, or the comparison', () => {
    const columns = { task, correct: differing, mine: correct, prediction, gold };
    for (const chosen of [{ correct: 'mine' }, { correct: '3' }, { correct: 'none' }, { key: 'gold' }])
      expect(guess(columns, chosen).marks).toBe(EXPECTED);
  });

  it.each<[Columns, string]>([
    [{ prediction: 'A B A C C C', label: '0 0 1 1 2 2' }, '"0" is "A"'],
    [{ prediction: 'x y x z z z', label: 'A A B B C C', choices: '["x","y","z"]' }, '"A" is "x"'],
    [{ prediction: 'x y x z z z', label: '0 0 1 1 2 2', option_a: 'x', optionb: 'y', C: 'z' }, '"0" is "x"'],
  ])('follows from the position of an option in %j', (columns, said) => {
    expect(guess({ task, ...columns })).toMatchObject({
      marks: EXPECTED,
      said: expect.stringContaining(said),
    });
  });
});

describe('the answer', () => {
  it.each<[Columns, string | undefined, string[], string]>([
    [{ prediction }, 'prediction', [], ''],
    [{ prediction, pred: prediction }, 'prediction', [], ''],
    [{ prediction, response: '1 2 3 4 5 6' }, 'prediction', [], ''],
    [{ prediction, choice: '1 2 3 4 5 6' }, 'prediction', ['answer: choice'], 'other columns may hold it'],
    [{ response: `${'x'.repeat(41)} ${'y'.repeat(41)}` }, 'response', [], ''],
    [
      { answer: gold, response: `${'x'.repeat(41)} ${'y'.repeat(41)}` },
      undefined,
      ['answer: answer|response'],
      'the key',
    ],
    [{ answer: gold, response: prediction }, 'response', [], ''],
    [{ answer: prediction }, 'answer', [], ''],
    [{ answer: gold }, undefined, ['answer: answer'], 'seems to hold the key'],
    [{ said: '5 6 8 8 3 3' }, 'said', ['answer: none'], 'because it agrees with the marks'],
    [{ said: prediction }, undefined, [], ''],
    [{ said: '5 6 8 8 5 5' }, undefined, [], ''],
    [{ said: '5 6 8 8 3 4' }, undefined, [], ''],
  ])('in %j is %s', (columns, answer, doubts, said) => {
    const result = guess({ task, correct, ...columns });
    expect([result.answer, result.doubts.filter((doubt) => doubt.startsWith('answer'))]).toEqual([
      answer,
      doubts,
    ]);
    expect(result.said).toContain(said);
  });

  it('is dropped if it says that there is none, unless that is a right answer', () => {
    const { attempts, said } = guess({ task, correct, prediction: 'None None error NA 3 3' });
    expect(attempts.map(({ answer }) => answer)).toEqual(['None', 'None', undefined, undefined, '3', '3']);
    expect(said).toBe('"error" in 1 attempt was read as no answer, which casts no vote.');
  });
});

describe('the task', () => {
  const ids = 'u v w x y z';
  it.each<[Columns, string, string[], string]>([
    [{ task: 'gsm', id: task }, 'id', [], ''],
    [
      { bench_id: task, other_id: task },
      'bench_id',
      ['task: other_id'],
      'No column has the usual name of a task',
    ],
    [{ sentence: ids }, 'sentence', ['task: '], 'usual name of a task'],
    [{ latency: '1 2 3 4 5 6' }, 'occurrence', ['task: '], 'each row was read as a task of its own'],
    [{ qid: ids, question: task }, 'question', ['task: qid'], '"qid" differs in every row'],
    [{ task_id: ids, question: task }, 'question', ['task: task_id'], '"task_id" differs in every row'],
    [{ task_id: ids, name: task }, 'task_id', ['task: name'], 'never repeats'],
    [{ task_id: ids, question: 'a a b c d e' }, 'task_id', [], ''],
    [{ question: 'a a b c d e', id: ids }, 'id', ['task: question'], 'a few rows share their "question"'],
    [{ qid: task, id: ids }, 'qid', [], ''],
    [{ task_id: task, id: ids, run: '1 2' }, 'task_id', [], ''],
    [{ qid: 'a a a b b b', id: 'u u v w w x' }, 'qid', ['task: id'], 'other columns tell its rows apart'],
    [{ task: 'a a a a b b', id: 'u u v v w w' }, 'id', ['task: task'], '"task" as a kind of task'],
    [{ task, id: ids }, 'task', ['task: id'], 'other columns tell its rows apart'],
    [
      { task: 'algebra algebra algebra logic logic logic' },
      'task',
      ['task: '],
      'may name kinds of task, such as "algebra"',
    ],
    [{ task: 'algebra algebra algebra logic logic logic', run: '1 2 3' }, 'task', [], ''],
    [{ task: 'item1 item1 item1 item2 item2 item2' }, 'task', [], ''],
    [
      { task_id: task, dataset: 'x y' },
      'task_id,dataset',
      ['task: task_id'],
      'Tasks with the same id that differ in "dataset" were kept apart',
    ],
    [
      { task_id: 'a a a b b b', category: 'x x y x y y' },
      'task_id,category',
      ['task: task_id'],
      'kept apart',
    ],
    [{ task_id: task, gold: 'A B C C A A' }, 'task_id', ['task: task_id,gold'], 'options in another order'],
    [
      { question: task, gold: '10 11 12 13 14 15' },
      'question,occurrence',
      ['task: question|question,gold'],
      'each was read as a task of its own',
    ],
  ])('in %j is %s', (columns, name, doubts, said) => {
    const result = guess({ ...columns, correct });
    expect([result.task, result.doubts]).toEqual([name, doubts]);
    expect(result.said).toContain(said);
  });
});

describe('the systems', () => {
  it.each<[Columns, (string | undefined)[], string[], string]>([
    [{ model: 'x y' }, ['x', 'y'], [], ''],
    [{ model: '7 13' }, ['7', '13'], [], ''],
    [{ who: 'gpt-4o claude' }, ['gpt-4o', 'claude'], [], ''],
    [{ judge: 'gpt-4o' }, [undefined], [], ''],
    [{ model: 'x x y y y y' }, ['x', 'y'], ['group: none'], 'not tried on the same tasks'],
    [{ who: 'gpt gpt claude claude gpt gpt' }, [undefined], ['group: who'], 'changes with the task'],
    [
      { model: 'x', temperature: '0 1' },
      ['x, temperature = 0', 'x, temperature = 1'],
      ['group: model'],
      'kept apart',
    ],
    [{ tools: 'true false' }, ['tools = true', 'tools = false'], ['group: none'], 'kept apart'],
    [{ colour: 'red blue' }, ['red', 'blue'], ['group: none'], 'kept apart'],
    [{ hops: '1 2 1 1 2 2' }, [undefined], ['group: hops'], 'were pooled'],
    [{ hint: 'p q r s t u' }, [undefined], ['task: task,hint'], 'Attempts that differ in "hint" were pooled'],
    [{ agent: 'agent1 agent2' }, [undefined], [], ''],
    [{ batch: 'mon tue' }, [undefined], [], ''],
    [{ latency: '1 2 2 3 1 3' }, [undefined], [], ''],
    [{ note: 'p q r s t u' }, [undefined], [], ''],
  ])('in %j are %j', (columns, models, doubts, said) => {
    expect(guess({ task, correct, ...columns })).toMatchObject({
      models,
      doubts,
      said: expect.stringContaining(said),
    });
  });

  it.each<Columns>([
    { category: 'x y x x y y', run: '1 2' },
    { temperature: '0 0 1 1 1 1' },
    { colour: 'red blue red red blue blue' },
  ])('must be chosen in %j', (columns) => {
    const [name] = Object.keys(columns);
    const table = { task, correct, ...columns };
    expect(() => guess(table)).toThrow(`choose "${name}" to keep them apart, or "none" if they are repeats`);
    expect(guess(table, { group: name }).models).toHaveLength(2);
    expect(guess(table, { group: 'none' }).models).toEqual([undefined]);
  });

  it('must be chosen if every task has each value, but irregularly often', () => {
    const columns = { task: 'a a a a b b b b c c c c', correct, colour: 'x x x y x y y y x x y y' };
    expect(() => guess(columns)).toThrow('the attempts differ in "colour"');
    expect(guess({ ...columns, colour: 'x x x y' }).models).toEqual(['x', 'y']);
  });

  it('are doubted if a measurement takes the same values in four tasks', () => {
    const doubtsOf = (ids: string) =>
      guess({ task: ids, correct: '1 0', steps: '5 9', run: '1 2' }, { task: 'task' }).said;
    expect(doubtsOf(`${task} d d`)).toContain('differ in "steps"');
    expect(doubtsOf('a a b b')).toBe('');
  });

  it('stay pooled if the user says so, with a doubt', () => {
    expect(guess({ task, correct, temperature: '0 1' }, { group: 'none' })).toMatchObject({
      models: [undefined],
      said: expect.stringContaining('Attempts that differ in "temperature" were pooled'),
    });
  });
});

it('pools the rows of a few tasks that only shuffle their options', () => {
  expect(guess({ question: task, correct, gold: 'A B C D A B' }).task).toBe('question');
});

describe('rows that are no fair attempts', () => {
  it.each<[Columns, string, string]>([
    [
      { task, correct, run: '1 1 1 2 1 2' },
      'a- b- b- c+ c+',
      'Skipped 1 row whose task and "run" occur again, as in a rerun (line 2). The last of each counts.',
    ],
    [
      { task, correct, run: '1 1 2 2 1 1' },
      EXPECTED,
      'Most tasks have several rows with the same "run". They were read as further attempts.',
    ],
    [{ task, correct, run: '1' }, EXPECTED, ''],
    [
      { task, correct, agent: '1', round: '1 2' },
      'a+ b- c+',
      'Skipped 3 rows of later rounds, which are not independent attempts (lines 3, 5, 7).',
    ],
    [
      { task: `${task} d`, correct: '0 1 0 0 0 1 1' },
      'a- b- c- d+',
      'Tasks were attempted again after a failure or a rejection, so first attempts alone give the accuracy. Retries: 3.',
    ],
    [{ task: `${task} d`, correct: '0 1 0 0 0 1 0' }, 'a- a+ b- b- c- c+ d-', ''],
    [{ task: `${task} d`, correct: '1 1 0 0 0 1 1' }, 'a+ a+ b- b- c- c+ d+', ''],
    [{ task: 'a a b b d', correct: '0 1 0 0 1' }, 'a- a+ b- b- d+', ''],
    [
      { task, correct: '1 0 skipped 0 1 1' },
      'a+ a- b- c+ c+',
      'Skipped 1 row without a task or a result (line 4).',
    ],
    [
      { task, correct, error: 'x x unset 0 NA NA' },
      EXPECTED,
      'Attempts that are marked with an error or ran out of time, which count as wrong: 1.',
    ],
  ])('are found in %j', (columns, marks, said) => {
    const set = readAttempts(readAttemptTable(writeColumns(columns)));
    expect([summarize(set).marks, set.warnings.join()]).toEqual([marks, said]);
  });
});

it('reads amounts in their units, and reports others', () => {
  const { attempts, said } = guess({
    task,
    correct,
    tokens: '1,200 1.200 1.5k 0 NA many',
    cost: '$0.5 2USD 50cents 1dollars 3€ -',
  });
  expect(attempts.map(({ tokens }) => tokens)).toEqual([1200, 1200, 1500, 0, undefined, undefined]);
  expect(attempts.map(({ cost }) => cost)).toEqual([0.5, 2, 0.5, 1, undefined, undefined]);
  expect(said).toBe(
    'Left out cells of "tokens" such as "many"; expected a number.\nLeft out cells of "cost" such as "3€"; expected dollars.',
  );
});

it.each<[Columns, boolean]>([
  [{ task, correct }, true],
  [{ task, prediction, gold }, true],
  [{ id: task, run: '1 2', correct }, true],
  [{ id: task, correct }, false],
  [{ task, correct, num_threads: '1 2' }, false],
  [{ task, correct, trace_id: 'x' }, false],
  [{ task, score: '0.1 0.2 0.3 0 1 1' }, false],
  [{ who: 'a b c d e f g h', flag: '0 1 1 '.repeat(8).trim() }, true],
  [{ who: '1 2 3 4 5 6 7 8', flag: '0 1 1 '.repeat(8).trim() }, false],
  [{ who: 'a b c d e f g', flag: '0 1 1 '.repeat(7).trim() }, false],
  [{ who: 'a b c d e f g h', flag: '0 1 '.repeat(8).trim() }, false],
])('takes %j for attempts unasked: %s', (columns, isTaken) => {
  expect(holdsAttempts(readAttemptTable(writeColumns(columns)))).toBe(isTaken);
});
