/** Turns bytes into text. A byte order mark names the encoding, and a file without one is UTF-8. */
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';

const NOT_TEXT = 'the file is not valid UTF-8 text; save it as UTF-8, which Excel calls "CSV UTF-8"';

/**
 * Returns a function that decodes consecutive chunks of the file that starts with `head`. It throws a RangeError for
 * invalid bytes, because any guess at another encoding could garble names unnoticed.
 */
export function createDecoder(head: Uint8Array): (chunk: Uint8Array, isLast?: boolean) => string {
  const decoder = new TextDecoder(getBOMEncoding(head) ?? 'utf-8', { fatal: true });
  return (chunk, isLast = false) => {
    try {
      return decoder.decode(chunk, { stream: !isLast });
    } catch (cause) {
      throw new RangeError(NOT_TEXT, { cause });
    }
  };
}

/** Decodes a whole file. */
export function decodeBytes(bytes: Uint8Array): string {
  const text = createDecoder(bytes)(bytes, true);
  // Zero bytes are valid UTF-8, but only binary files and UTF-16 without a mark start with them.
  if (text.slice(0, 16).includes('\0')) throw new RangeError(NOT_TEXT);
  return text;
}

/** The start of a file, only for recognizing its format. Invalid bytes are left for its reader to refuse. */
export const previewText = (head: Uint8Array): string =>
  new TextDecoder(getBOMEncoding(head) ?? 'utf-8').decode(head);
