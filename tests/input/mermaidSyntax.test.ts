import { describe, expect, it } from 'vitest';
import { importData } from '../../src/input/importData.ts';
import { importWorkflow, listPaths, nodesOf, outline, warningsOf } from './flowchartHelpers.ts';

describe('a subgraph', () => {
  it.each(['Agent Layer', '"Agent Layer"', 'layer [Agent]', ''])(
    'with the heading %j hides no node',
    (heading) => {
      const text = `graph TB\nsubgraph ${heading}\nAgent --> Check\nend\nIntake --> Agent`;
      expect(outline(text)).toEqual({ start: 'Intake', Intake: 'Agent', Agent: 'Check', Check: 'end' });
    },
  );

  it.each(['team', '"team"', 'team[The team]', 'team ["The [A] team"] %% note'])(
    'with the heading %j can be linked',
    (heading) => {
      expect(outline(`graph TB\nsubgraph ${heading}\nb --> c\nend\na --> team`).a).toBe('b');
    },
  );

  it('is entered through the first of its nested subgraphs', () => {
    const text =
      'graph TB\nsubgraph all\nsubgraph one\nb\nend\nsubgraph two\nc\nend\none --> two\nend\na --> all --> d';
    expect(listPaths(importWorkflow(text))).toEqual(['a b c d']);
  });

  it('is nested where it is first mentioned', () => {
    const text = 'graph TB\nsubgraph all\nb --> inner --> d\nend\nsubgraph inner\nc\nend\na --> all';
    expect(listPaths(importWorkflow(text))).toEqual(['a b c d']);
  });

  it('is one alternative of a decision, and makes one decision at its end', () => {
    const text = 'graph TB\na{a} --> team & z\nsubgraph team\nb\nc\nend\nteam -->|yes| d\nteam -->|no| e';
    expect(listPaths(importWorkflow(text))).toEqual([
      'a team b c After team d',
      'a team b c After team e',
      'a z',
    ]);
  });

  it('is a node if it is empty', () => {
    expect(outline('graph TB\nsubgraph s [Review]\nend\na --> s --> b')).toMatchObject({
      a: 'Review',
      Review: 'b',
    });
  });

  it('does not multiply links, and they count towards the limit', () => {
    const members = (prefix: string): string => Array.from({ length: 20 }, (_, i) => prefix + i).join('\n');
    const chart = (links: number): string =>
      `graph TB\nsubgraph p\n${members('a')}\nend\nsubgraph q\n${members('b')}\nend\n${'p --> q\n'.repeat(links)}`;
    const targets = Object.values(nodesOf(chart(1))).flatMap(({ next = [] }) => next.flatMap(({ to }) => to));
    expect(targets).toHaveLength(80);
    expect(() => nodesOf(chart(990))).toThrow('too many links; expected at most 1000');
  });
});

describe('a shape', () => {
  it.each([
    '{k}',
    '@{ shape: diam }',
    '@{ shape: "decision", label: k }',
    "@{\nlabel: 'k'\nshape: question\n}",
  ])('written as %j is a decision', (shape) =>
    expect(outline(`flowchart TD\nk${shape} --> a & b`).k).toBe('a | b'),
  );

  it('is no decision if it is a hexagon', () => {
    expect(outline('flowchart TD\nk{{k}} --> a & b').k).toBe('a+b');
  });

  it.each(['[(s)]', '[("s")]', '@{ shape: cyl }', '@{ shape: lin-cyl }', '@{ shape: comment }'])(
    'written as %j does no work',
    (shape) => {
      expect(nodesOf(`flowchart TD\na --> s${shape} --> b`).s.instant).toBe(true);
    },
  );

  it('without text only connects arrows', () => {
    expect(listPaths(importWorkflow('flowchart TD\na --> dot(( )) --> b'))).toEqual(['a b']);
  });
});

it('decodes entities in labels, and takes no comparison for a tag', () => {
  const text = 'graph TD\na["x #lt; 3 #35;1 &amp; #quot;y#quot;"] --> b["p < 1 or<br>q > 2 #nope;"]';
  expect(Object.keys(nodesOf(text))).toEqual(['start', 'x < 3 #1 & "y"', 'p < 1 or q > 2 #nope;']);
});

describe('a state diagram', () => {
  const pathsOf = (body: string): string[] => listPaths(importWorkflow(`stateDiagram-v2\n${body}`));

  it('takes one transition of a state, which is no guess', () => {
    const body = '[*] --> a\na --> b\na --> c : else\nb --> [*]';
    expect(pathsOf(body)).toEqual(['a b', 'a c']);
    expect(warningsOf(`stateDiagram\n${body}`)).not.toContain('one arrow');
  });

  it('runs forks, joins and choices without making them calls', () => {
    const body = `state f <<fork>>\nstate j <<join>>\nstate k <<choice>>
      [*] --> a\na --> f\nf --> b\nf --> c\nc --> d\nb --> j\nd --> j\nj --> e\ne --> k\nk --> x\nk --> [*]`;
    expect(pathsOf(body)).toEqual(['a b c d e', 'a b c d e x']);
  });

  it('runs the regions of a composite state side by side', () => {
    const body = `[*] --> Work\nstate Work {\n[*] --> a\na --> b\nb --> [*]\n--\n[*] --> c\nc --> [*]\n}\nWork --> z`;
    expect(pathsOf(body)).toEqual(['a c b z']);
  });

  it('shows descriptions, and skips notes, styles and comments', () => {
    const body = `direction LR\nstate "Draft it" as a\nb : Check it\nb : in detail\nclassDef hot fill:#f00
      note right of a\nx --> y\nend note\nnote left of b : why\n[*] --> a:::hot %% first\na --> b`;
    expect(pathsOf(body)).toEqual(['Draft it Check it']);
  });

  it('is refused with the line that is no statement', () => {
    expect(() => nodesOf('stateDiagram-v2\n[*] --> a\na -> b')).toThrow('line 3: found "a -> b"');
  });

  it('is a network of its states', () => {
    const { report } = importData('stateDiagram-v2\n[*] --> a\na --> b\nb --> [*]', 'graph');
    expect(report.counts).toMatchObject({ nodes: 2 });
  });
});
