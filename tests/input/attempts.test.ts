import { expect, it } from 'vitest';
import { holdsAttempts } from '../../src/input/attempts/layout.ts';
import type { AttemptColumns } from '../../src/input/attempts/names.ts';
import { readAttempts } from '../../src/input/attempts/read.ts';
import { readAttemptTable } from '../../src/input/attempts/table.ts';

const read = (text: string, columns?: AttemptColumns) => readAttempts(readAttemptTable(text), columns);

it.each([
  'task,answer,correct\n#1,"a, b",1\n#1,c,0\n',
  '# Run of Monday, small model\nQuestion ID;Answer;Prediction;Is correct?\n#1;a, b;a, b;TRUE\n\n#1;a, b;c;FALSE',
  'Results\n\n\tproblem\toutput\tresult\n0\t#1\t"a,\n b"\tpassed\n\tproblem\toutput\tresult\n1\t#1\tc\tfailed: assertion',
  '{"task":"gsm","doc_id":"#1","pred":"a, b","scores":{"exact_match":1.0}}\n{"task":"gsm","doc_id":"#1","pred":"c","scores":{"exact_match":0}}',
  '[{"id":"#1","final_answer":" a,  b","passed":true},{"id":"#1","final_answer":"c","passed":false}]',
])('reads %j', (text) => {
  expect(read(text).attempts).toEqual([
    { task: '#1', correct: true, answer: 'a, b' },
    { task: '#1', correct: false, answer: 'c' },
  ]);
});

it('reads models, tokens and costs, and lets the user choose columns', () => {
  const text = 'q,model_name,judge,total_tokens,Cost (USD)\n1,small,yes,"1,200",$0.02';
  expect(() => read(text)).toThrow('task: found no column that names the task; choose one of "q"');
  expect(read(text, { task: 'q', correct: '3' }).attempts).toEqual([
    { task: '1', correct: true, model: 'small', tokens: 1200, cost: 0.02 },
  ]);
  expect(read(text, { task: 'q', correct: 'judge', group: 'none' }).attempts[0].model).toBeUndefined();
});

it('finds columns by their words, unless another word or a second column leaves doubt', () => {
  const columnsOf = (header: string) => read(`${header}\n${header.replace(/\w+/g, '1')}`).columns;
  expect(columnsOf('problem_ref,gradedOk,gold_ans,final_ans,usd_spent')).toEqual({
    task: 'problem_ref',
    correct: 'gradedOk',
    answer: 'final_ans',
    cost: 'usd_spent',
  });
  expect(columnsOf('task,ok,correct_answer,cost_cents,llm_ans,given_ans')).toEqual({
    task: 'task',
    correct: 'ok',
  });
});

it('warns of skipped rows, partial credit and later rounds of a debate', () => {
  const { attempts, warnings } = read('task,score,agent,round\na,1,0,0\na,,1,0\na,0.5,2,0\na,1,0,1');
  expect(attempts.map(({ correct }) => correct)).toEqual([true, false]);
  expect(warnings).toEqual([
    expect.stringContaining('later rounds'),
    expect.stringContaining('without a task or a result (line 3)'),
    expect.stringContaining('partial credit'),
  ]);
});

it('names the cell that is no result', () => {
  expect(() => read('task,score\na,1\na,7')).toThrow('line 3, column "score": "7"; expected 1 or 0');
});

it.each([
  ['task,correct\na,1', true],
  ['id,epoch,score\na,1,C', true],
  ['id,age,outcome\n1,50,1', false],
  ['trace_id,task,score\nf3,a,1', false],
  ['agents,task,success\n2,a,1', false],
  ['task,score\na,0.73', false],
])('tells whether %j holds attempts', (text, expected) => {
  expect(holdsAttempts(readAttemptTable(text))).toBe(expected);
});

it.each([
  ['text ids, each three times', (i: number) => `q${i % 8},${i % 5 === 0}`, true],
  ['numbers, which may be sizes', (i: number) => `${i % 8},${i % 5 === 0}`, false],
  ['a few classes', (i: number) => `q${i % 2},${i % 5 === 0}`, false],
  ['no marks', (i: number) => `q${i % 8},${i}`, false],
])('tells attempts under unknown names by their shape: %s', (_, rowAt, expected) => {
  const rows = Array.from({ length: 24 }, (__, i) => rowAt(i));
  expect(holdsAttempts(readAttemptTable(['ref,graded', ...rows].join('\n')))).toBe(expected);
});
