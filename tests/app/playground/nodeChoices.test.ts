import { expect, it } from 'vitest';
import { cautionAt } from '../../../src/app/playground/editors/roles/store/nodeChoices.ts';
import { listNodeFields } from '../../../src/app/playground/editors/roles/store/nodeEdits.ts';
import type { Workflow } from '../../../src/engine/contract/workflow.ts';
import { patterns } from '../../../src/engine/contract/workflowPatterns.ts';
import { importWorkflow, listPaths, outline } from '../../input/flowchartHelpers.ts';
import { choiceOf, choose, defaults, fieldOf } from './roleHelpers.ts';

const imported = (body: string): Workflow => importWorkflow(`flowchart TD\n${body}`);

it('switches between one arrow and all, and the joins follow', () => {
  const one = imported('n{n} --> a & b\na --> c --> z\nb --> z');
  const all = choose(one, 'n', 'Arrows taken', 'All');
  expect(listPaths(all)).toEqual(['n a b c z']);
  expect(listPaths(choose(all, 'n', 'Arrows taken', 'One'))).toEqual(['n a c z', 'n b z']);
});

it('goes round a loop once for all arrows, and bounds it again for one', () => {
  const all = choose(imported('n{n} --> a & b & z\na & b --> n'), 'n', 'Arrows taken', 'All');
  expect(listPaths(all)).toEqual(['n a b n z']);
  expect(outline(choose(all, 'n', 'Arrows taken', 'One')).n).toBe('a ×2 | b ×2 | z');
});

it('keeps a store as a side effect, or makes it an alternative', () => {
  const mixed = choose(imported('n --> a & b & s[(s)]'), 'n', 'Arrows taken', 'One, plus s');
  expect(listPaths(mixed)).toEqual(['n a s', 'n b s']);
  expect(listPaths(choose(mixed, 'n', 'Arrows taken', 'One'))).toEqual(['n a', 'n b', 'n s']);
});

it('starts the run at a part that was left out, alone or with the others', () => {
  const parts = imported('a --> b --> c\nx --> y');
  expect(cautionAt(parts, 'x')).toContain('never runs');
  expect(listPaths(choose(parts, 'x', 'Runs first', 'Alone'))).toEqual(['x y']);
  expect(listPaths(choose(parts, 'x', 'Runs first', 'With others'))).toEqual(['a x b y c']);
});

it('follows a reply, and ignores a side effect', () => {
  const chat = choose(imported('User --> a --> User'), 'a', 'Arrow to User', 'Followed');
  expect(listPaths(fieldOf(chat, 'a', 'To User at most').set('1'))).toEqual(['User a User a']);
  expect(listPaths(choose(imported('a --> b\na -.-> c'), 'a', 'Arrow to c', 'Ignored'))).toEqual(['a b']);
});

it('runs a node for each path that reaches it, or once', () => {
  const each = choose(imported('n --> a & z\na --> z'), 'z', 'Paths that meet', 'Run for each');
  expect(listPaths(each)).toEqual(['n a z z']);
  expect(listPaths(choose(each, 'z', 'Paths that meet', 'Wait for all'))).toEqual(['n a z']);
});

it('takes the only arrow always, or sometimes', () => {
  const sometimes = choose(imported('n{n} -->|yes| a'), 'n', 'Arrows taken', 'Sometimes');
  expect(listPaths(sometimes)).toEqual(['n', 'n a']);
  expect(listPaths(choose(sometimes, 'n', 'Arrows taken', 'Always'))).toEqual(['n a']);
});

it('confirms a guess without changing it', () => {
  const guessed = imported('n --> a & b');
  expect(choiceOf(guessed, 'n', 'Arrows taken').isAssumed).toBe(true);
  const confirmed = choose(guessed, 'n', 'Arrows taken', 'All');
  expect(choiceOf(confirmed, 'n', 'Arrows taken').isAssumed).toBe(false);
  expect(outline(confirmed)).toEqual(outline(guessed));
});

it('gives a terminal assumed numbers when it becomes a call, and takes them away again', () => {
  const terminal = imported('a --> r([r])');
  expect(listNodeFields(terminal, 'r', defaults)).toEqual([]);
  const call = choose(terminal, 'r', 'Model', 'Cheap');
  expect(call.nodes.r).toMatchObject({ input: 1000, output: 300, assumed: ['seconds', 'input', 'output'] });
  const tool = choose(call, 'r', 'Model', 'Tool');
  expect(tool.nodes.r).toEqual({
    id: 'r',
    tool: true,
    seconds: call.nodes.r.seconds,
    next: [{ to: ['end'] }],
    assumed: ['seconds'],
  });
  expect(choose(tool, 'r', 'Model', 'No work').nodes.r).toEqual({
    id: 'r',
    instant: true,
    next: [{ to: ['end'] }],
  });
});

it('takes a threshold for a probability on request', () => {
  const oddsOf = ({ nodes }: Workflow) => nodes.n.next?.map(({ p }) => p);
  const used = choose(imported('n -->|above 95%| a\nn -->|else| b'), 'n', '“above 95%”', 'Probability');
  expect(oddsOf(used)).toEqual([0.95, 0.05]);
  const unused = choose(used, 'n', '“above 95%”', 'Threshold');
  expect(oddsOf(unused)).toEqual([undefined, undefined]);
  expect(unused.nodes.n.assumed).toContain('next');
});

it('says that the width changes nothing until a node has copies, and where a loop has no way out', () => {
  const plain = imported('a --> b');
  expect(cautionAt(plain, 'a')).toContain('width changes nothing');
  expect(cautionAt(choose(plain, 'b', 'Fan-out', 'Width'), 'a')).toBeUndefined();
  expect(cautionAt(patterns.parallel, 'start')).toBeUndefined();
  expect(cautionAt(imported('a --> b --> a'), 'b')).toContain('the run ends here');
});
