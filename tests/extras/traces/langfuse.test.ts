import { expect, it } from 'vitest';
import { agent, iso, read } from './fixtures.ts';

const observation = (id: string, type: string, fields: object): object => ({
  id,
  traceId: 't',
  type,
  name: 'run',
  startTime: iso(0),
  endTime: iso(1),
  ...fields,
});

it('reads flat metadata as it reads nested metadata', () => {
  const nested = (name: string): object => ({
    attributes: agent(name),
    resourceAttributes: { 'service.name': 'shop' },
    scope: { name: 'own' },
    customer: 'Ada',
  });
  const flat = (name: string): object => ({
    'attributes.gen_ai.operation.name': 'invoke_agent',
    'attributes.gen_ai.agent.name': name,
    'resourceAttributes.service.name': 'shop',
    'scope.name': 'own',
    customer: 'Ada',
  });
  const names = ['planner', 'buyer', 'checker'];
  const [before, now] = [nested, flat].map((metadataOf) =>
    read(
      names.flatMap((name) => [
        observation(name, 'AGENT', { metadata: metadataOf(name) }),
        observation(`${name} call`, 'GENERATION', { parentObservationId: name }),
      ]),
    ),
  );
  expect(now.names).toEqual(names);
  expect(now.trace).toEqual(before.trace);
});

it.each<[string, object, object, object?]>([
  [
    'counts by modality',
    { 'text.input_tokens': 800, 'audio.input_tokens': 200, 'text.output_tokens': 100, total: 2200 },
    { input: 1000, output: 100, audioInput: 200 },
  ],
  [
    'a cache write that Langfuse has not subtracted',
    { 'cache_write.input_tokens': 600 },
    { input: 1000, cacheWrite: 600 },
  ],
  [
    'a cache read that is repeated by modality',
    { input_cached_tokens: 500, 'text.cache_read.input_tokens': 500 },
    { input: 1500, cacheRead: 500 },
  ],
  ['repeated totals', { input_tokens: 1000, output_tokens: 100, total: 2200 }, { input: 1000, output: 100 }],
  [
    'details that are named like buckets',
    { input_audio_tokens: 200, total: 1300 },
    { input: 1000, output: 100, audioInput: 200 },
    { 'attributes.gen_ai.usage.details.input_audio_tokens': '200' },
  ],
  ['a bucket of Langfuse’s own', { input_audio_tokens: 200 }, { input: 1200, audioInput: 200 }],
])('counts each token once beside %s', (_, counts, usage, metadata = {}) => {
  const usageDetails = { input: 1000, output: 100, ...counts };
  const { trace } = read([observation('call', 'GENERATION', { usageDetails, metadata })]);
  expect(trace.spans[0].usage).toMatchObject(usage);
});
