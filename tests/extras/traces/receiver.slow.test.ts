import { readFileSync } from 'node:fs';
import { type IncomingMessage, request as httpRequest } from 'node:http';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { buffer, json } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { PbfWriter } from 'pbf';
import { expect, it, onTestFinished } from 'vitest';
import { type ReceiverOptions, startReceiver } from '../../../src/node/server/otlp/receiver.ts';
import { MAX_REQUEST_BYTES, PROTOBUF_TYPE } from '../../../src/node/server/otlp/request.ts';
import { LIVE_PATH } from '../../../src/extras/traces/live.ts';
import { LiveTraces } from '../../../src/extras/traces/liveTraces.ts';
import { buildTraces } from '../../../src/extras/traces/read.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { startAgents } from './exporters.ts';
import { call, lines, logRecord, logsRequest, read, request, span } from './fixtures.ts';

const file = createTempFolder();
const traceId = 'a'.repeat(32);
const spanId = (id: number): string => String(id).padStart(16, 'b');
const validSpan = (id: number, fields: object = {}): object =>
  span(spanId(id), id, id + 1, call(), { traceId, ...fields });
const batch = (id: number): string => lines(request([validSpan(id)]));

async function start(options: Partial<ReceiverOptions> = {}) {
  const receiver = await startReceiver({ folder: dirname(file('index.html', 'page')), port: 0, ...options });
  onTestFinished(() => receiver.close());
  const send = (path: string, headers = {}, body?: string | Uint8Array): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      httpRequest(receiver.address + path, { method: body ? 'POST' : 'GET', headers, agent: false }, resolve)
        .on('error', reject)
        .end(body);
    });
  const post = async (body: string | Uint8Array, headers = {}) =>
    (await send('v1/traces', { 'Content-Type': 'application/json', ...headers }, body)).statusCode;
  return { address: receiver.address, send, post };
}

it.each([
  ['json', 'none'],
  ['json', 'gzip'],
  ['protobuf', 'none'],
  ['protobuf', 'gzip'],
])(
  'saves spans from the %s exporter (compression: %s) before acknowledging',
  async (encoding, compression) => {
    const out = file(`${encoding}-${compression}.jsonl`);
    const agents = startAgents((await start({ out })).address, encoding, compression);
    await agents.runAgent('writer');
    const saved = read(readFileSync(out));
    await agents.finish();
    expect(saved).toMatchObject({ counts: [1, 0, 100, 10, 1.5], names: ['writer'] });
    expect(saved.trace.spans[1]).toMatchObject({ error: 'Overloaded', output: ['Grüße', '你好'] });
  },
);

it('appends concurrent requests after a line that was cut off', async () => {
  const out = file('cut.jsonl', `${batch(0)}\n{"resourceSp`);
  const { post } = await start({ out });
  await Promise.all([1, 2, 3].map((id) => post(batch(id))));
  expect(read(readFileSync(out)).totals.llmCalls).toBe(4);
});

it('rejects foreign Host and Origin headers on every route', async () => {
  const { address, send, post } = await start();
  for (const headers of [
    { Host: 'localhost.example' },
    { Origin: 'https://site.example' },
    { Origin: 'null' },
  ]) {
    expect(await post(batch(0), headers)).toBe(403);
    for (const path of ['', LIVE_PATH]) expect((await send(path, headers)).statusCode).toBe(403);
  }
  expect(await post(batch(0), { Origin: new URL(address).origin })).toBe(200);
  expect((await send('')).statusCode).toBe(200);
});

it('refuses bad and oversized requests and keeps running', async () => {
  const { post } = await start();
  const gzip = { 'Content-Encoding': 'gzip' };
  for (const body of ['{', '[]', '{"resourceSpans":3}', '['.repeat(1000)]) expect(await post(body)).toBe(400);
  expect(await post(Uint8Array.of(10, 100, 1), { 'Content-Type': PROTOBUF_TYPE })).toBe(400);
  expect(await post('not gzip', gzip)).toBe(400);
  expect(await post('{}', { 'Content-Type': 'text/plain' })).toBe(415);
  expect(await post('{}', { 'Content-Length': MAX_REQUEST_BYTES + 1 })).toBe(413);
  expect(await post(gzipSync(Buffer.alloc(MAX_REQUEST_BYTES + 1), { level: 1 }), gzip)).toBe(413);
  expect(await post('{}')).toBe(200);
});

const JSON_HEADERS = { 'Content-Type': 'application/json' };

/** A protobuf message of length-delimited fields. */
function message(...fields: [number, Uint8Array | string][]): Uint8Array {
  const writer = new PbfWriter();
  for (const [tag, value] of fields) writer.writeBytesField(tag, Buffer.from(value));
  return writer.finish();
}

it('ignores unknown fields, and keeps the rest of a batch with a bad span', async () => {
  const out = file('partial.jsonl');
  const { send, post } = await start({ out });
  expect(await post('{"addedLater":1}')).toBe(200);
  const spans = [
    validSpan(0, { addedLater: 1 }),
    validSpan(1, { spanId: '' }),
    validSpan(2, { traceId: '' }),
  ];
  const response = await send('v1/traces', JSON_HEADERS, lines(request(spans)));
  expect(response.statusCode).toBe(200);
  expect(await json(response)).toMatchObject({ partialSuccess: { rejectedSpans: '2' } });

  const good = message([1, 't'.repeat(16)], [2, 's'.repeat(8)], [99, 'unknown']);
  const body = message([1, message([2, message([2, message([7, 'not a time'])], [2, good])])]);
  const reply = await buffer(await send('v1/traces', { 'Content-Type': PROTOBUF_TYPE }, body));
  // Field 1 is the partial success, whose field 1 is the number of rejected spans.
  expect([reply[0], reply[2], reply[3]]).toEqual([0x0a, 0x08, 1]);
  expect(read(readFileSync(out)).traces.map(({ spans: count }) => count)).toEqual([1, 1]);
});

it('reports invalid ids and malformed lists as a partial success', async () => {
  const { send } = await start();
  const answer = async (body: object) => json(await send('v1/traces', JSON_HEADERS, lines(body)));
  for (const body of [
    ...['not-an-id', 'ab', 'g'.repeat(32), '0'.repeat(32)].map((id) =>
      request([validSpan(0, { traceId: id })]),
    ),
    request([validSpan(0, { spanId: traceId })]),
    { resourceSpans: [3] },
    ...['text', { spans: [] }, [null], [{ spans: {} }]].map((scopeSpans) => ({
      resourceSpans: [{ scopeSpans }],
    })),
  ])
    expect(await answer(body), lines(body)).toMatchObject({ partialSuccess: { rejectedSpans: '1' } });
  const base64 = {
    traceId: Buffer.alloc(16, 7).toString('base64'),
    spanId: Buffer.alloc(8, 7).toString('base64'),
  };
  for (const body of [request([validSpan(0, base64)]), { resourceSpans: [{}] }])
    expect(await answer(body)).toEqual({});
});

it('answers errors with a Status and reports each in a line', async () => {
  const reported: string[] = [];
  const { send } = await start({ onRejected: (line) => reported.push(line) });
  expect(await json(await send('v1/metrics', JSON_HEADERS, '{}'))).toMatchObject({
    code: 5,
    message: expect.stringContaining('/v1/logs'),
  });
  expect(await json(await send('v1/traces', JSON_HEADERS, '{'))).toMatchObject({ code: 3 });
  const forbidden = await send('v1/traces', { 'Content-Type': PROTOBUF_TYPE, Origin: 'null' }, 'x');
  expect([...(await buffer(forbidden)).subarray(0, 3)]).toEqual([0x08, 7, 0x12]);
  expect((await send('v1/logs')).headers.allow).toBe('POST');
  expect(reported.map((line) => line.split(',')[0])).toEqual([
    'POST /v1/metrics: 404',
    'POST /v1/traces: 400',
    'POST /v1/traces: 403',
    'GET /v1/logs: 405',
  ]);
});

it('saves GenAI events from /v1/logs, and no other log records', async () => {
  const out = file('events.jsonl');
  const { send } = await start({ out });
  const event = logRecord('gen_ai.client.inference.operation.details', call());
  await send('v1/logs', JSON_HEADERS, lines(logsRequest(event, logRecord('login', { user: 'private' }))));
  const record = message([12, 'gen_ai.choice'], [9, 'trace']);
  await send('v1/logs', { 'Content-Type': PROTOBUF_TYPE }, message([1, message([2, message([2, record])])]));
  const saved = readFileSync(out, 'utf8');
  expect(read(saved).totals).toMatchObject({ llmCalls: 1, inputTokens: 100 });
  expect(saved).toContain('gen_ai.choice');
  expect(saved).not.toContain('private');
});

it('refuses the spans that it cannot keep without a file', async () => {
  const reasons: string[] = [];
  const { post } = await start({ maxSpans: 2, onRejected: (reason) => reasons.push(reason) });
  expect([await post(batch(0)), await post(batch(1)), await post(batch(2))]).toEqual([200, 200, 507]);
  expect(reasons).toEqual([expect.stringContaining('--out')]);
});

it('with a file, keeps only the newest spans in memory and in a connected page', async () => {
  const out = file('many.jsonl');
  const { send, post } = await start({ maxSpans: 2, out });
  const early = await send(LIVE_PATH);
  for (const id of [0, 1, 2, 3]) await post(batch(id));
  for (const input of [early, await send(LIVE_PATH)]) {
    const live = new LiveTraces();
    for await (const line of createInterface({ input })) {
      if (line.startsWith('data:')) live.add(JSON.parse(line.slice(5)));
      if (line.includes(spanId(3))) break;
    }
    input.destroy();
    expect(buildTraces(live.records()).traces[0].spans.map(({ id }) => id)).toEqual([2, 3].map(spanId));
    expect(live.records().warnings.join()).toContain('only in the file');
  }
  expect(read(readFileSync(out)).trace.spans).toHaveLength(4);
});

it('fails if its port is taken', async () => {
  const port = Number(new URL((await start()).address).port);
  await expect(start({ port })).rejects.toThrow(`port ${port} is not available`);
});

it('appends to no file of another kind', async () => {
  const out = file('notes.txt', 'My notes\n');
  await expect(start({ out })).rejects.toThrow('a file that this option did not write');
  expect(readFileSync(out, 'utf8')).toBe('My notes\n');
});
