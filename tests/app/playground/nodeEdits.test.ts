import { expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink, loadText } from '../../../src/document/links/load.ts';
import { encodeFile } from '../../../src/document/links/savedFile.ts';
import type { Workflow } from '../../../src/engine/contract/workflow.ts';
import { patterns } from '../../../src/engine/contract/workflowPatterns.ts';
import { scenarioOf, workflowOf } from '../../engine/modules/environments/workloads/workflow/helpers.ts';
import { fieldOf } from './roleHelpers.ts';

const learned = workflowOf({
  'draft “β” <b>': {
    seconds: { base: 0.3, per: { output: 0.004, '1/width': 2 }, noise: [-0.1, 0.1] },
    assumed: ['seconds', 'copies'],
  },
});
const [, name] = Object.keys(learned.nodes);

it('edits the constant of a law, keeps its terms and noise, and clears only that field’s mark', () => {
  const time = fieldOf(learned, name, 'Time');
  expect(time).toMatchObject({ text: '0.3', suffix: '+ 0.004 × output + 2 ÷ width s', isAssumed: true });
  expect(time.set('1.5 s').nodes[name]).toEqual({
    seconds: { base: 1.5, per: { output: 0.004, '1/width': 2 }, noise: [-0.1, 0.1] },
    assumed: ['copies'],
  });
});

it('reads numbers as people type them', () => {
  expect(fieldOf(learned, name, 'Time').set('500ms').nodes[name].seconds).toMatchObject({ base: 0.5 });
  expect(fieldOf(learned, name, 'Input tokens').set(' 1,200').nodes[name].input).toBe(1200);
  expect(fieldOf(learned, name, 'Number of copies').set('Width').nodes[name].copies).toBe('width');
  expect(fieldOf(learned, name, 'Failure rate').set('2,5').nodes[name].failure).toEqual({ p: 0.025 });
  expect(fieldOf(learned, name, 'Failure rate').text).toBe('10');
  expect(fieldOf(learned, name, 'Failure rate').set('5%').nodes[name].failure).toEqual({ p: 0.05 });
});

it.each([
  ['Number of copies', '2.5', '"width" or a whole number from 1 to 1000'],
  ['Failure rate', '101', 'a number from 0 to 100'],
  ['Output tokens', '', 'a number from 0 to 10000000'],
  ['Output tokens', '1,5,5', 'a number from 0 to 10000000'],
])('refuses %s of "%s"', (label, text, expected) => {
  expect(() => fieldOf(learned, name, label).set(text)).toThrow(`${label}: "${text}"; expected ${expected}`);
});

it('lets the other branches share what a probability leaves', () => {
  const odds = (workflow: Workflow) => workflow.nodes.Router.next?.map(({ p }) => p);
  const certain = fieldOf(patterns.router, 'Router', 'To Search').set('100');
  expect(odds(fieldOf(patterns.router, 'Router', 'To Quick answer').set('20'))).toEqual([0.2, 0.6, 0.2]);
  expect(odds(fieldOf(certain, 'Router', 'To Search').set('50'))).toEqual([0.25, 0.5, 0.25]);
});

it('an edited workflow survives a link and a saved file', () => {
  const scenario = scenarioOf(fieldOf(learned, name, 'Time').set('2'), 8, { concurrency: 3 });
  const document: PlaygroundDocument = { scenario, commands: [], pinned: [], view: {} };
  for (const loaded of [loadLink(encodeLink(document)), loadText(encodeFile(document), 'mine.json')])
    expect(loaded).toMatchObject({ document: { scenario }, notices: [] });
});
