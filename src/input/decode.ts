/** Turns the bytes of a user's file into text: decompresses them, rejects workbooks, and decodes the rest. */
import { Gunzip } from 'fflate';
import { Decompress } from 'fzstd';
import { decodeBytes } from './encoding.ts';
import { withContext } from './report.ts';

const MAX_DECOMPRESSED_BYTES = 100e6;
/** A step of Zstandard can expand far more than one of gzip. */
const STEP_BYTES = { gzip: 16_384, Zstandard: 2048 };

const BINARY_FORMATS: readonly [signature: number[], problem: string][] = [
  [[0x50, 0x4b, 3, 4], 'a ZIP archive or spreadsheet workbook; extract it or save it as CSV'],
  [[0xd0, 0xcf, 0x11, 0xe0], 'an Office document; save it as CSV'],
];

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
  for (const [signature, problem] of BINARY_FORMATS)
    if (signature.every((byte, i) => bytes[i] === byte)) throw new RangeError(`the file is ${problem}`);
  return decodeBytes(bytes);
}

/** Decodes a file, which may be compressed, to normalized text. Throws a RangeError if it is not valid text. */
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
