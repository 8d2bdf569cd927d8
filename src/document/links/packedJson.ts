import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';

/** The most JSON that a link may expand to. */
export const MAX_UNPACKED_BYTES = 16_000_000;
/** Deflate expands by at most 1032:1, so one chunk overshoots the limit by about 4 MB at worst. */
const CHUNK_BYTES = 4096;

const DAMAGED = 'link: damaged or truncated; expected the complete link as it was copied';

/** Serializes a value as JSON, deflates it and encodes it as base64url. */
export function packJson(value: unknown): string {
  const bytes = deflateSync(strToU8(JSON.stringify(value)));
  return btoa(strFromU8(bytes, true)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Reverses `packJson`. Throws a RangeError if the text is damaged or expands to more than `maxBytes`. */
export function unpackJson(text: string, maxBytes: number = MAX_UNPACKED_BYTES): unknown {
  try {
    const bytes = strToU8(atob(text.replaceAll('-', '+').replaceAll('_', '/')), true);
    const json = inflateText(bytes, maxBytes);
    if (json !== null) return JSON.parse(json);
  } catch (error) {
    throw new RangeError(DAMAGED, { cause: error });
  }
  throw new RangeError(`link: too much data; expected at most ${maxBytes / 1e6} MB when decompressed`);
}

/** Returns null as soon as the output exceeds `maxBytes`. */
function inflateText(bytes: Uint8Array, maxBytes: number): string | null {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let text = '';
  let size = 0;
  const inflate = new Inflate((chunk, isLast) => {
    size += chunk.length;
    text += decoder.decode(chunk, { stream: !isLast });
  });
  for (let start = 0; start < bytes.length; start += CHUNK_BYTES) {
    const end = start + CHUNK_BYTES;
    inflate.push(bytes.subarray(start, end), end >= bytes.length);
    if (size > maxBytes) return null;
  }
  return text;
}
