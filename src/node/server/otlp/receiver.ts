import type { IncomingMessage, ServerResponse } from 'node:http';
import { LIVE_PATH } from '../../../extras/traces/live.ts';
import { asLabel } from '../../../extras/traces/values.ts';
import { headers } from '../headers.mjs';
import { serve } from '../serve.mjs';
import { LiveFeed } from './feed.ts';
import type { Signal } from './protobuf.ts';
import { HttpError, MAX_REQUEST_BYTES, readBatch } from './request.ts';
import { sendStatus, sendSuccess } from './response.ts';
import { openSpanFile } from './spanFile.ts';

/** For all requests in progress together. */
const MAX_PENDING_BYTES = 2 * MAX_REQUEST_BYTES;
/** Without a file, a span that is dropped from memory is lost. Exporters do not retry after the status 507. */
const IS_FULL = 'the receiver is full; start it with --out to keep any number of spans in a file';
const REJECTION_REASONS: Record<Signal, string> = {
  traces: 'spans or lists of spans that are malformed, or lack a traceId of 16 bytes or a spanId of 8',
  logs: 'malformed log records',
};

export interface ReceiverOptions {
  /** The built app. */
  folder: string;
  /** 0 picks a free port. */
  port: number;
  /** A file to which spans are appended before they are acknowledged. */
  out?: string;
  maxSpans?: number;
  /** Receives a line for each request that was refused in whole or in part. */
  onRejected?(reason: string): void;
}

export interface Receiver {
  address: string;
  close(): Promise<void>;
}

/** Keeps other websites from reading or adding spans, also through DNS rebinding. Any port may be forwarded to ours. */
function isLocal({ headers: { host = '', origin } }: IncomingMessage): boolean {
  if (!/^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/i.test(host)) return false;
  return origin === undefined || /^http:\/\/(.+)$/.exec(origin)?.[1] === host;
}

const pathOf = ({ url = '' }: IncomingMessage): string => url.split('?', 1)[0];

/** Any prefix is accepted, because vendors' SDKs add their own, such as Langfuse's /api/public/otel. */
const signalAt = (path: string): Signal | undefined =>
  (['traces', 'logs'] as const).find((signal) => path.endsWith(`/v1/${signal}`));

/** Serves the app and an OTLP/HTTP receiver of traces and GenAI events on the loopback interface. */
export async function startReceiver({
  folder,
  port,
  out,
  maxSpans,
  onRejected,
}: ReceiverOptions): Promise<Receiver> {
  const feed = new LiveFeed(maxSpans);
  const file = out === undefined ? undefined : await openSpanFile(out);
  let pendingBytes = 0;

  function refuse(request: IncomingMessage, response: ServerResponse, status: number, reason: string): void {
    onRejected?.(asLabel(`${request.method} ${pathOf(request)}: ${status}, ${reason}`, 400));
    sendStatus(request, response, status, asLabel(reason));
  }

  async function receive(signal: Signal, request: IncomingMessage, response: ServerResponse): Promise<void> {
    let reserved = 0;
    try {
      // The callback is told of the body's bytes as they are read, and they count until the request is answered.
      const batch = await readBatch(signal, request, (bytes) => {
        reserved += bytes;
        pendingBytes += bytes;
        if (pendingBytes > MAX_PENDING_BYTES) throw new HttpError(503, 'the receiver is busy; retry later');
      });
      if (batch.spans > 0) {
        if (file) await file.append(batch.json);
        else if (!feed.hasRoomFor(batch)) throw new HttpError(507, IS_FULL);
        feed.add(batch);
      }
      const reason = `rejected ${REJECTION_REASONS[signal]}: ${batch.rejected}`;
      if (batch.rejected > 0) onRejected?.(reason);
      sendSuccess(request, response, signal, batch.rejected, reason);
    } catch (error) {
      // Exporters retry after 503, so spans survive a temporary failure to write.
      refuse(request, response, error instanceof HttpError ? error.status : 503, (error as Error).message);
    } finally {
      pendingBytes -= reserved;
    }
  }

  /** Returns false for a request that is left to the static server. */
  function answer(request: IncomingMessage, response: ServerResponse): boolean {
    const path = pathOf(request);
    const signal = signalAt(path);
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    if (!isLocal(request))
      refuse(request, response, 403, 'foreign Host or Origin header; expected localhost');
    else if (signal && request.method === 'POST') void receive(signal, request, response);
    else if (signal) refuse(request, response, 405, 'expected a POST request');
    else if (request.method === 'GET' && path === `/${LIVE_PATH}`) feed.subscribe(response);
    else if (request.method === 'POST')
      refuse(request, response, 404, 'only /v1/traces and /v1/logs are accepted');
    else return false;
    return true;
  }

  const server = await serve({ folder, port, answer });
  const close = async (): Promise<void> => {
    await server.close();
    await file?.close();
  };
  // On any other port, exporters would keep sending to whatever holds the requested one.
  if (port !== 0 && !server.address.endsWith(`:${port}/`)) {
    await close();
    throw new RangeError(`port ${port} is not available; choose another with --port`);
  }
  return { address: server.address, close };
}
