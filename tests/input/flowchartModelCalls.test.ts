/** Which steps of a flowchart call a model. */
import { describe, expect, it } from 'vitest';
import { nodesOf } from './flowchartHelpers.ts';

function kindsOf(body: string): Record<string, string> {
  const nodes = Object.entries(nodesOf(`flowchart TD\n${body}`));
  return Object.fromEntries(
    nodes.map(([name, { instant, tool }]) => [name, instant ? 'none' : tool ? 'code' : 'model']),
  );
}

const kindBetweenCalls = (node: string): string => Object.values(kindsOf(`Draft --> n${node} --> Polish`))[2];

describe('a label', () => {
  it.each([
    ['Summarise the thread', 'model'],
    ['Thread summarization', 'model'],
    ['Risk assessment', 'model'],
    ['Search agent', 'model'],
    ['Test writer', 'model'],
    ['Create plan', 'model'],
    ['Recruiter', 'model'],
    ['Fact checker', 'model'],
    ['Tidy up<br>Claude Haiku', 'model'],
    ['Rank offers<br>LLM, else deterministic', 'model'],
    ['生成回答', 'model'],
    ['Create session', 'code'],
    ['Save summary', 'code'],
    ['Validate the answer', 'code'],
    ['format_citations', 'code'],
    ['saver', 'code'],
    ['Memory manager', 'code'],
    ['Bedrock retriever', 'code'],
    ['Input validator', 'code'],
    ['Execute tools', 'code'],
    ['Agent observation', 'code'],
    ['Generate embeddings<br>OpenAI', 'code'],
    ['Grade answers (no LLM)', 'code'],
    ['Rule-based reviewer', 'code'],
    ['Frontend renders the chat', 'code'],
    ['Warm the kettle', 'code'],
    ['Route to billing', 'none'],
    ['needs_more_context', 'none'],
    ['Approved', 'none'],
    ['Revised travel plan', 'none'],
  ])('such as %j is %s', (label, kind) => expect(kindBetweenCalls(`["${label}"]`)).toBe(kind));

  it.each([
    ['router', 'none'],
    ['Quality check', 'none'],
    ['plan has steps?', 'none'],
    ['Critic', 'model'],
    ['Grounded?', 'model'],
    ['Run the tests', 'code'],
    ['Test', 'code'],
    ['User feedback', 'code'],
    ['Human review needed?', 'none'],
  ])('such as %j in a rhombus after a model call is %s', (label, kind) =>
    expect(kindBetweenCalls(`{"${label}"}`)).toBe(kind),
  );

  it('in a rhombus does no work if the step before has done it', () =>
    expect(kindsOf('Write --> a[Run the tests] --> Test{Test} --> Publish & Fix').Test).toBe('none'));

  it('that hands out work is a step only in a hexagon', () => {
    expect(kindBetweenCalls('["Fan out"]')).toBe('none');
    expect(kindBetweenCalls('{{"Fan out"}}')).toBe('code');
    expect(kindBetweenCalls('@{ shape: hex, label: "Fan out" }')).toBe('code');
  });

  it('before the end is a step, unless it names a result', () => {
    expect(kindsOf('Plan --> a[Direct answer] & b[Final answer] --> End')).toMatchObject({
      'Direct answer': 'model',
      'Final answer': 'none',
    });
  });
});

describe('a step that may be either', () => {
  it('calls a model, unless the chart names the model on its other steps', () => {
    expect(kindsOf('Classify --> Draft --> Polish').Classify).toBe('model');
    expect(kindsOf('Classify --> a[Draft, LLM] --> b[Polish, LLM]').Classify).toBe('code');
  });

  it.each([
    ['class b,c grey', 'code'],
    ['style b fill:#eee\nstyle c fill:#eee', 'code'],
    ['class a, b blue', 'model'],
    ['b:::tool', 'code'],
    ['subgraph Tools\nb\nend', 'code'],
  ])('follows the steps that are drawn like it, with %j', (style, kind) => {
    expect(kindsOf(`a[Draft] --> b[Extract] --> c[Save]\n${style}`).Extract).toBe(kind);
  });
});

it('takes a class such as "llm" over the label', () => {
  expect(kindsOf('Draft --> Validate:::llmCall --> Save').Validate).toBe('model');
});

it('takes an unknown name for a specialist after a router, and for code elsewhere', () => {
  expect(kindsOf('Router --> billing --> Draft --> postage')).toMatchObject({
    billing: 'model',
    postage: 'code',
  });
});

it('takes every step for a model call if it knows none of the words', () => {
  expect(kindsOf('a[Kysy] --> b[Vastaa nyt]')).toMatchObject({ Kysy: 'model', 'Vastaa nyt': 'model' });
});

it('reads a topic at the start as the input, and an agent in a cylinder as a step', () => {
  expect(kindsOf('t[Research topic] --> w[(Writer agent)] --> m[(Agent memory)]')).toMatchObject({
    'Research topic': 'none',
    'Writer agent': 'model',
    'Agent memory': 'none',
  });
});
