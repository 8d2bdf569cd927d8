/** OTLP/HTTP responses, which use the encoding of the request. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { encodePartialSuccess, encodeStatus, type Signal } from './protobuf.ts';
import { contentType, JSON_TYPE, PROTOBUF_TYPE } from './request.ts';

/** The `google.rpc.Code` for each HTTP status. */
const RPC_CODES: Record<number, number> = {
  400: 3, // INVALID_ARGUMENT
  403: 7, // PERMISSION_DENIED
  404: 5, // NOT_FOUND
  405: 12, // UNIMPLEMENTED
  413: 8, // RESOURCE_EXHAUSTED
  415: 3, // INVALID_ARGUMENT
  503: 14, // UNAVAILABLE
};

function send(
  request: IncomingMessage,
  response: ServerResponse,
  status: number,
  json: object,
  protobuf?: Uint8Array,
): void {
  const isProtobuf = contentType(request) === PROTOBUF_TYPE;
  response.writeHead(status, { 'Content-Type': isProtobuf ? PROTOBUF_TYPE : JSON_TYPE });
  response.end(isProtobuf ? protobuf : JSON.stringify(json));
  // Discards any unread part of the body, so that the connection can be reused.
  request.resume();
}

export function sendStatus(
  request: IncomingMessage,
  response: ServerResponse,
  status: number,
  message: string,
): void {
  const code = RPC_CODES[status];
  if (status === 405) response.setHeader('Allow', 'POST');
  if (status === 503) response.setHeader('Retry-After', '1');
  send(request, response, status, { code, message }, encodeStatus(code, message));
}

export function sendSuccess(
  request: IncomingMessage,
  response: ServerResponse,
  signal: Signal,
  rejected: number,
  errorMessage: string,
): void {
  if (rejected === 0) return send(request, response, 200, {});
  const partialSuccess = {
    [signal === 'traces' ? 'rejectedSpans' : 'rejectedLogRecords']: String(rejected),
    errorMessage,
  };
  send(request, response, 200, { partialSuccess }, encodePartialSuccess(rejected, errorMessage));
}
