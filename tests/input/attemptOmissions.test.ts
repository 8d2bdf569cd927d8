/** Results that could be pooled, split or dropped without a word. */
import { describe, expect, it } from 'vitest';
import { analyzeAttempts } from '../../src/analysis/attempts/report.ts';
import { readAttempts } from '../../src/input/attempts/read.ts';
import { readAttemptTable } from '../../src/input/attempts/table.ts';
import { csv, read, rows } from './attemptHelpers.ts';

const readJson = (json: unknown) => read(JSON.stringify(json));
const IDS = ['q1', 'q2', 'q3', 'q4'];

describe('rows that are no repeats', () => {
  const promptfoo = (labels: readonly string[]) =>
    labels.map((label, promptIdx) => ({
      vars: {},
      provider: { id: 'p' },
      prompt: { label },
      promptIdx,
      success: true,
    }));

  it('are kept apart by promptfoo’s prompts, also with a single test', () => {
    expect(readJson(promptfoo(['Rhyme', 'Count'])).models).toEqual(['p, Rhyme', 'p, Count']);
  });

  it('are kept apart if two of promptfoo’s providers share a name', () => {
    expect(readJson(promptfoo(['Ask', 'Ask'])).models).toEqual(['p, setup = 0', 'p, setup = 1']);
  });

  it('are kept apart by a deeply nested setting, in the row or around it', () => {
    const request = (temperature: number) => ({ body: { options: { sampling: { temperature } } } });
    const results = IDS.map((task) => ({ task, correct: true }));
    const inside = [0, 1].flatMap((heat) => results.map((row) => ({ ...row, request: request(heat) })));
    const around = [0, 1].map((heat) => ({ request: request(heat), results }));
    for (const json of [inside, around]) expect(readJson(json).models).toHaveLength(2);
  });

  it('are kept apart by their system prompt', () => {
    const json = ['Be brief', 'Be kind'].flatMap((content) =>
      IDS.map((task) => ({ task, correct: true, messages: [{ role: 'system', content }] })),
    );
    expect(readJson(json).models).toHaveLength(2);
  });

  it('are kept apart by an outer id that the rows’ own id hides', () => {
    const json = ['plain', 'guided'].map((id) => ({
      id,
      results: IDS.map((task) => ({ id: task, correct: true })),
    }));
    expect(readJson(json).models).toEqual(['plain', 'guided']);
  });

  it('are reported if an input differs in every row', () => {
    const lines = IDS.flatMap((task) => [`${task},first ${task},1`, `${task},second ${task},0`]);
    expect(read(csv('task_id,context,correct', lines)).said).toContain('differ in "context" were pooled');
  });

  it('are reported if a column that is named like a result varies regularly for one model', () => {
    const lines = IDS.flatMap((task) => [`${task},a,low,1`, `${task},a,high,0`, `${task},b,off,1`]);
    expect(read(csv('task,model,reasoning,correct', lines)).said).toContain('differ in "reasoning"');
  });
});

describe('systems without a common task', () => {
  const lines = IDS.map((task, i) => `${task},${i < 2 ? 'gpt-4' : 'claude'},${i % 2}`);

  it('are one system if the column only holds the names of models', () => {
    const { models, said } = read(csv('task,opener,correct', lines));
    expect(models).toEqual([undefined]);
    expect(said).toContain('"opener" changes with the task');
  });

  it('are reported if the column is called "model"', () => {
    const { models, said } = read(csv('task,model,correct', lines));
    expect(models).toEqual(['gpt-4', 'claude']);
    expect(said).toContain('not tried on the same tasks');
  });
});

it('names results of another shape that are left out, and no configuration', () => {
  const { said } = readJson({
    options: { cache: true, stream: false, debug: false },
    alone: { small: { rows }, large: { rows } },
    panel: { size: 3, rows: IDS.map((task) => ({ task, ok: true })) },
  });
  expect(said.split('\n').at(-1)).toBe(
    'Left out other results: "panel.rows" (4 rows). To read them, save each as a file of its own.',
  );
});

it('does not read the outputs that a task expects as the answer', () => {
  const { attempts } = readJson(
    IDS.map((id) => ({ task_id: id, reward: 1, info: { task: { outputs: ['7'] } } })),
  );
  expect(attempts.map(({ answer }) => answer)).toEqual(IDS.map(() => undefined));
});

it('counts EvalPlus’s timeouts, and says which tests decide', () => {
  const { said } = readJson({ eval: { a: [{ base_status: 'timeout', plus_status: 'timeout' }] } });
  expect(said).toContain('both the base tests and the added ones');
  expect(said).toContain('ran out of time, which count as wrong: 1.');
});

it('says if no attempt of a file or of a model is correct', () => {
  const warningsOf = (...lines: string[]): string =>
    analyzeAttempts(readAttempts(readAttemptTable(csv('task,model,correct', lines)))).warnings.join();
  expect(warningsOf('q1,a,0', 'q2,a,0')).toContain('No attempt is correct.');
  expect(warningsOf('q1,a,0', 'q1,b,1')).toContain('No attempt of "a" is correct.');
  expect(warningsOf('q1,a,0', 'q2,a,1')).toBe('');
});
