import { describe, expect, it } from 'vitest';
import { readAttempts } from '../../src/input/attempts/read.ts';
import { readAttemptFiles } from '../../src/input/attempts/table.ts';
import { checkTextRows } from '../../src/input/tables/rowLimit.ts';
import { csv, EXPECTED, jsonLines, MARKS, read, rows, summarize, tasks } from './attemptHelpers.ts';

describe('shapes', () => {
  it.each(
    Object.entries({
      'rows under a key': JSON.stringify({
        accuracy: 0.5,
        results: rows.map(({ task, ok }) => ({
          task_id: task,
          is_resolved: ok || null,
          failure_mode: ok ? 'unset' : 'timeout',
        })),
      }),
      'rows by task': JSON.stringify({
        eval: Object.fromEntries(
          tasks.map(([id, marks]) => [id, marks.map((ok) => ({ plus_status: ok ? 'pass' : 'fail' }))]),
        ),
      }),
      'marks by task': JSON.stringify(MARKS),
      'attempts in their task': jsonLines(
        tasks.map(([id, marks]) => ({
          id,
          correct: marks.includes(true),
          samples: marks.map((correct, i) => ({ id: i, correct })),
        })),
      ),
      'attempts with their tests': jsonLines(
        rows.map(({ task, ok }) => ({ task, passed: ok, tests: [{ passed: true }, { passed: ok }] })),
      ),
      'lists of marks': jsonLines(
        tasks.map(([id, marks]) => ({ question_id: id, graded_list: marks, 'pass@1': 0.5 })),
      ),
      'lists as Python prints them': csv(
        'task,scores',
        tasks.map(([id, marks]) => `${id},"[${marks.map((ok) => (ok ? 'True' : 'False')).join(', ')}]"`),
      ),
      'lists of answers and a key': jsonLines(
        tasks.map(([id, marks]) => ({ idx: id, answer: '7', preds: marks.map((ok) => (ok ? '7.0' : '8')) })),
      ),
      'a column of marks per run': csv(
        'task,run_1,run_2',
        tasks.map(([id, marks]) => `${id},${marks.map(Number).join()}`),
      ),
      'a column of answers per run': csv(
        'Item,Answer key,Try A,Try B',
        tasks.map(([id, marks]) => `${id},C,${marks.map((ok) => (ok ? 'c' : 'A')).join()}`),
      ),
      counts: csv('task_id,num_samples,num_correct', ['a,2,1', 'b,2,0', 'c,2,2']),
      'an answer and a key': csv(
        'task,prediction,gold',
        rows.map(({ task, ok }) => `${task},${ok ? '"1,000"' : 3},1000`),
      ),
      'rewards of 1 and -1': csv(
        'task,reward',
        rows.map(({ task, ok }) => `${task},${ok ? 1 : -1}`),
      ),
      Markdown: csv(
        '| task | passed |\n|---|---|',
        rows.map(({ task, ok }) => `| ${task} | ${ok} |`),
      ),
      'long quoted cells': csv(
        'task,correct,completion',
        rows.map(({ task, ok }) => `${task},${ok},"${'x = f(a, ""b"")\n'.repeat(150)}"`),
      ),
      'a bare NaN and a last line that is cut off': `${jsonLines(rows)}\n{"task": "a", "ok": NaN, "note": "NaN"}\n{"task": "a`,
    }),
  )('reads %s', (_, text) => {
    expect(read(text).marks).toBe(EXPECTED);
  });

  it('reads promptfoo’s repeats, whose indices differ', () => {
    const results = rows.map(({ task, ok }, testIdx) => ({
      testIdx,
      vars: { task },
      provider: { id: 'p' },
      success: ok,
    }));
    expect(read(JSON.stringify({ results: { results } })).marks).toBe(
      'test 1+ test 1- test 2- test 2- test 3+ test 3+',
    );
  });

  it('pools the files of runs, and keeps those of systems apart', () => {
    const readFiles = (...names: string[]) =>
      summarize(
        readAttempts(
          readAttemptFiles([
            ...names.map((name, i) => ({
              name,
              content: jsonLines(tasks.map(([problem, marks]) => ({ problem, symbolic_correct: marks[i] }))),
            })),
            { name: 'metrics.json', content: '{"accuracy": 0.5}' },
          ]),
        ),
      );
    expect(readFiles('out-rs0.jsonl', 'out-rs1.jsonl')).toMatchObject({
      marks: 'a+ b- c+ a- b- c+',
      models: [undefined],
    });
    expect(readFiles('gpt-4.jsonl', 'gpt-5.jsonl').models).toHaveLength(2);
    expect(readFiles('temp_0.jsonl', 'temp_1.jsonl').models).toHaveLength(2);
  });

  it('refuses to compare sentences with a key', () => {
    expect(() => read('task,output,gold\na,It is 4 I think,4\na,4,4\nb,It must be 5,5')).toThrow(
      'correct: found no column',
    );
  });

  it('counts rows before it parses them, but not the lines of a quoted cell', () => {
    expect(() => checkTextRows('a,1\r\n'.repeat(2000), 10)).toThrow('too many rows');
    expect(() => checkTextRows(`{"rows":[${'{"a":1},'.repeat(2000)}`, 10)).toThrow('too many rows');
    expect(() => checkTextRows('{"a":1}\n'.repeat(2000), 10)).toThrow('too many rows');
    expect(() => checkTextRows(`a,"${'x\n'.repeat(2000)}"`, 10)).not.toThrow();
  });
});

describe('what is pooled', () => {
  const crossed = (name: string, values: readonly string[]): string =>
    csv(
      `${name},task,run,correct`,
      values.flatMap((value) => rows.map(({ task, run, ok }) => `${value},${task},${run},${ok}`)),
    );

  it.each([
    ['filter', ['strict', 'flexible'], ['strict', 'flexible']],
    ['temperature', ['0', '0.7'], ['temperature = 0', 'temperature = 0.7']],
    ['flavour', ['plain', 'spicy'], ['plain', 'spicy']],
  ])('keeps the values of %s apart, unless told otherwise', (name, values, models) => {
    expect(read(crossed(name, values))).toMatchObject({
      models,
      said: expect.stringContaining(`"${name}" were kept apart. group: none`),
    });
    expect(read(crossed(name, values), { group: 'none' })).toMatchObject({
      models: [undefined],
      said: expect.stringContaining(`"${name}" were pooled`),
    });
  });

  it('keeps data sets apart whose ids restart', () => {
    expect(new Set(read(crossed('dataset', ['x', 'y'])).attempts.map(({ task }) => task)).size).toBe(6);
  });

  it('takes the id for the task if "task" is a category', () => {
    expect(
      read(
        jsonLines(
          rows.map(({ task, run, ok }) => ({
            id: task,
            task: task === 'a' ? 'sums' : 'dates',
            rollout: run,
            reward: Number(ok),
          })),
        ),
      ).marks,
    ).toBe(EXPECTED);
  });

  it('counts a sample that was run again once', () => {
    expect(read(jsonLines([{ task: 'a', run: 0, ok: false }, ...rows]))).toMatchObject({
      marks: EXPECTED,
      said: expect.stringContaining('rerun'),
    });
  });

  it('counts only first attempts if failures alone were retried', () => {
    expect(read('task,ok\na,1\nb,0\nb,1\nc,0\nc,0\nc,1\nd,0\nd,0').marks).toBe('a+ b- c- d-');
  });
});

describe('columns', () => {
  it('prefers a mark to the success of the request, and names other marks', () => {
    const text = csv(
      'task,success,exact_match,judge_correct',
      rows.map(({ task, ok }) => `${task},True,${Number(ok)},1`),
    );
    expect(read(text)).toMatchObject({
      marks: EXPECTED,
      said: expect.stringContaining('correct: judge_correct'),
    });
  });

  it('does not vote on the key', () => {
    const { attempts, said } = read('task,answer,reward\na,4,0\na,4,0\nb,5,1\nb,5,1');
    expect(attempts.map(({ answer }) => answer)).toEqual([undefined, undefined, undefined, undefined]);
    expect(said).toContain('hold the key');
  });

  it('finds the answers by their contents', () => {
    const { attempts, said } = read('task,said,ok\na,A,1\na,A,1\na,B,0\nb,D,1\nb,A,0\nb,A,0');
    expect(attempts.map(({ answer }) => answer).join('')).toBe('AABDAA');
    expect(said).toContain('"said" was read as the answer');
  });

  it('gives a marker for no answer no vote, unless it is a correct answer too', () => {
    expect(read('task,pred,ok\na,None,0\na,[invalid],0').attempts.map(({ answer }) => answer)).toEqual([
      undefined,
      undefined,
    ]);
    expect(read('task,pred,ok\na,None,0\nb,None,1').attempts[0].answer).toBe('None');
  });

  it('reads amounts as people write them, and reports errors', () => {
    const { attempts, said } = read('task;ok;cost;tokens\na;1;0,002 USD;1.500\na;timeout;3 €;2k');
    expect(attempts).toMatchObject([
      { cost: 0.002, tokens: 1500 },
      { cost: undefined, tokens: 2000 },
    ]);
    expect(said).toMatch(/"3 €"[^]*marked with an error/);
  });
});

describe('fields that only look like a task or a setting', () => {
  it('takes keys that count runs for no tasks', () => {
    const runs = { 'run-1': { success: true }, 'run-2': { success: false } };
    expect(read(JSON.stringify({ task: 'a', runs })).marks).toBe('a+ a-');
  });

  it('does not split numbered attempts by an outcome', () => {
    const list = rows.map(({ task, run, ok }) => ({ task, run, ok, info: { source: ok ? 'user' : 'tool' } }));
    expect(read(jsonLines(list)).marks).toBe(EXPECTED);
  });

  it('does not split runs by their totals', () => {
    const files = [0, 1].map((run) => ({
      name: `run${run}/results.json`,
      content: JSON.stringify({ n_resolved: 7 + 2 * run, results: rows.filter((row) => row.run === run) }),
    }));
    expect(summarize(readAttempts(readAttemptFiles(files))).models).toEqual([undefined]);
  });

  it('takes the messages of a reply for no attempts', () => {
    const output = [
      { call_id: 'c', output: '4' },
      { role: 'assistant', content: '4' },
    ];
    const list = rows.map(({ task, ok }) => ({ task, gold: '4', reward: Number(ok), response: { output } }));
    expect(read(jsonLines(list)).marks).toBe(EXPECTED);
  });
});
