import { ROOT_CONTEXT, SpanStatusCode, trace } from '@opentelemetry/api';
import { OTLPTraceExporter as JsonExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { OTLPTraceExporter as ProtobufExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import { BatchSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import { agent, call } from './fixtures.ts';

type ExporterOptions = ConstructorParameters<typeof JsonExporter>[0];

/** An agent system instrumented with the OpenTelemetry SDK. It exports only to the receiver at `address`. */
export function startAgents(address: string, encoding: string, compression = 'none') {
  // oxlint-disable-next-line typescript/no-unsafe-enum-assignment -- the exporter packages do not export this enum
  const options = { url: new URL('v1/traces', address).href, compression } as ExporterOptions;
  const exporter = encoding === 'json' ? new JsonExporter(options) : new ProtobufExporter(options);
  const provider = new TracerProvider({ spanProcessors: [new BatchSpanProcessor({ exporter })] });
  const tracer = provider.getTracer('test');
  const root = tracer.startSpan(`Run over ${encoding}`, { startTime: [1_800_000_000, 0] });
  let now = 1_800_000_000;
  return {
    /** One agent makes one failing model call of 1.5 s. Resolves when the receiver has acknowledged it. */
    async runAgent(name: string): Promise<void> {
      const outer = tracer.startSpan(
        name,
        { attributes: agent(name), startTime: [now, 0] },
        trace.setSpan(ROOT_CONTEXT, root),
      );
      const attributes = {
        ...call(),
        temperature: 0.5,
        stream: true,
        'gen_ai.output.messages': ['Grüße', '你好'],
      };
      const inner = tracer.startSpan(
        'chat',
        { attributes, startTime: [now, 0] },
        trace.setSpan(ROOT_CONTEXT, outer),
      );
      inner.setStatus({ code: SpanStatusCode.ERROR, message: 'Overloaded' });
      for (const span of [inner, outer]) span.end([now + 1, 5e8]);
      now += 2;
      await provider.forceFlush();
    },
    async finish(): Promise<void> {
      root.end([now, 0]);
      await provider.shutdown();
    },
  };
}
