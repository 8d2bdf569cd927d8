import type { IncomingMessage } from 'node:http';
import { gunzipSync } from 'node:zlib';
import { decodeBytes } from '../../../input/encoding.ts';
import { scanValue } from '../../../extras/traces/scanJson.ts';
import { isObject, type JsonObject } from '../../../extras/traces/values.ts';
import { MAX_RETAINED_SPANS, type Batch } from './feed.ts';
import { decodeRequest, type Signal } from './protobuf.ts';
import { type Validated, validateRequest } from './validate.ts';

export const JSON_TYPE = 'application/json';
export const PROTOBUF_TYPE = 'application/x-protobuf';
export const MAX_REQUEST_BYTES = 64 * 2 ** 20;

export class HttpError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

const tooLarge = (): HttpError =>
  new HttpError(
    413,
    `the request is too large; expected at most ${MAX_REQUEST_BYTES / 2 ** 20} MiB unpacked and ${MAX_RETAINED_SPANS} spans`,
  );

export const contentType = ({ headers }: IncomingMessage): string =>
  (headers['content-type'] ?? '').split(';')[0].trim().toLowerCase();

function parseJson(body: Buffer): JsonObject {
  const text = decodeBytes(body);
  // This throws if the JSON is nested too deeply.
  scanValue(text, 0);
  const json: unknown = JSON.parse(text);
  if (isObject(json)) return json;
  throw new RangeError('expected a JSON object');
}

function decodeBody(signal: Signal, body: Buffer, type: string, gzipped: boolean): Validated {
  try {
    const bytes = gzipped ? gunzipSync(body, { maxOutputLength: MAX_REQUEST_BYTES }) : body;
    return validateRequest(signal, type === JSON_TYPE ? parseJson(bytes) : decodeRequest(signal, bytes));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw code === 'ERR_BUFFER_TOO_LARGE'
      ? tooLarge()
      : new HttpError(400, `invalid OTLP request: ${message}`);
  }
}

/** Reads and validates an export request. `reserve` is called for all memory that it keeps, and may throw to refuse it. */
export async function readBatch(
  signal: Signal,
  request: IncomingMessage,
  reserve: (bytes: number) => void,
): Promise<Batch & { rejected: number }> {
  const type = contentType(request);
  const encoding = request.headers['content-encoding']?.toLowerCase() ?? 'identity';
  if (type !== JSON_TYPE && type !== PROTOBUF_TYPE)
    throw new HttpError(415, `Content-Type: "${type}"; expected ${JSON_TYPE} or ${PROTOBUF_TYPE}`);
  if (encoding !== 'gzip' && encoding !== 'identity')
    throw new HttpError(415, `Content-Encoding: "${encoding}"; expected gzip or none`);
  if (Number(request.headers['content-length']) > MAX_REQUEST_BYTES) throw tooLarge();
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    size += chunk.length;
    if (size > MAX_REQUEST_BYTES) throw tooLarge();
    reserve(chunk.length);
    chunks.push(chunk);
  }
  const decoded = decodeBody(signal, Buffer.concat(chunks), type, encoding === 'gzip');
  if (decoded.accepted > MAX_RETAINED_SPANS) throw tooLarge();
  const json = Buffer.from(JSON.stringify(decoded.request));
  if (json.length > MAX_REQUEST_BYTES) throw tooLarge();
  reserve(json.length);
  return { json, spans: decoded.accepted, rejected: decoded.rejected };
}
