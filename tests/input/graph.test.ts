import { expect, it } from 'vitest';
import { atOnce } from '../../src/engine/contract/resumable.ts';
import { readGraph } from '../../src/engine/modules/topologies/given.ts';
import { guessKind } from '../../src/input/detectKind.ts';
import { importData } from '../../src/input/importData.ts';
import { importFile } from '../../src/input/importFile.ts';

/** The graph that the engine receives, with edges as pairs of agent numbers. */
function load(contents: string) {
  const { text, report } = importData(contents, 'graph');
  const { names, edges, positions } = atOnce(readGraph(text));
  const pairs = Array.from({ length: edges.length }, (_, i) =>
    [edges.sources[i], edges.targets[i]].sort().join('-'),
  );
  return { text, report, names, positions, edges: [...new Set(pairs)].sort().join(' ') };
}

const EDGES = [
  [1, 2],
  [1, 3],
  [2, 3],
  [3, 4],
];
const edges = (format: (a: number, b: number, i: number) => string): string =>
  EDGES.map(([a, b], i) => `${format(a, b, i)}\n`).join('');
const nodes = (format: (id: number) => string): string => [1, 2, 3, 4].map(format).join('\n');
const csv = edges((a, b) => `${a},${b}`);
const xml = nodes((id) => `<node id="n${id}"/>`) + edges((a, b) => `<edge source="n${a}" target="n${b}"/>`);

it.each(
  Object.entries({
    'a plain edge list': csv,
    'a quoted header': `"from","to"\n${csv}`,
    'src and dst': `src,dst\n${csv}`,
    'an unknown header': `winner,loser\n${csv}`,
    'a numbered header': 'person1,person2\nann,bo\nann,cy\nbo,cy\ncy,di',
    'nodes named like a header': 'u v\nu w\nv w\nw x',
    'numbered node names': edges((a, b) => `node${a},node${b}`),
    'a pandas index': `,source,target\n${edges((a, b, i) => `${i},${a}.0,${b}`)}`,
    'unnamed pandas columns': `,0,1\n${edges((a, b, i) => `${i},${a},${b}`)}`,
    'R row names': `"from" "to"\n${edges((a, b, i) => `"${i + 1}" ${a} ${b}`)}`,
    'reordered and extra columns': `Type,Target,Label,Source\n${edges((a, b) => `Undirected,${b},,${a}`)}`,
    'titles and decimal commas': `Office links;;\r\n;;\r\nFrom;To;Weight\r\n${edges((a, b) => `${a};${b};0,5\r`)}`,
    'names with spaces': edges((a, b) => `site ${a}\tsite ${b}`),
    'names with commas and quotes': edges((a, b) => `"#${a}, ""x""", "#${b}, ""x"""`),
    tuples: edges((a, b) => `(7, ${a}) (7, ${b}) {'weight': 2, 'kind': 1}`),
    'mixed separators': '1,2 # first\n1 -- 3\n2,3\n3,4',
    'two Unicode forms': 'a b\na ç\nb c\u0327\nç d',
    'an adjacency list': '# adjacency list\n1 2 3\n2 3\n3 4',
    'an adjacency list in which every node has a row': '1 2 3\n2 3\n3 4\n4',
    'a Pajek project that starts with a partition': `*Partition p\n*Vertices 4\n1\n1\n2\n2\n*Network n\n*Vertices 4\n*Edges\n${edges((a, b) => `${a} ${b}`)}`,
    'two Pajek relations':
      '*Vertices 4\n*Matrix :1\n0 1 1 0\n1 0 1 0\n1 1 0 0\n0 0 0 0\n*Matrix :2\n0 0 0 0\n0 0 0 0\n0 0 0 1\n0 0 1 0',
    'an adjacency list with colons': 'a: b, c\nb: c\nc: d',
    'a matrix': '0 1 1 0\n1 0 1 0\n1 1 0 1\n0 0 1 0',
    'a matrix with shuffled rows': ';a;b;c;d\nd;0;0;1;0\na;0;1;1;0\nb;1;0;1;0\nc;1;1;0;1',
    'a matrix with totals': ',a,b,c,d,All\na,0,1,1,0,2\nb,1,0,1,0,2\nc,1,1,0,1,3\nd,0,0,1,0,1\nAll,2,2,3,1,8',
    'NumPy floats': edges((a, b) => `${a}.000e+00 ${b}.000e+00`),
    'a matrix with column names': 'a,b,c,d\n0,1,1,0\n1,0,1,0\n1,1,0,1\n0,0,1,0',
    'a matrix with blank zeros': '\ta\tb\tc\td\na\t\t1\t1\t\nb\t1\t\t1\t\nc\t1\t1\t\t1\nd\t\t\t1\t',
    GraphML: `<?xml version="1.0"?><graphml><graph><!-- <node id="x"/> -->${xml}</graph></graphml>`,
    GEXF: `<gexf><graph>${xml}</graph></gexf>`,
    GML: `Creator "x"\ngraph\n[${nodes((id) => `node [ id ${id} label "[${id}]" ]`)} ${edges((a, b) => `edge [ source ${a} target ${b} ]`)}]`,
    DOT: '// net\ndigraph "a b" { rankdir=LR; node [shape=box]; a -> {b c}; subgraph s { b:p -> c -> "d e" [color=red] } }',
    Pajek: '*Vertices 4\n1 "a b"\n*Edgeslist\n1 2 3\n*Arcs\n2 3 0.5\n3 4',
    'sparse Matrix Market': `%%MatrixMarket matrix coordinate real general\n4 4 5\n1 4 0\n${edges((a, b) => `${a} ${b} 2`)}`,
    'dense Matrix Market': `%%MatrixMarket matrix array real symmetric\n4 4\n${[0, 1, 1, 0, 0, 1, 0, 0, 1, 0].join('\n')}`,
  }),
)('reads %s', (_, contents) => {
  const graph = load(contents);
  expect(graph.edges).toBe('0-1 0-2 1-2 2-3');
  expect(graph.report.counts).toEqual({ nodes: 4, edges: 4 });
  expect(load(graph.text).text).toBe(graph.text);
  expect(guessKind(contents)?.kind).toBe('graph');
});

it('keeps declared order, labels, positions and isolated nodes', () => {
  expect(load('graph { z; y; x; w; x -- z }')).toMatchObject({ names: ['z', 'y', 'x', 'w'], edges: '0-2' });
  expect(load('*Vertices 2\n1 "a b" 0 1\n2 c 2 3\n*Edges\n1 2')).toMatchObject({
    names: ['a b', 'c'],
    positions: [0, 1, 2, 3],
  });
});

it.each([
  ['mentor,pupil\nann,bo\nbo,cy', 'If it is a title or header'],
  ['from,to\n1,2\n2,NA', 'missing endpoint'],
  ['digraph { a -> b }', 'treated as undirected'],
])('warns about %j', (contents, warning) => {
  expect(load(contents).report.warnings.join()).toContain(warning);
});

it.each([
  [',a,b,c,d\na,0,1,1,0\nb,1,0,1,0\nc,1,1,0,1', 'matrix'],
  ['graph.csv', 'looks like a file name'],
  ['a b\nNew York Boston', 'line 2: "New York Boston"'],
  ['from,to\n"a,b\nc,d', 'line 2: unclosed quote'],
  ['<graphml><graph><node id="a"/>', 'GraphML: Missing end tag'],
  ['graph {\na -- }', 'DOT: line 2'],
  ['graph [ node [ id 1 ] edge [ source 1 target 2 ] ]', 'unknown node "2"'],
  ['*Vertices 99999999999\n', 'from 1 to 1000000'],
  ['%%MatrixMarket matrix coordinate pattern general\n3 3 2\n1 2', 'truncated'],
  ['0 1 1 0\n1 0 1 0\n1 1 0 1', 'expected a square matrix'],
])('rejects %j', (contents, message) => {
  expect(() => load(contents)).toThrow(message);
});

it('tells a leading timestamp from a trailing weight or time', () => {
  const loadRows = (row: (i: number) => number[]) =>
    load(Array.from({ length: 12 }, (_, i) => row(i).join(' ')).join('\n'));
  const contacts = loadRows((i) => [600 + 20 * i, i % 4, (i + 1) % 4]);
  expect(contacts.edges).toBe('0-1 0-3 1-2 2-3');
  expect(contacts.report.warnings.join()).toContain('timestamp');
  expect(loadRows((i) => [i % 4, (i + 1) % 4, 600 + 20 * i]).edges).toBe(contacts.edges);
  expect(loadRows((i) => [i, i + 1, i + 2]).report.endpoints?.used).toEqual(['1', '2']);
  expect(loadRows((i) => [100 + i, i % 4, i % 3]).report.endpoints?.used).toEqual(['1', '2']);
});

it('links the rows of a two-mode Pajek matrix to its columns', () => {
  expect(load('*Vertices 5 2\n*Matrix\n1 1 0\n0 1 1').edges).toBe('0-2 0-3 1-3 1-4');
  expect(load('*Vertices 4 2\n*Matrix\n1 1\n0 1').edges).toBe('0-2 0-3 1-3');
});

it.each(['1 2 3', '1 2 3\n2 3\n3 4', '1 2 3\n2 4 5\n3 6 7', 'a,b,c\nb,c,d\nc,e'])(
  'asks whether %j lists neighbors or weights, and reads either answer',
  (text) => {
    const countEdges = (first: string) => importFile(`${first}\n${text}`, 'net.edges')?.report.counts.edges;
    expect(() => importFile(text, 'net.edges')).toThrow('may be neighbors or weights');
    const rows = text.split('\n').length;
    expect(countEdges('# format: edge list')).toBe(rows);
    expect(countEdges('# adjacency list')).toBe(text.split(/[\s,]/).length - rows);
    // A saved scenario may hold the text.
    expect(load(text).report.counts.edges).toBe(rows);
  },
);

it.each(['1 2 1\n2 3 1\n3 4 1', '1 2 0.5\n2 3 2\n3 4 1', '1 2 3\n1 3 2\n3 4 1', '1 2 30\n2 3 10\n3 4 20'])(
  'reads %j as weighted edges',
  (text) => expect(importFile(text, 'net.edges')?.report.counts).toEqual({ nodes: 4, edges: 3 }),
);
