/**
 * Relays the spans that the OpenTelemetry receiver accepts to open pages, as server-sent events. Batches are
 * numbered in order of arrival (`serial`), so that a page can tell which ones it has missed.
 */
import { randomUUID } from 'node:crypto';
import type { ServerResponse } from 'node:http';

export const MAX_RETAINED_SPANS = 100_000;
const MAX_RETAINED_BYTES = 128 * 2 ** 20;

/** One export request as a line of OTLP/JSON. */
export interface Batch {
  json: Buffer;
  spans: number;
}

/** Keeps the newest batches and streams them to pages as `LiveEvent`s. */
export class LiveFeed {
  private readonly id = randomUUID();
  private readonly batches = new Map<number, Batch>();
  /** The next serial that each page needs. A slow page falls behind instead of filling a buffer. */
  private readonly cursors = new Map<ServerResponse, number>();
  private readonly maxSpans: number;
  private oldest = 0;
  private bytes = 0;
  private spans = 0;

  constructor(maxSpans = MAX_RETAINED_SPANS) {
    this.maxSpans = maxSpans;
  }

  /** Whether a batch can be added without dropping an earlier one. */
  hasRoomFor({ json, spans }: Batch): boolean {
    return this.bytes + json.length <= MAX_RETAINED_BYTES && this.spans + spans <= this.maxSpans;
  }

  add(batch: Batch): void {
    this.batches.set(this.oldest + this.batches.size, batch);
    this.bytes += batch.json.length;
    this.spans += batch.spans;
    while (this.batches.size > 1 && (this.bytes > MAX_RETAINED_BYTES || this.spans > this.maxSpans)) {
      const dropped = this.batches.get(this.oldest);
      this.bytes -= dropped?.json.length ?? 0;
      this.spans -= dropped?.spans ?? 0;
      this.batches.delete(this.oldest++);
    }
    for (const response of this.cursors.keys()) this.flush(response);
  }

  subscribe(response: ServerResponse): void {
    response.writeHead(200, { 'Content-Type': 'text/event-stream', 'Cache-Control': 'no-store' });
    response.write('retry: 1000\n\n');
    response.on('drain', () => this.flush(response));
    response.on('close', () => this.cursors.delete(response));
    this.flush(response);
  }

  private flush(response: ServerResponse): void {
    let serial = Math.max(this.oldest, this.cursors.get(response) ?? 0);
    while (!response.writableNeedDrain) {
      const batch = this.batches.get(serial);
      if (!batch) break;
      response.write(`data: {"receiver":"${this.id}","serial":${serial},"oldest":${this.oldest},"request":`);
      response.write(batch.json);
      response.write('}\n\n');
      serial += 1;
    }
    this.cursors.set(response, serial);
  }
}
