/**
 * Collects the traces that a live OpenTelemetry receiver streams to the page. Each event holds one export request,
 * its serial number, and the serial number of the oldest request that the receiver still keeps.
 */
import type { LiveEvent } from './live.ts';
import type { SpanRecord } from './model.ts';
import type { RecordSet } from './read.ts';
import { TraceCollector } from './readers/reader.ts';
import { requestEvents, requestSpans } from './readers/spans/otlp.ts';
import { attachEvents, type GenAiEvent } from './readers/spans/otlpEvents.ts';
import { asObject } from './values.ts';
import { Warnings } from './warnings.ts';

/** Mirrors the spans and events that a receiver holds, so it is bounded in the same way. */
export class LiveTraces {
  /** By serial number. */
  private readonly requests = new Map<
    number,
    { spans: [traceId: string, span: SpanRecord][]; events: GenAiEvent[] }
  >();
  private receiver = '';
  private oldest = 0;

  add({ receiver, serial, oldest, request }: LiveEvent): void {
    const hasRestarted = receiver !== this.receiver;
    if (hasRestarted) this.requests.clear();
    else for (let discarded = this.oldest; discarded < oldest; discarded++) this.requests.delete(discarded);
    this.receiver = receiver;
    this.oldest = oldest;
    this.requests.set(serial, {
      spans: [...requestSpans(asObject(request))],
      events: [...requestEvents(asObject(request))],
    });
  }

  records(): RecordSet {
    const collector = new TraceCollector();
    const requests = [...this.requests.values()];
    for (const { spans } of requests) for (const [traceId, span] of spans) collector.add(traceId, span);
    const warnings = new Warnings();
    attachEvents(
      requests.flatMap(({ events }) => events),
      collector,
      warnings,
    );
    warnings.count('Oldest export requests that are only in the file of --out, to limit memory', this.oldest);
    const traces = collector.all().filter(({ spans }) => spans.length > 0);
    return { records: traces.map((record) => ['otlp', record]), warnings: warnings.list() };
  }
}
