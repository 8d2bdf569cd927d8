import { expect, it } from 'vitest';
import { importFile } from '../../src/input/importFile.ts';
import { listWorkNodes, workKindOf } from '../../src/input/workflow/nodeKinds.ts';
import { guess } from './attemptHelpers.ts';

const CHART = 'flowchart LR\nPlanner --> app-tester --> Reviewer';
const TRIES = { task: 'a b', early: '1 5', late: '2 5', wanted: '1 5', ann: 'yes no', bob: 'no no' };

it.each([
  [{ '*': 'model' }, 'model model model'],
  [{ Reviewer: 'none', '*': 'keep' }, 'model tool none'],
])('takes %j for the nodes of a flowchart', (nodes, kinds) => {
  const { text = '', notices } = importFile(CHART, 'flow.mmd', { nodes }) ?? {};
  const workflow = JSON.parse(text);
  expect(listWorkNodes(workflow).map((name) => workKindOf(workflow.nodes[name]))).toEqual(kinds.split(' '));
  expect(text).not.toContain('"kind"');
  expect(String(notices)).not.toMatch(/model calls|tools/);
});

it('refuses an unknown node or kind', () => {
  expect(() => importFile(CHART, '', { nodes: { Writer: 'tool' } })).toThrow(/"Writer".*"Planner"/);
  expect(() => importFile(CHART, '', { nodes: { Planner: 'llm' } })).toThrow('model, tool, none or keep');
});

it.each([
  [{ answer: 'early,late', key: 'wanted' }, 'a+ a- b+ b+'],
  [{ answer: '2,3', key: '4' }, 'a+ a- b+ b+'],
  [{ correct: 'ann,bob' }, 'a+ a- b- b-'],
  [{ correct: 'ann,bob', answer: 'early,late' }, 'a+ a- b- b-'],
])('reads one attempt per column of %j', (chosen, marks) => {
  expect(guess(TRIES, chosen).marks).toBe(marks);
});

it('refuses unequal numbers of marks and answers', () => {
  expect(() => guess(TRIES, { correct: 'ann,bob', answer: 'early' })).toThrow('1 column; expected 2');
});

it('adds input and output tokens', () => {
  const { attempts } = guess({ task: 'a b', correct: '1 0', input_tokens: '5,000', output_tokens: '50' });
  expect(attempts[0].tokens).toBe(5050);
});

it('does not take the score of a run for a setting', () => {
  const table = { task: 'a b c d', correct: '1 0 0 0 1 1 0 1', share: '25 25 25 25 75 75 75 75' };
  expect(guess(table).models).toEqual([undefined]);
});
