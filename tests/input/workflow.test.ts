import { readFileSync } from 'node:fs';
import { mean } from 'd3';
import { describe, expect, it } from 'vitest';
import { listNodeFields } from '../../src/app/playground/editors/roles/store/nodeEdits.ts';
import { scenarioWithData } from '../../src/input/dataScenario.ts';
import { importData } from '../../src/input/importData.ts';
import { importFile } from '../../src/input/importFile.ts';
import { run } from '../../src/node/package/run.ts';
import { openFile } from '../../src/worker/playground/openFile.ts';
import { simulate } from '../engine/modules/environments/workloads/workflow/helpers.ts';
import { defaults } from '../app/playground/roleHelpers.ts';
import { importWorkflow, listPaths, nodesOf, outline, warningsOf } from './flowchartHelpers.ts';

const readExport = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const fromJavaScript = readExport('../extras/traces/workflow/recording/workflow.mmd');
const fromPython = readExport('./flowcharts/langGraphPython.mmd');

describe('an export of LangGraph', () => {
  it('from JavaScript keeps its branch, fan-out and join, with assumed numbers', () => {
    expect(outline(fromJavaScript)).toEqual({
      start: 'triage',
      triage: 'reply | outline',
      reply: 'end',
      outline: 'lookup+reader',
      reader: 'merge',
      lookup: 'report',
      merge: 'report',
      report: 'end',
    });
    const { triage, reader, report } = nodesOf(fromJavaScript);
    expect(triage.assumed).toEqual(['kind', 'seconds', 'input', 'output', 'next', 'routing']);
    expect(reader).toMatchObject({ copies: 'width', assumed: expect.arrayContaining(['copies']) });
    expect(report.join).toEqual(['lookup', 'merge']);
  });

  it('from Python keeps its nested graph, and gets a bound on its loop', () => {
    expect(outline(fromPython)).toMatchObject({
      plan: 'search+work',
      search: 'rank results',
      review: 'end | write ×2',
    });
    expect(nodesOf(fromPython).write.join).toEqual(['merge notes', 'rank results']);
  });

  it('reads the same in Markdown, with a byte order mark and CRLF', () => {
    const saved = `\uFEFF# Agent\n\n\`\`\`mermaid\n${fromPython}\n\`\`\`\n`.replaceAll('\n', '\r\n');
    expect(nodesOf(saved)).toEqual(nodesOf(fromPython));
  });

  it('runs, with as many copies as the width', () => {
    const scenario = scenarioWithData(importData('graph TD; __start__ -.-> a; a --> __end__', 'workflow'));
    expect(run(scenario, { set: { agents: 7, 'environment.limit': 1 } }).measures['environment.tokens']).toBe(
      7 * 1300,
    );
  });
});

describe('a hand-written flowchart', () => {
  it('branches at a decision or at labels, and forks otherwise', () => {
    const text = `flowchart LR
      S([Start]) --> A[Plan] --> B[Search] & C[Recall]
      B & C --> D{Good enough?}
      D -->|"no, 30%"| A
      D -- yes --> E[Answer]
      E -->|short| F((Done))
      E -->|long| G[Shorten] --> F`;
    expect(outline(text)).toEqual({
      start: 'Plan',
      Plan: 'Search+Recall',
      Search: 'Good enough?',
      Recall: 'Good enough?',
      'Good enough?': 'Plan ×2 | Answer',
      Answer: 'end | Shorten',
      Shorten: 'end',
    });
    expect(nodesOf(text)['Good enough?']).toMatchObject({
      join: ['Search', 'Recall'],
      next: [{ p: 0.3 }, {}],
    });
  });

  it('does not wait for branches that exclude each other', () => {
    expect(nodesOf('graph TD\nr{Route} --> a & b\na & b --> c').c.join).toBeUndefined();
  });

  it('enters a subgraph at its first nodes and leaves it from its last', () => {
    const text = 'flowchart TD\na --> team --> z\nsubgraph team [Team]\nb --> c\nd\nend';
    expect(outline(text)).toEqual({ start: 'a', a: 'b+d', b: 'c', c: 'z', d: 'z', z: 'end' });
  });

  it('starts at its first node if all lie on a loop, and says which nodes are left out', () => {
    const { text, report } = importData('graph TD\na --> b --> a\nnote', 'workflow');
    expect(listPaths(JSON.parse(text))).toEqual(['a b a b a b']);
    expect(report.warnings).toContain('Left out, because no path from the start leads there: note.');
  });
});

const longChain = `graph TD\n${Array.from({ length: 60 }, (_, i) => `n${i}`).join(' --> ')}`;

it.each([
  [longChain, 'expected at most 50'],
  ['graph TD\na --> ', 'line 2: found nothing; expected a node id'],
  ['graph TD\na --> b\nb -->\n\n', 'line 3: found nothing; expected a node id'],
  ['graph TD\na --> b(Code\nb --> c', 'line 2: found "(Code"; expected a closing ")"'],
  ['graph TD\na --> b{Code --> c{Test}', 'expected a closing "}"'],
  ['graph TD\n__start__ --> a --> __start__', 'a links to __start__'],
  ['sequenceDiagram\nA->>B: hi', 'found no flowchart'],
  ['{"nodes":{"start":{"next":[{"to":["a"]}]},"a":{"next":[{"to":["a"]}]}}}', 'the cycle a → a has no bound'],
])('refuses a bad workflow (%#)', (text, message) => {
  expect(() => importData(text, 'workflow')).toThrow(message);
});

it('refuses a label that runs on, unless a saved scenario holds it as a network', async () => {
  const damaged = 'flowchart LR\n A[Triage] --> B[Code\n B --> C[Test]\n C --> D[Ship]\n';
  const problem = 'line 2: found "[Code"; expected a closing "]"';
  const current = scenarioWithData(importData('a,b', 'graph'));
  await expect(openFile(new File([damaged], 'flow.mmd'), current)).rejects.toThrow(problem);
  expect(() => importFile(damaged, 'flow.mmd')).toThrow(problem);
  for (const link of ['-.-', '===', '--o', '&'])
    expect(() => importFile(`graph LR\nA[Plan ${link} B[Code]`, 'flow.mmd')).toThrow('a closing "]"');
  expect(importData(damaged, 'graph').report.warnings.join()).toContain(problem);
  for (const label of ['"one\ntwo --> [three]"', 'one\ntwo'])
    expect(() => importData(`graph TD\na[${label}] --> b`, 'workflow')).not.toThrow();
});

it('opens a directed flowchart as a workflow in the page only', async () => {
  const current = scenarioWithData(importData('a,b', 'graph'));
  const open = (text: string, kind?: 'graph') =>
    openFile(new File([text], 'flow.mmd'), current, '', { kind });
  const network = { scenario: { topology: { id: 'given' }, environment: { id: 'facts' } } };
  expect(await open(fromJavaScript)).toMatchObject({ scenario: { environment: { id: 'workflow' } } });
  expect(await open(fromJavaScript, 'graph')).toMatchObject(network);
  expect(await open('graph TD\na --- b')).toMatchObject(network);
  expect(await open('graph TD\na --> b --> c -.- note')).toMatchObject({
    scenario: { environment: { id: 'workflow' } },
  });
  expect(await open(longChain)).toMatchObject(network);
  expect(importFile(fromJavaScript, 'flow.mmd')?.kind).toBe('graph');
  expect(importFile(importData(fromJavaScript, 'workflow').text, 'flow.json')?.kind).toBe('workflow');
});

it('reports a loop without an exit, and decisions that count as calls', () => {
  const endless = 'flowchart TD\n__start__ --> a\na --> b\nb --> a';
  expect(warningsOf(endless)).toContain('the run is assumed to end after the last repeat: b.');
  const bounded = warningsOf('flowchart TD\n__start__ --> a\na --> b{Good?}\nb --> a\nb --> __end__');
  expect(bounded).toContain('Assumed to be model calls: a, Good?.');
  expect(bounded).not.toContain('No link leaves');
});

describe('a fan-out with a retry', () => {
  const chart = `flowchart TD
    S([Start]) --> P[Plan] --> W[Research ×N] --> R[Write] --> C{Good enough?}
    C -->|no, retry 25%, max 3| R
    C -->|yes| E([End])`;

  it('takes the times that were typed, without a spread', () => {
    const typed = Object.entries({ Plan: '2', 'Research ×N': '10', Write: '4', 'Good enough?': '0.5' });
    const workflow = typed.reduce(
      (edited, [name, seconds]) => listNodeFields(edited, name, defaults)[0].set(seconds),
      importWorkflow(chart),
    );
    const meanAt = (width: number): number =>
      Math.round(mean(simulate(workflow, { width, concurrency: 4 }, 1000), ({ seconds }) => seconds)!);
    expect([4, 5, 8, 16].map(meanAt)).toEqual([18, 28, 28, 48]);
  });

  it('reports no guess of a probability or a limit that the chart settles', () => {
    expect(warningsOf(chart)).not.toMatch(/equal probability|most repeats/);
    expect(warningsOf(chart.replace(', max 3', ''))).toContain('most repeats');
    expect(warningsOf(chart.replace(' 25%', ''))).toContain('equal probability');
  });
});
