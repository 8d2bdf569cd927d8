/**
 * Records the document review with real LangGraph against the mock: `node record.mjs OUTPUT [SETTING...]`.
 * Copy this folder out of the project and run `npm install` there first.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { LangChainInstrumentation } from '@arizeai/openinference-instrumentation-langchain';
import * as callbacks from '@langchain/core/callbacks/manager';
import { JsonTraceSerializer } from '@opentelemetry/otlp-transformer';
import { NodeTracerProvider } from '@opentelemetry/sdk-trace-node';
import { createGraph, requests } from './graph.mjs';
import { startMockModel } from './mockModel.mjs';

const SETTINGS = {
  'width-2': { width: 2, pilot: true },
  'width-4': { width: 4, pilot: true },
  'width-8': { width: 8 },
  'width-16': { width: 16 },
  'width-32': { width: 32 },
  'width-8-limit-2': { width: 8, concurrency: 2 },
  'width-16-limit-4': { width: 16, concurrency: 4 },
  'width-16-tokens': { width: 16, tokensPerMinute: 90_000, burst: 4000 },
};
const KEPT_ATTRIBUTES = /^(openinference\.span\.kind|metadata|llm\.(model_name|provider|token_count\.\w+))$/;

for (const prefix of ['LANGSMITH', 'LANGCHAIN']) {
  process.env[`${prefix}_TRACING`] = 'false';
  process.env[`${prefix}_TRACING_V2`] = 'false';
}

const spansByTrace = new Map();
const collector = {
  onStart() {},
  onEnd(span) {
    for (const key of Object.keys(span.attributes)) {
      if (!KEPT_ATTRIBUTES.test(key)) delete span.attributes[key];
    }
    // Errors carry stack traces, with this machine's paths.
    span.events.length = 0;
    span.status.message &&= span.status.message.split('\n')[0];
    const { traceId } = span.spanContext();
    spansByTrace.set(traceId, [...(spansByTrace.get(traceId) ?? []), span]);
  },
  async forceFlush() {},
  async shutdown() {},
};
new NodeTracerProvider({ spanProcessors: [collector] }).register();
new LangChainInstrumentation().manuallyInstrument(callbacks);

/** Time and tokens of a run, straight from its spans. */
function measure(spans) {
  const [seconds, nanoseconds] = spans.find((span) => !span.parentSpanContext).duration;
  const total = (key) => spans.reduce((sum, span) => sum + (span.attributes[key] ?? 0), 0);
  return {
    seconds: Number((seconds + nanoseconds / 1e9).toFixed(3)),
    tokens: total('llm.token_count.prompt') + total('llm.token_count.completion'),
  };
}

async function record(graph, name, { width, pilot, ...limits }) {
  const runs = [];
  for (const [index, request] of (pilot ? requests : [...requests, ...requests]).entries()) {
    const run = graph.invoke({ ...request, run: `${name}-${index}`, width, limits });
    runs.push(run.catch((error) => console.error(`${name}: ${error.message}`)));
    // Runs overlap, but start far enough apart that they seldom wait for the processor.
    await sleep(100 + 12 * width);
  }
  await Promise.all(runs);
  await sleep(500);
  const traces = [...spansByTrace.values()];
  spansByTrace.clear();
  return traces;
}

const [output, ...names] = process.argv.slice(2);
const mock = await startMockModel();
const graph = createGraph(mock.url);
mkdirSync(join(output, 'pilot'), { recursive: true });
mkdirSync(join(output, 'truth'), { recursive: true });
writeFileSync(join(output, 'workflow.mmd'), (await graph.getGraphAsync()).drawMermaid());

for (const name of names.length > 0 ? names : Object.keys(SETTINGS)) {
  const { pilot, ...setting } = SETTINGS[name];
  const traces = await record(graph, name, SETTINGS[name]);
  if (pilot) {
    const lines = traces.map((spans) => Buffer.from(JsonTraceSerializer.serializeRequest(spans)).toString());
    writeFileSync(join(output, 'pilot', `${name}.jsonl.gz`), gzipSync(lines.join('\n'), { level: 9 }));
  } else {
    const runs = traces.map(measure);
    const truth = { setting, seconds: runs.map((run) => run.seconds), tokens: runs.map((run) => run.tokens) };
    writeFileSync(join(output, 'truth', `${name}.json`), `${JSON.stringify(truth)}\n`);
  }
  console.log(`${name}: ${traces.length} runs`);
}
mock.close();
