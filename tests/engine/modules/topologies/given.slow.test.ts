import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { edgeCount, IGNORED_IN_GRAPH } from '../../../../src/engine/contract/graph.ts';
import { readGraph } from '../../../../src/engine/modules/topologies/given.ts';
import { listEdges, buildGraph, getTopology } from './helpers.ts';
import { atOnce } from '../../../../src/engine/contract/resumable.ts';

const buildFromText = (text: string) => buildGraph('given', 3, { graph: text });
const validate = (text: string): string | null => {
  const param = getTopology('given').params.graph;
  return param.kind === 'text' ? atOnce(param.check?.(text) ?? null) : 'not a text';
};

describe('an edge list', () => {
  it('accepts spaces, tabs, commas and arrows as separators, and skips comments', () => {
    const graph = buildFromText('# a triangle\r\nann bob\n\nbob,cid // twice\ncid\t->\tann\n% done');
    expect(graph.names).toEqual(['ann', 'bob', 'cid']);
    expect(listEdges(graph)).toEqual(['0-1', '0-2', '1-2']);
    expect(graph.warnings).toBeUndefined();
  });

  it('sorts integer names and keeps other names in order of appearance', () => {
    expect(buildFromText('10 9\n9 2').names).toEqual(['2', '9', '10']);
    expect(listEdges(buildFromText('10 9\n9 2'))).toEqual(['0-1', '1-2']);
    expect(buildFromText('999999999999999 1024\n07 1023\n7 1048576').names?.join(' ')).toBe(
      '07 7 1023 1024 1048576 999999999999999',
    );
    expect(buildFromText('b a\na 1').names).toEqual(['b', 'a', '1']);
  });

  it('skips a header and attributes, and reads a single name as an isolated node', () => {
    const graph = buildFromText("source,target\n1,2\n2,3,{'weight': 1}\n4");
    expect(graph.n).toBe(4);
    expect(edgeCount(graph)).toBe(2);
    expect(graph.warnings?.[1]).toBe(
      'The graph has 2 components, the largest with 3 of 4 agents, 1 isolated agent: messages cannot reach every agent.',
    );
  });

  it('warns about ignored weights, self-loops and duplicates', () => {
    expect(buildFromText('1 2 0.5\n2 1 3\n2 2\n2 3\n2 3').warnings).toEqual([
      'The third column of 2 lines was read as a weight and ignored.',
      'Ignored 1 link from an agent to itself.',
      '1 link is listed in both directions and counted once.',
      'Merged 1 duplicate link.',
    ]);
  });

  it('reports the line, the value and what was expected', () => {
    expect(validate('1 2\n3 4 x')).toBe(
      'line 2: found "3 4 x", expected two names such as "1 2" (a third column may be a weight)',
    );
    expect(validate('a b c d')).toMatch(/^line 1: found "a b c d", expected two names/);
    expect(validate('  \n# nothing')).toMatch(/found no edges/);
    expect(() => buildFromText('')).toThrow(/^topology.graph: line 1: found no edges, expected two names/);
  });
});

describe('node-link JSON', () => {
  it('reads ids, positions and groups as D3 and NetworkX write them', () => {
    const graph = buildFromText(
      JSON.stringify({
        directed: true,
        nodes: [
          { id: 'a', group: 'x', x: 0, y: 0 },
          { id: 7, group: 'y', x: 10, y: 5 },
        ],
        links: [{ source: 'a', target: 7, value: 3 }],
      }),
    );
    expect(graph.names).toEqual(['a', '7']);
    expect(listEdges(graph)).toEqual(['0-1']);
    expect([...(graph.groups ?? [])]).toEqual([0, 1]);
    expect([...(graph.positions ?? [])]).toEqual([0, 0.25, 1, 0.75]);
    expect(graph.warnings?.[0]).toBe('The graph is directed; its edges are treated as undirected.');
  });

  it.each([
    ['NetworkX', {}, { weight: 5 }, [IGNORED_IN_GRAPH.weights]],
    ['D3', {}, { value: 2 }, [IGNORED_IN_GRAPH.weights]],
    [
      'graphology',
      { options: { type: 'directed' } },
      { attributes: { weight: 2 } },
      Object.values(IGNORED_IN_GRAPH),
    ],
    ['an unweighted graph', { options: { type: 'undirected' } }, { weight: 1 }, []],
  ])('warns of the directions and weights that it ignores: %s', (_, root, link, warnings) => {
    const links = [
      { source: 'a', target: 'b', ...link },
      { source: 'b', target: 'c' },
    ];
    const graph = buildFromText(JSON.stringify({ ...root, nodes: ['a', 'b', 'c'], links }));
    expect(graph.warnings ?? []).toEqual(warnings);
  });

  it('reads graphology keys, and uses indices when nodes have no ids', () => {
    const keyed = {
      nodes: [{ key: 'p', attributes: { x: 1, y: 1 } }, { key: 'q' }],
      edges: [{ source: 'q', target: 'p' }],
    };
    expect(buildFromText(JSON.stringify(keyed)).names).toEqual(['p', 'q']);
    const indexed = { nodes: [{ name: 'u' }, { name: 'v' }, {}], links: [{ source: 0, target: 2 }] };
    expect(listEdges(buildFromText(JSON.stringify(indexed)))).toEqual(['0-2']);
    const bare = { nodes: [3, 1], links: [{ source: 1, target: 3 }] };
    expect(listEdges(buildFromText(JSON.stringify(bare)))).toEqual(['0-1']);
  });

  it('reports the JSON path, the value and what was expected', () => {
    expect(validate('{"links": []}')).toBe('nodes: found nothing, expected a list of nodes');
    expect(validate('{"nodes": [], "links": []}')).toBe(
      'nodes: found an empty list, expected at least one node',
    );
    expect(validate('[1, 2]')).toBe('line 1: found a list, expected an object with nodes and links');
    expect(validate('{"nodes": [{"id": 1}], "links": [{"source": 1, "target": 2}]}')).toBe(
      'links[0].target: found 2, expected the id of one of the 1 nodes',
    );
    expect(validate('{"nodes": [{"id": 1}, {"id": "1"}], "links": []}')).toBe(
      'nodes[1].id: found "1" a second time, expected a unique id',
    );
    expect(validate('{"nodes": [{"id": 1}],\n "links": [{"source": 1, "target": 1}\n}')).toBe(
      'line 3: found "}", expected a comma or "]"',
    );
    expect(validate('{"nodes": [')).toMatch(/^line 1: found the end of the text, expected a value/);
  });

  it('handles deep nesting and very long strings', () => {
    expect(validate('['.repeat(200_000))).toMatch(/expected|nested too deeply/);
    expect(validate(`{"nodes": ["${'a'.repeat(3_000_000)}`)).toMatch(/expected a text that ends/);
    expect(validate(`a ${'{ '.repeat(200_000)}`)).toBeNull();
  });
});

describe('the graph parameter', () => {
  it("defaults to Zachary's karate club", () => {
    const graph = buildFromText(readDefault());
    expect([graph.n, edgeCount(graph)]).toEqual([34, 78]);
  });

  it('parses any text or rejects it with a readable error', async () => {
    await fc.assert(
      fc.property(fc.string({ maxLength: 80, unit: 'binary' }), (text) => {
        const error = validate(text);
        if (error === null) expect(atOnce(readGraph(text)).names.length).toBeGreaterThan(0);
        else expect(error).toMatch(/found.*expected/s);
      }),
      { numRuns: 500 },
    );
  });
});

function readDefault(): string {
  const param = getTopology('given').params.graph;
  return param.kind === 'text' ? param.default : '';
}
