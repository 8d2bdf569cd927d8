import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { importWorkflow, listPaths, nodesOf, outline, warningsOf } from './flowchartHelpers.ts';

const chart = (body: string): string => `flowchart TD\n${body}`;
const pathsOf = (body: string): string[] => listPaths(importWorkflow(chart(body)));

describe('one arrow or all', () => {
  it.each([
    ['n[Router] --> a & b', 'a | b', 'take one arrow, not all: Router.'],
    ['n[LLMRouter] --> a & b', 'a | b', 'take one arrow, not all: LLMRouter.'],
    ['n -->|billing| a\nn -->|repair| b', 'a | b', 'take one arrow, not all: n.'],
    ['n --> a\nn -.->|on error| b', 'a | b', 'take one arrow, not all: n.'],
    ['n[Conditional step] --> a & b', 'a | b', 'take one arrow, not all: Conditional step.'],
    ['n[Orchestrator] -->|find facts| a\nn -->|draw charts| b', 'a+b', 'in parallel: Orchestrator.'],
    ['n[Orchestrator] -->|billing| a\nn -->|repair| b', 'a | b', 'not all: Orchestrator.'],
    ['n{n} --> a & b', 'a | b', 'take one arrow, not all: n.'],
    ['n{Fan out} --> a & b', 'a+b', 'take all arrows in parallel: Fan out.'],
    ['n[Router] --> p\nsubgraph p [In parallel]\na\nb\nend', 'a+b', 'take all arrows in parallel: Router.'],
    ['n --> Approved & Rejected', 'Approved | Rejected', 'take one arrow, not all: n.'],
    ['n -->|rows| x[CRM API]\nn -->|text| b', 'CRM API+b', 'take all arrows in parallel: n.'],
    ['n --> a\nn -.->|optional| b', 'a | a+b', 'conditional arrow only sometimes: n.'],
    ['n -->|on error| a', 'a | end', 'conditional arrow only sometimes: n.'],
    ['n{n} -->|yes| a', 'a', 'its only arrow always: n.'],
    ['n --> a & b', 'a+b', 'take all arrows in parallel: n.'],
    ['n -->|tables| a\nn -->|prose| b\na & b --> Merge', 'a+b', 'take all arrows in parallel: n.'],
    ['n -->|w=0.9| a\nn -->|w=0.4| b', 'a+b', 'take all arrows in parallel: n.'],
    ['n -->|kind=web| x[Web API]\nn -->|kind=sum| b', 'Web API | b', 'not all: n.'],
    ['n -.->|dispatch| a\nn -.-> b', 'a+b', 'take all arrows in parallel: n.'],
    ['n -->|1. ask| a\nn -->|2. tell| b', 'a+b', 'take all arrows in parallel: n.'],
    ['n --> a\nn -.-> b', 'a+b', 'side effects, which always run: n → b.'],
    ['n{n} --> a & b\nn -.-> s[(s)]', 'a+s | b+s', 'side effects, which always run: n → s.'],
  ])('is guessed, marked and reported for %j', (body, branches, notice) => {
    const [, [name, node]] = Object.entries(nodesOf(chart(body)));
    expect(outline(chart(body))[name]).toBe(branches);
    expect(node.assumed).toContain('routing');
    expect(warningsOf(chart(body))).toContain(notice);
  });

  it('is no guess at a decision, whose arrows with the same label go together', () => {
    const text = chart('n{n} -->|yes| a & b\nn -->|no| c');
    expect(outline(text).n).toBe('a+b | c');
    expect(nodesOf(text).n.assumed).not.toContain('routing');
  });

  it('is all at an exported dispatcher whose paths are joined', () => {
    const body = (name: string): string => `__start__ --> ${name} -.-> a & b & join\na & b --> join`;
    expect(outline(chart(body('dispatch'))).dispatch).toBe('a+b');
    expect(outline(chart(body('triage'))).triage).toBe('a | b | join');
  });

  it('makes each call that returns once', () => {
    const body = 'Start --> a --> b --> c --> b --> a --> End';
    expect(pathsOf(body)).toEqual(['a b c b a']);
    expect(warningsOf(chart(body))).toContain('the nodes that it calls return: a, b.');
  });

  it('makes each call once if the labels name requests and responses', () => {
    const body = 'User -->|asks| API -->|prompt| LLM -->|text| API -->|reply| User';
    expect(pathsOf(body)).toEqual(['User API LLM API']);
  });

  it('reads labelled arrows as a choice if "__start__" was written by hand', () => {
    expect(outline(chart('__start__ --> n\nn -->|yes| a\nn -->|no| b')).n).toBe('a | b');
  });
});

describe('a percentage', () => {
  const oddsOf = (first: string, second: string) =>
    nodesOf(chart(`n -->|"${first}"| a\nn -->|"${second}"| b`)).n.next?.map(({ p }) => p);

  it.each([
    ['2,5%', '97,5 %', [0.025, 0.975]],
    ['no, 30%', 'yes', [0.3, undefined]],
    ['low confidence 20%', 'high confidence 80%', [0.2, 0.8]],
  ])('in %j is a probability', (first, second, odds) => expect(oddsOf(first, second)).toEqual(odds));

  it.each([
    ['score above 95%', 'otherwise'],
    ['#lt; 50%', '≥ 50%'],
    ['confidence 80%', 'else'],
    ['60-80%', 'else'],
    ['70%', '70%.'],
  ])('in %j is none, and is reported', (first, second) => {
    expect(oddsOf(first, second)).toEqual([undefined, undefined]);
    expect(warningsOf(chart(`n -->|"${first}"| a\nn -->|"${second}"| b`))).toMatch(
      /no probabilities: "[^"]*%"/,
    );
  });
});

describe('terminals and stores', () => {
  it('are left out if they only say start or end', () => {
    expect(pathsOf('S(["🚀 Start"]) --> a --> E(["🏁 END"])')).toEqual(['a']);
  });

  it('stay as nodes without work otherwise, and are reported', () => {
    const text = chart('q[User query] --> a --> v[Vector store] --> u[Update the cache] --> r([Summary])');
    const nodes = nodesOf(text);
    for (const name of ['User query', 'Vector store', 'Summary'])
      expect(nodes[name]).toMatchObject({ instant: true, assumed: ['kind'] });
    expect(nodes['Update the cache'].tool).toBe(true);
    expect(warningsOf(text)).toMatch(
      /terminals, without work: User query, Summary\.[^]*stores.*: Vector store\./,
    );
  });

  it('include markers within the flow, and a server is a tool', () => {
    const nodes = nodesOf(chart('a[Agent start] --> b[Front end] --> c[Supervisor end] --> d[MCP server]'));
    expect(Object.keys(nodes).filter((name) => nodes[name].instant)).toEqual([
      'Agent start',
      'Supervisor end',
    ]);
    expect(nodes['MCP server'].tool).toBe(true);
  });

  it('are named, and so is every model call', () => {
    const text = chart('d[Depth parameter] --> a --> l((Learnings)) --> b --> m[Markdown report]');
    expect(warningsOf(text)).toMatch(
      /model calls: a, Learnings, b\.\n.*: Depth parameter, Markdown report\./,
    );
  });

  it.each([
    ['Draft the report', 'call'],
    ['LLM response', 'call'],
    ['Good enough?', 'call'],
    ['2. Fetch pages (cached)', 'tool'],
    ['Code sandbox<br>isolated', 'tool'],
    ['Human review', 'tool'],
    ['Score > 0.8?', 'none'],
    ['Retrieved documents', 'none'],
    ['Vector store<br>top 5', 'none'],
    ['plan.md', 'none'],
    ['Search results', 'none'],
    ['HTTP request', 'tool'],
    ['Task queue', 'none'],
    ['tool calls?', 'none'],
    ['LLM: on topic?', 'call'],
    ['Yes', 'none'],
    ['should_continue', 'none'],
    ['jira_send_comment', 'tool'],
    ['web_search_writer', 'call'],
    ['write_search_terms', 'call'],
  ])('are told from work by the words of %j', (label, kind) => {
    const { instant, tool } = Object.values(nodesOf(chart(`a --> n["${label}"] --> b`)))[2];
    expect(instant ? 'none' : tool ? 'tool' : 'call').toBe(kind);
  });

  it('include a question that the step before it has answered', () => {
    expect(nodesOf(chart('g[Grade pages] --> q{Relevant?} --> a & b'))['Relevant?'].instant).toBe(true);
    expect(nodesOf(chart('g[Fetch pages] --> q{Relevant?} --> a & b'))['Relevant?'].instant).toBeUndefined();
  });

  it('mark the ends of a parallel subgraph, all of whose steps have copies', () => {
    const body =
      'a --> f((Fan out parts))\nsubgraph p [In parallel]\nf --> b --> c --> d((Part done))\nend\nd --> e';
    const nodes = Object.entries(nodesOf(chart(body)));
    expect(nodes.filter(([, { copies }]) => copies).map(([name]) => name)).toEqual(['b', 'c']);
    expect(nodes.filter(([, { instant }]) => instant).map(([name]) => name)).toEqual([
      'Fan out parts',
      'Part done',
    ]);
  });

  it('do not start the branch that reads them', () => {
    expect(pathsOf('n{n} --> a & b\ns[(s)] --> b')).toEqual(['n a', 'n b']);
    expect(pathsOf('a --> b --> c\nb --> s[(s)] --> a')).toEqual(['a b c s']);
  });

  it('pass the work on if the start leads nowhere else', () => {
    expect(outline(chart('Start --> a --> s[(s)] --> b --> End\nb --> c --> b & s')).s).toBe('b');
  });

  it('take no branch from the steps that write to them, even if they feed a report', () => {
    const body = 'a --> b\nb -->|ok| End\nb -->|no| a\nb --> l[Cost ledger] --> Dashboard';
    expect(outline(chart(body)).b).toBe('Cost ledger | a+Cost ledger ×2');
  });

  it('do not end the run if a retry returns to the input', () => {
    const body = 'Question --> a\na -->|ok| z\na -->|no| r[Try again] --> Question';
    expect(outline(chart(body))['Try again']).toBe('Question');
  });

  it('keep the indexing of documents out of a request', () => {
    const body = 'User --> a --> b --> User\nx --> y --> z --> s[(s)] --> a';
    expect(pathsOf(body)).toEqual(['User a b']);
    expect(warningsOf(chart(body))).toMatch(/Left out.*: x, y, z, s\./);
  });

  it('end the run with the reply to the user', () => {
    const body = 'a --> b --> User --> a';
    expect(pathsOf(body)).toEqual(['User a b']);
    expect(warningsOf(chart(body))).toContain('replies, which end the run: b → User.');
  });
});

it('runs the largest part of a chart, even if it starts in a cycle', () => {
  const text = chart('a --> b\nb -->|look| c --> a\nb -->|done| d\nx --> y');
  expect(outline(text).start).toBe('a');
  expect(warningsOf(text)).toMatch(/Left out.*: x, y\.\n.*first node: a\./);
});

it('starts a cycle at the node that is written first', () => {
  expect(outline(chart('a --> s[Start talking] --> a')).start).toBe('a');
});

describe('copies', () => {
  const wideIn = (text: string): string[] =>
    Object.entries(nodesOf(text)).flatMap(([name, { copies }]) => (copies === 'width' ? name : []));

  it.each([
    ['__start__ --> p\np -.-> a\nsubgraph w\na --> b\nend\nb --> m', ['a', 'b']],
    ['p -->|for each topic| a --> m', ['a']],
    ['p -->|one per region| a --> m', ['a']],
    ['p --> a[Parallel writers] --> m', ['Parallel writers']],
    ['p --> a[Draft per section] --> m', ['Draft per section']],
    ['p --> a\nsubgraph w [Each chapter]\na --> b\nend\nb --> m', ['a', 'b']],
    ['p --> a[Worker ×N] --> m', ['Worker ×N']],
    ['p --> e[For Each File] --> a --> m', ['a']],
    ['p --> a[Draft For Each File] --> m', ['Draft For Each File']],
    ['p[Lead<br>fan-out per region] --> a\nsubgraph w [Per-region work]\na --> b\nend\nb --> m', ['a', 'b']],
  ])('are found in %j', (body, wide) => {
    expect(wideIn(chart(body))).toEqual(wide);
    expect(warningsOf(chart(body))).not.toContain('width changes nothing');
  });

  it.each([
    '__start__ --> p\np -.-> __end__\np -.-> a',
    '__start__ --> p\np -.-> a\np -.-> __end__\na -.-> p',
    '__start__ --> p\np -.-> a\na -.-> p\na -.-> __end__',
  ])('are absent from %j, which is reported', (body) => {
    expect(wideIn(chart(body))).toEqual([]);
    expect(warningsOf(chart(body))).toContain('No node has copies that follow the width');
  });

  it.each([
    ['p --> a[Score each page] --> m', 'Score each page'],
    ['p -->|every region| a --> m', 'p → a'],
    ['p --> e[For each file] --> a --> e\na -->|done| m', 'For each file'],
  ])('are only suggested by %j, which is named', (body, named) => {
    expect(wideIn(chart(body))).toEqual([]);
    expect(warningsOf(chart(body))).toContain(`may ask for one per item: ${named}.`);
  });
});

describe('a loop', () => {
  it('is bounded where it has a way out', () => {
    const body = 'f --> s{s}\ns --> r & a\nr --> f\na --> g{g}\ng --> r & z';
    expect(outline(chart(body))).toMatchObject({ s: 'r ×2 | a', g: 'r ×2 | z', r: 'f' });
  });

  it('is bounded inside a node that is called', () => {
    const body = 'Start --> a --> b\nb -->|ask| c --> b\nb -->|report| a --> End';
    expect(outline(chart(body))).toMatchObject({ a: 'b ×1 | end', b: 'c ×2 | a' });
  });

  it.each([
    'b -->|retry, max 5| a\nb -->|ok| c',
    'b -->|retries < 5| a\nb -->|else| c',
    'b -->|no| f\nb -->|yes| c\nf -->|up to 5 times| a',
  ])('takes its bound from a label in %j', (body) => {
    expect(outline(chart(`a --> b\n${body}`)).b).toMatch(/^\w ×5 \| c$/);
  });

  it.each([
    ['Work, max 5 steps', 5],
    ['Work, max_turns=7', 7],
    ['Read up to 5 pages', 2],
  ])('that passes %j anywhere repeats at most %i times', (label, bound) => {
    const body = `Start --> h["${label}"] --> a --> b\nb -->|no| f --> g --> h\nb -->|yes| c`;
    expect(outline(chart(body)).b).toBe(`f ×${bound} | c`);
  });

  it('leaves a limit to the inner loop that states it', () => {
    const body =
      'Start --> a --> t[Try, max 5 attempts] --> k\nk -->|no| t\nk -->|yes| b\nb -->|no| f --> a\nb -->|yes| c';
    expect(outline(chart(body))).toMatchObject({ k: 'Try, max 5 attempts ×4 | b', b: 'f ×2 | c' });
  });

  it('that begins with a question returns to it', () => {
    expect(outline(chart('q{Work left?} -->|yes| a --> q\nq -->|no| z')).a).toBe('Work left?');
  });

  it('inside another loop is a choice, though all of its arrows return', () => {
    expect(outline(chart('a --> b --> c --> b\nc --> d --> a\nd --> z')).c).toBe('b ×2 | d');
  });

  it('is not closed by a dotted remark', () => {
    const body = 'a --> b --> c\nc -.->|insights| a\nb -.->|"ids, spans"| b';
    expect(pathsOf(body)).toEqual(['a b c']);
    expect(warningsOf(chart(body))).toContain('only data, and to start nothing: b → b, c → a.');
  });

  it('that repeats one of two parallel paths does not wait for the other', () => {
    const paths = pathsOf('p --> a & b --> w --> k{k}\nk --> a & z');
    expect(paths).toEqual(['p a b w k a w k a w k z', 'p a b w k a w k z', 'p a b w k z']);
  });

  it('never stops a run without a warning, in any chart', async () => {
    const node = fc.integer({ min: 0, max: 6 });
    const links = fc.array(fc.tuple(node, node, fc.constantFrom('-->', '-.->', '-->|yes|')), {
      minLength: 2,
      maxLength: 12,
    });
    const stopsOnlyAtEnds = fc.property(links, fc.subarray([0, 1, 2, 3]), (drawn, decisions) => {
      const lines = drawn.map(([from, to, arrow]) => `n${from} ${arrow} n${to}`);
      const text = chart([...lines, ...decisions.map((one) => `n${one}{n${one}}`)].join('\n'));
      const workflow = importWorkflow(text);
      const warned = /No link leaves.*/.exec(warningsOf(text))?.[0] ?? '';
      for (const path of listPaths(workflow)) {
        const last = path.split(' ').at(-1) ?? '';
        const canEnd = workflow.nodes[last].next?.some(({ to }) => to[0] === 'end');
        expect(canEnd || warned.includes(last), `${text}\n${path}`).toBe(true);
      }
    });
    await fc.assert(stopsOnlyAtEnds, { seed: 1, numRuns: 60 });
  });
});
