import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/engine/contract/resumable.ts';
import { readGraph } from '../../src/engine/modules/topologies/given.ts';
import { importData } from '../../src/input/importData.ts';
import { importFile } from '../../src/input/importFile.ts';
import type { ImportOptions } from '../../src/input/kinds.ts';

/** Opens a file of unknown kind, and lists the edges that the engine receives by the names of their ends. */
function open(contents: string, fileName = 'file', options?: ImportOptions) {
  const imported = importFile(contents, fileName, options);
  if (imported?.kind !== 'graph') throw new Error(`read as ${imported?.kind}`);
  const { names, edges } = atOnce(readGraph(imported.text));
  const pairs = Array.from({ length: edges.length }, (_, i) =>
    [names[edges.sources[i]], names[edges.targets[i]]].sort().join('-'),
  );
  const { format, warnings } = imported.report;
  return { format, names, edges: [...new Set(pairs)].sort().join(' '), warnings: warnings.join('\n') };
}

const PAIRS = ['12', '13', '23', '34'];
const nodes = ['1', '2', '3', '4'].map((id) => ({ data: { id } }));
const edges = PAIRS.map(([source, target]) => ({ data: { source, target } }));
const xmlEdges = PAIRS.map(([a, b]) => `<edge source="${a}" target="${b}"/>`).join('');

it.each([
  ['DOT', 'braces on their own lines', 'graph G\n{\nsubgraph cluster_a\n{\n1 -- 2 -- 3 -- 1\n}\n3 -- 4\n}'],
  ['DOT', 'a subgraph as an endpoint', 'graph { 1 -- { 2 -- 3 [color=red] }; subgraph s { 3 } -- 4 }'],
  ['DOT', 'a reopened subgraph', 'graph { subgraph s {2} subgraph s {3} 1 -- subgraph s {}; 3 -- 2, 4 }'],
  [
    'DOT',
    'comments, HTML labels, ports and joined strings',
    '# 1 "in.gv"\nSTRICT Graph /* x -- y */ { 1 [label=<<b>a</b>>][x="]\\""]; 1:p:n -- {2; 3} // 8 -- 9\n "2" -- "" + "3" -- 4 }',
  ],
  [
    'Mermaid',
    'every kind of link',
    'flowchart LR\n1 -- yes --> 2\n1-.->|no|3\n2 == a-b ==> 3 --o 4\n1 ~~~ 4',
  ],
  ['Mermaid', 'ampersands and semicolons', 'graph TD; 1-->2 & 3; 2 & 4 --- 3; style 1 fill:#f9f'],
  [
    'Mermaid',
    'a Markdown file',
    '# Plan\n\n```mermaid\ngraph\nsubgraph s [S]\n1 --> 2 --> 3\nend\n1 --> 3 --> 4\n```\nText.',
  ],
  ['METIS', 'comments', '% a graph\n4 4\n2 3\n1 3\n1 2 4\n3\n'],
  ['METIS', 'node and edge weights', '4 4 011\n9 2 5 3 5\n9 1 5 3 5\n9 1 5 2 5 4 7\n9 3 7\n'],
  ['DIMACS', 'edges in both directions', 'c x\np edge 4 5\ne 1 2\ne 2 1\ne 1 3\ne 2 3\ne 3 4\n'],
  ['DIMACS', 'arcs', 'p max 4 4\nn 1 s\nn 4 t\na 1 2 5\na 1 3 1\na 2 3 1\na 3 4 1\n'],
  ['SIF', 'several targets', '1 pp 2 3\n2 pd 3\n3 pp 4\n4\n'],
  ['Cytoscape JSON', 'separate lists', JSON.stringify({ elements: { nodes, edges } })],
  ['Cytoscape JSON', 'one list', JSON.stringify([...edges, ...nodes])],
  [
    'Cytoscape JSON',
    'a compound node',
    JSON.stringify({
      elements: [{ data: { id: 'box' } }, { data: { id: '1', parent: 'box' } }, ...nodes, ...edges],
    }),
  ],
  [
    'NetworkX adjacency JSON',
    'numeric ids',
    JSON.stringify({
      nodes: [1, 2, 3, 4].map((id) => ({ id })),
      adjacency: [[2, 3], [1, 3], [1, 2, 4], [3]].map((list) => list.map((id) => ({ id }))),
    }),
  ],
  [
    'GraphML',
    'nested groups',
    `<graphml><graph><node id="g"><graph><node id="h"><graph><node id="1"/></graph></node><node id="2"/></graph></node><node id="3"/><node id="4"/>${xmlEdges}</graph></graphml>`,
  ],
  [
    'GML',
    'a yEd group',
    `graph [ node [ id 9 isGroup 1 ] ${[1, 2, 3, 4].map((id) => `node [ id ${id} gid 9 ]`).join(' ')} ${PAIRS.map(([a, b]) => `edge [ source ${a} target ${b} ]`).join(' ')} ]`,
  ],
])('reads %s with %s', (format, _, contents) => {
  const graph = open(contents);
  expect(graph).toMatchObject({ format, edges: '1-2 1-3 2-3 3-4' });
  expect(graph.names).toHaveLength(4);
  expect(graph.warnings).not.toContain('duplicate');
});

it('reads a flowchart as LangGraph exports it', () => {
  const graph = open(`---
config:
  flowchart:
    curve: linear
---
graph TD;
\t__start__([<p>__start__</p>]):::first
\t01-plan(01-plan<hr/><small><em>__interrupt = before</em></small>)
\t__end__([<p>__end__</p>]):::last
\t__start__ --> 01-plan;
\t01-plan -. &nbsp;go on&nbsp; .-> team\\3awriter;
\tteam\\3awriter -.-> __end__;
\tsubgraph team
\tteam\\3awriter(writer)
\tend
\tclassDef default fill:#f2f0ff,line-height:1.2
`);
  expect(graph.names).toEqual(['__start__', '01-plan', '__end__', 'writer']);
  expect(graph.edges).toBe('01-plan-__start__ 01-plan-writer __end__-writer');
  expect(graph.warnings).toContain('(__start__, __end__) became agents');
});

it('takes Mermaid labels from every node shape', () => {
  const text =
    'flowchart TB\na["A (1)"] --> b((B)) --> c{C?} --> d[(D)] --> e>E] --> f[/F/] --> g@{ label: "G" }';
  expect(open(text).names).toEqual(['A (1)', 'B', 'C?', 'D', 'E', 'F', 'G']);
});

it('keeps a group that has edges of its own, with a warning', () => {
  const graph = open('flowchart LR\nsubgraph box\na --> b\nend\nb --> box');
  expect(graph.edges).toBe('a-b b-box');
  expect(graph.warnings).toContain('Groups with edges of their own became agents');
});

it('keeps the two node sets of a KONECT file apart', () => {
  expect(open('% bip unweighted\n% 3 2 2\n1 1\n1 2\n2 1\n').edges).toBe('L1-R1 L1-R2 L2-R1');
  expect(open('% sym unweighted\n1 2\n2 3\n').edges).toBe('1-2 2-3');
});

describe('formats without a signature', () => {
  it('tells a ring in METIS from an edge list of the same shape', () => {
    expect(open('4 4\n2 4\n1 3\n2 4\n1 3\n')).toMatchObject({ format: 'METIS', edges: '1-2 1-4 2-3 3-4' });
    expect(open('4 3\n1 2\n2 3\n1 3\n1 4\n').format).toBe('Edge list');
  });

  it('reads a blank METIS line as an isolated node', () => {
    expect(open('3 1\n3\n\n1\n')).toMatchObject({ names: ['1', '2', '3'], edges: '1-3' });
  });

  it('recognizes SIF by its shape, its extension or a directive', () => {
    expect(open('a b\tbinds\tc\nc\tbinds\td\nd\tblocks\te\ne\tbinds\tc\n').edges).toBe('a b-c c-d c-e d-e');
    expect(open('a binds b\n', 'one.sif').edges).toBe('a-b');
    expect(open('# format: sif\na binds b\n').edges).toBe('a-b');
    expect(open('# format: edge list\na\tpp\tb\n').edges).toBe('a-pp');
  });
});

describe('names that start with #', () => {
  it.each([
    ['source,target\nann,#sun\n#sun,bo\n#wind,bo\n', '#sun-ann #sun-bo #wind-bo'],
    ['ann #sun\n#sun bo\n# a remark\nann bo\n', '#sun-ann #sun-bo ann-bo'],
    ['#a\t#b\n#b\t#c\n', '#a-#b #b-#c'],
  ])('are nodes in %j', (contents, expected) => {
    expect(open(contents).edges).toBe(expected);
  });

  it.each(['#from to\n1 2\n2 3\n', '1 2 #first\n2 3\n', '#Nodes: 3\n1 2\n2 3\n'])(
    'are comments in %j',
    (contents) => {
      expect(open(contents)).toMatchObject({ edges: '1-2 2-3', warnings: '' });
    },
  );

  it('are a commented-out edge if the rest is the name of a node', () => {
    const graph = open('ann,bo\n#ann,cy\nbo,cy\n');
    expect(graph.edges).toBe('ann-bo bo-cy');
    expect(graph.warnings).toContain('Skipped 1 row commented out with "#" (line 2)');
  });
});

it('reads the endpoint columns that the user chose', () => {
  const text = 'day,mentor,pupil\nmon,ann,bo\nmon,bo,cy\n';
  expect(open(text, 'file', { kind: 'graph', columns: ['mentor', 'Pupil'] }).edges).toBe('ann-bo bo-cy');
  expect(open('9 1 2\n9 2 3\n', 'file', { columns: ['2', '3'] }).edges).toBe('1-2 2-3');
});

it.each([
  ['digraph my net { a -> b }', 'DOT: line 1'],
  ['graph { a -- b', 'DOT: line 1: found the end of the file'],
  [`graph { ${'{'.repeat(100_000)}`, 'at most 200 nested subgraphs'],
  ['flowchart LR\na --> b\nb c', 'Mermaid: line 3'],
  ['sequenceDiagram\nA->>B: hi', 'Mermaid: found no flowchart'],
  ['p edge 3 3\ne 1 2\n', 'DIMACS: 1 edges; expected 3'],
  ['p edge 2 1\ne 1 5\n', 'DIMACS: line 2: unknown node "5"'],
  ['5 9\n2 3 4 5\n1\n1\n1\n1\n', 'METIS: 8 neighbours in all; expected 18'],
  ['% bip\n1 x\n', 'KONECT (bipartite): line 2'],
  ['{"nodes":[{"id":1}],"adjacency":[]}', 'adjacency: 0 lists; expected 1'],
])('reports a broken file in its own format: %#', (contents, message) => {
  expect(() => importData(contents, 'graph')).toThrow(message);
});

it.each([
  'Dear reader, this is a letter.',
  'one\ntwo\nthree',
  '{"a": 1}',
  '[1, 2]',
  '{\\rtf1 text}',
  'Dear team,\n\nThe test ran well on Tuesday, though it was slow.\nWe should meet next week, and decide what to do.\n\nThanks, all',
  'We met on Tuesday, and the plan was fine.\nNobody liked the budget, so it will be reviewed.',
])('lists the supported formats for %j', (text) => {
  expect(() => importFile(text, 'file')).toThrow(/not recognized; expected one of:[^]*Mermaid[^]*CSV/);
});

it('says when an edge list was only the last guess', () => {
  const notes = 'Meeting notes\nWe met on Tuesday\nThanks everyone\n';
  expect(() => importFile(notes, 'notes.txt')).toThrow(
    /not recognized.*Mermaid.*last guess.*edge list: line 2/s,
  );
  expect(() => importFile(notes, 'notes.edges')).toThrow(/^line 2/);
});

describe('the first of two nodes is drawn above the second', () => {
  const graphMl = (id: string, y: number) =>
    `<node id="${id}"><data key="a">0</data><data key="b">${y}</data></node>`;
  const gexf = (id: string, y: number) => `<node id="${id}"><position x="0" y="${y}"/></node>`;
  const edge = '<edge source="1" target="2"/>';
  const gml = (head: string, first: string, second: string) =>
    `graph [ ${head} node [ id 1 ${first} ] node [ id 2 ${second} ] edge [ source 1 target 2 ] ]`;

  it.each([
    [
      'GraphML',
      `<graphml><key id="a" attr.name="x"/><key id="b" attr.name="y"/><graph>${graphMl('1', 60)}${graphMl('2', 50)}${edge}</graph></graphml>`,
    ],
    ['GEXF', `<gexf><graph>${gexf('1', 60)}${gexf('2', 50)}${edge}</graph></gexf>`],
    ['NetworkX’s GML', gml('', 'x 0 y 60', 'x 0 y 50')],
    ['Gephi’s GML', gml('Creator "Gephi"', 'graphics [ x 0 y 60 ]', 'graphics [ x 0 y 50 ]')],
    ['yEd’s GML', gml('', 'graphics [ x 0 y 50 ]', 'graphics [ x 0 y 60 ]')],
  ])('in %s', (_, text) => {
    const [first, second] = JSON.parse(importFile(text, 'map')!.text).nodes;
    expect(first.y).toBeLessThan(second.y);
  });
});

it.each([
  '{\n"tasks": [{"steps": [{"work": 2},]}]}',
  '{"nodes": [{"id": 1}],\n"links": [}',
  '[{"steps": [{"work": 2}]},\n]',
])('says where the JSON of a data file is malformed: %j', (text) => {
  expect(() => importFile(text, 'file.json')).toThrow(/^invalid JSON.*line 2/);
});

it('does not call JSON Lines malformed', () => {
  expect(() => importFile('{"a": 1}\n{"a": 2}\n', 'file.jsonl')).toThrow('not recognized');
});
