/** Marks and keys in the forms that hand-written evaluation scripts give them. */
import { describe, expect, it } from 'vitest';
import { csv, jsonLines, read } from './attemptHelpers.ts';

it('reads the other verdicts beside "correct" as wrong, and names them', () => {
  const { marks, said } = read(csv('task,outcome', ['a,correct', 'a,made_up', 'b,off by one', 'b,correct']));
  expect(marks).toBe('a+ a- b- b+');
  expect(said).toContain('Marks that were read as wrong: "made_up", "off by one".');
});

it('does not take a qualified success for a failure', () => {
  const lines = ['a,correct', 'a,correct_after_hint', 'b,wrong', 'b,correct'];
  expect(() => read(csv('task,outcome', lines))).toThrow('"correct_after_hint"; expected 1 or 0');
});

it('compares a stated answer without its quotes or emphasis', () => {
  const responses = [
    'So the answer is "oak".',
    "The answer is 'oak'.",
    '\\boxed{\\text{oak}}',
    '**oak**',
    'elm',
  ];
  expect(read(jsonLines([{ task: 'a', gold: 'oak', responses }])).marks).toBe('a+ a+ a+ a+ a-');
});

describe('a long reply without a stated answer', () => {
  const working = 'We add 7 and carry on. '.repeat(30);
  const file = (ending: string): string =>
    jsonLines(
      ['\\boxed{7}', ending, ending, ending].map((end, i) => ({
        task: `t${i}`,
        gold: 7,
        response: working + end,
      })),
    );

  it('is wrong and casts no vote if it was cut off', () => {
    const { marks, attempts, said } = read(file('Next we'));
    expect(marks).toBe('t0+ t1- t2- t3-');
    expect(attempts[1].answer).toBeUndefined();
    expect(said).toContain('Replies that stop without a final answer, which count as wrong: 3.');
  });

  it('cannot be graded if it is finished', () => {
    expect(() => read(file('That makes 7.'))).toThrow('no answer and key to compare');
  });
});

describe('a key that is the position of an option', () => {
  const choices = ['red', 'green'];

  it.each([
    ['letters', [0, 1], ['A', 'A']],
    ['the texts of the options', [0, 1], ['red', 'red']],
    ['texts, if it is a letter', ['A', 'B'], ['Red', 'red']],
  ])('is compared with %s', (_, labels, predictions) => {
    const rows = labels.map((label, i) => ({ id: `t${i}`, choices, label, prediction: predictions[i] }));
    const { marks, said } = read(jsonLines(rows));
    expect(marks).toBe('t0+ t1-');
    expect(said).toContain('"label" was read as the position of the right option');
  });

  it('is refused if it may count from 1', () => {
    expect(() => read(csv('id,label,prediction', ['a,1,B', 'b,2,B']))).toThrow(
      'no answer and key to compare',
    );
  });
});

describe('marks in several columns', () => {
  it('are those of different systems if each has its own answers', () => {
    const header = 'task,plain_answer,plain_correct,tuned_answer,tuned_correct';
    const { marks, models } = read(csv(header, ['a,4,0,5,1', 'b,6,1,6,1']));
    expect([marks, models]).toEqual(['a- a+ b+ b+', ['plain', 'tuned']]);
  });

  it('are aspects of one attempt otherwise', () => {
    const { marks, models } = read(csv('task,answer_correct,format_correct', ['a,0,1', 'b,1,1']));
    expect([marks, models]).toEqual(['a- b+', [undefined]]);
  });
});

describe('rows with one question and different keys', () => {
  const file = (first: string, second: string): string =>
    csv('question,expected,correct', [`Who?,${first},1`, `Who?,${second},0`, `Who?,${second},1`]);

  it('are different tasks', () => {
    const { marks, said } = read(file('Ann', 'Bo'));
    expect(marks).toBe('Who? 1+ Who? 2- Who? 3+');
    expect(said).toContain('each was read as a task of its own. task: question|question,expected');
  });

  it('are repeats if the keys are letters, or the user says so', () => {
    expect(read(file('A', 'B')).marks).toBe('Who?+ Who?- Who?+');
    expect(read(file('Ann', 'Bo'), { task: 'question' }).marks).toBe('Who?+ Who?- Who?+');
  });
});

it('marks an attempt by its counts of tests', () => {
  const { marks, said } = read(csv('task,tests_passed,tests_total', ['a,5,5', 'a,4,5', 'b,0,0', 'b,3,3']));
  expect(marks).toBe('a+ a- b- b+');
  expect(said).toContain('correct if "tests_passed" equals "tests_total".');
});

it.each([
  [{ attempts: [true, false] }],
  [{ per_sample_correct: [true, false], majority_correct: 0.5 }],
  [{ gold: 7, reasoning_paths: [{ answer: 7 }, { answer: 8 }], correct: true }],
  [{ y_true: 7, individual_predictions: [7, 8] }],
])('finds the attempts in %j', (row) => {
  expect(read(jsonLines(['a', 'b'].map((task) => ({ task, ...row })))).marks).toBe('a+ a- b+ b-');
});

describe('without a column that is named like a task', () => {
  it('takes a text that tells the rows of each run apart', () => {
    const { marks, said } = read(csv('word,run,ok', ['elk,1,1', 'elk,2,0', 'owl,1,1', 'owl,2,1']));
    expect(marks).toBe('elk+ elk- owl+ owl+');
    expect(said).toContain('so "word" was read as one.');
  });

  it('takes each row for a task if nothing else is left', () => {
    const { marks, said } = read(csv('predicted,actual', ['7,7', '8,9', '7,7']));
    expect(marks).toBe('1+ 2- 3+');
    expect(said).toContain('each row was read as a task of its own.');
  });

  it('refuses a text that may name a task or a kind of task', () => {
    expect(() => read(csv('word,ok', ['elk,1', 'elk,0', 'owl,1']))).toThrow('no column that names the task');
  });
});

describe('a summary', () => {
  const results = { algebra: { acc: 0.4 }, biology: { acc: 0.7 }, civics: { acc: 0.6 } };
  const directions = Object.fromEntries(Object.keys(results).map((name) => [name, { acc: true }]));
  const text = JSON.stringify({ results, higher_is_better: directions, model_name: 'small' });

  it('is refused, whatever flags stand beside its averages', () => {
    expect(() => read(text)).toThrow(
      'correct: "acc" holds averages such as 0.4; expected a file with a mark',
    );
  });

  it('is read if the user chooses its column', () => {
    expect(read(text, { correct: 'acc' }).said).toContain('partial credit');
  });
});

it('compares "answer" with "ref_answer"', () => {
  expect(read(csv('id,ref_answer,answer', ['a,7,7', 'b,8,9'])).marks).toBe('a+ b-');
});
