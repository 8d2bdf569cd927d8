/** Turns the bytes of a user's file into text: decompresses them, detects the encoding, and rejects binary formats. */
import { Gunzip } from 'fflate';
import { Decompress } from 'fzstd';
import { withContext } from './report.ts';

const MAX_DECOMPRESSED_BYTES = 100e6;
/** A step of Zstandard can expand far more than one of gzip. */
const STEP_BYTES = { gzip: 16_384, Zstandard: 2048 };

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'windows-1252';

/** Windows-1252 characters 0x80 to 0x9f, which some Node versions decode as Latin-1 control codes. */
const WINDOWS_PUNCTUATION = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ';

const BINARY_FORMATS: readonly [signature: number[], problem: string][] = [
  [[0x50, 0x4b, 3, 4], 'a ZIP archive or spreadsheet workbook; extract it or save it as CSV'],
  [[0xd0, 0xcf, 0x11, 0xe0], 'an Office document; save it as CSV'],
  [[0x1f, 0x8b], 'compressed with gzip; decompress it first'],
  [[0xff, 0xfe, 0, 0], 'encoded as UTF-32; save it as UTF-8'],
];

/** Recognizes UTF-16 by its byte order mark, or by the zero bytes of ASCII characters. */
function detectUtf16(bytes: Uint8Array): Encoding | null {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  const sample = bytes.subarray(0, 512);
  // The zero bytes at even and at odd positions. In little-endian order, an ASCII character's zero comes second.
  const zeros = [0, 0];
  for (const [i, byte] of sample.entries()) if (byte === 0) zeros[i % 2] += 1;
  if (Math.abs(zeros[1] - zeros[0]) <= sample.length / 8) return null;
  return zeros[1] > zeros[0] ? 'utf-16le' : 'utf-16be';
}

/** Detects the encoding of a file or of its first part. Throws a RangeError for binary files. */
export function detectEncoding(bytes: Uint8Array, isComplete = true): Encoding {
  for (const [signature, problem] of BINARY_FORMATS)
    if (signature.every((byte, i) => bytes[i] === byte)) throw new RangeError(`the file is ${problem}`);
  const utf16 = detectUtf16(bytes);
  if (utf16) return utf16;
  if (bytes.subarray(0, 16).includes(0)) throw new RangeError('the file is binary; expected text');
  // The byte order mark of UTF-8.
  if (bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf) return 'utf-8';
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream: !isComplete });
    return 'utf-8';
  } catch {
    return 'windows-1252';
  }
}

/** Returns a function that decodes consecutive chunks of one file. */
export function createDecoder(encoding: Encoding): (chunk: Uint8Array) => string {
  const decoder = new TextDecoder(encoding);
  return (chunk) => {
    const text = decoder.decode(chunk, { stream: true });
    if (encoding !== 'windows-1252') return text;
    return text.replace(/[\u0080-\u009f]/g, (code) => WINDOWS_PUNCTUATION[code.charCodeAt(0) - 0x80]);
  };
}

/** Removes byte order marks and a DOS end-of-file mark, converts line ends to LF and composes accents (NFC). */
export function normalizeText(text: string): string {
  return (text.endsWith('\u001a') ? text.slice(0, -1) : text)
    .replaceAll('\uFEFF', '')
    .replace(/\r{1,2}\n|\r/g, '\n')
    .normalize('NFC');
}

export function joinChunks(chunks: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const result = new Uint8Array(chunks.reduce((size, { length }) => size + length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    result.set(chunk, offset);
    offset += chunk.length;
  }
  return result;
}

/** Decompresses in small steps, so that an oversized file is refused before it fills memory. */
export function decompress(
  bytes: Uint8Array,
  format: keyof typeof STEP_BYTES,
  maxBytes: number,
): Uint8Array<ArrayBuffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  const keep = (chunk: Uint8Array): void => {
    size += chunk.length;
    if (size > maxBytes)
      throw new RangeError(`too large; expected at most ${maxBytes / 1e6} MB after decompression`);
    chunks.push(chunk);
  };
  const stream = format === 'gzip' ? new Gunzip(keep) : new Decompress(keep);
  const step = STEP_BYTES[format];
  for (let at = 0; at < bytes.length; at += step)
    stream.push(bytes.subarray(at, at + step), at + step >= bytes.length);
  return joinChunks(chunks);
}

function detectCompression(bytes: Uint8Array): keyof typeof STEP_BYTES | null {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return 'gzip';
  return [0x28, 0xb5, 0x2f, 0xfd].every((byte, i) => bytes[i] === byte) ? 'Zstandard' : null;
}

/** Like `decodeText` without the normalization, which is slow on very large files. */
export function decodeVerbatim(file: Uint8Array, maxUnpackedBytes = MAX_DECOMPRESSED_BYTES): string {
  const format = detectCompression(file);
  const bytes = format ? withContext(format, () => decompress(file, format, maxUnpackedBytes)) : file;
  const isComplete = false;
  if (detectEncoding(bytes.subarray(0, 512), isComplete) === 'utf-8') {
    // Valid UTF-8, the usual case, needs only one pass. An invalid byte is decoded as U+FFFD.
    const text = new TextDecoder().decode(bytes);
    if (!text.includes('\uFFFD')) return text;
  }
  return createDecoder(detectEncoding(bytes))(bytes);
}

/** Decodes a UTF-8, UTF-16 or Windows-1252 file, optionally compressed, to normalized text. Throws a RangeError for binary files. */
export const decodeText = (file: Uint8Array): string => normalizeText(decodeVerbatim(file));

/** The text of a file of at most `maxBytes`. An error starts with the file's name. */
export async function readFileText(file: File, maxBytes: number): Promise<string> {
  if (file.size > maxBytes)
    throw new RangeError(
      `${file.name}: ${Math.ceil(file.size / 1e6)} MB; expected at most ${maxBytes / 1e6} MB`,
    );
  const bytes = new Uint8Array(await file.arrayBuffer());
  return withContext(file.name, () => decodeText(bytes));
}
