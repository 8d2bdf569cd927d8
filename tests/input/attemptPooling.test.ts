/** Rows that share a task's name and are no repeats. */
import { describe, expect, it } from 'vitest';
import { csv, read } from './attemptHelpers.ts';

/** The same number of rows under each of two stacks, which differs between the tasks. */
const unevenRows = (tasks: readonly string[]): string[] =>
  ['red', 'blue'].flatMap((stack) =>
    tasks.flatMap((task, i) => Array.from({ length: i + 2 }, (_, n) => `${stack},${task},${(n + 1) % 2}`)),
  );

describe('a column under an unknown name', () => {
  it('separates systems if each has all tasks, however often each task occurs', () => {
    const { models, said } = read(csv('stack,task,correct', unevenRows(['q1', 'q2', 'q3'])));
    expect(models).toEqual(['red', 'blue']);
    expect(said).toBe('Attempts that differ in "stack" were kept apart. group: none');
  });

  it('separates systems if one was tried on only some of the tasks, with the same repeats', () => {
    const pairs = ['q1', 'q2', 'q3', 'q4', 'q5'].flatMap((task, i) =>
      i < 3 ? [`red,${task}`, `blue,${task}`] : [`red,${task}`],
    );
    const lines = pairs.flatMap((pair) => [`${pair},1`, `${pair},0`]);
    expect(read(csv('stack,task,correct', lines)).models).toEqual(['red', 'blue']);
  });

  const partial = ['q1,red,1', 'q1,blue,0', 'q2,red,1', 'q2,green,1', 'q3,red,0', 'q3,red,1'];

  it('is asked about if it tells only some attempts apart', () => {
    const text = csv('task,stack,correct', partial);
    expect(() => read(text)).toThrow(
      'group: the attempts differ in "stack", and may be of different systems',
    );
    expect(read(text, { group: 'none' }).models).toEqual([undefined]);
    expect(read(text, { group: 'stack' }).models).toEqual(['red', 'blue', 'green']);
  });

  it.each(['host', 'worker_id', 'system_fingerprint', 'termination', 'notes', 'message', 'exit_message'])(
    'is not asked about under the name %s',
    (name) => {
      expect(read(csv(`task,${name},correct`, partial)).models).toEqual([undefined]);
    },
  );

  it('is asked about if it holds system messages', () => {
    expect(() => read(csv('task,system_message,correct', partial))).toThrow(/system_message/);
  });

  it('is not asked about if it measures each attempt’s input', () => {
    const lines = ['q1,812,1', 'q1,907,0', 'q2,907,1', 'q2,655,1', 'q3,701,0', 'q3,733,1'];
    expect(read(csv('task,context_size,correct', lines)).models).toEqual([undefined]);
  });

  it('is not asked about if it holds the marks of single tests', () => {
    const lines = partial.map((line) => line.replace('red', 'passed').replace(/blue|green/, 'failed'));
    expect(read(csv('task,stack,correct', lines)).models).toEqual([undefined]);
  });

  it('is offered as part of the task if each of its values belongs to one', () => {
    const lines = ['q1,fox', 'q1,owl', 'q2,elk', 'q2,bee'].flatMap((row) => [`${row},1`, `${row},0`]);
    expect(read(csv('task,story,correct', lines)).said).toBe(
      'Attempts that differ in "story" were pooled. task: task,story',
    );
  });

  it('is not reported if it is named like a result', () => {
    expect(read(csv('task,finish_reason,correct', partial)).said).toBe('');
  });
});

it('warns that a few words under "task" may be categories, unless the user chose that column', () => {
  const text = csv('model,task,correct', unevenRows(['algebra', 'geometry', 'logic']));
  expect(read(text).said).toContain('"task" may name kinds of task, such as "algebra".');
  expect(read(text, { task: 'task' }).said).toBe('');
});
