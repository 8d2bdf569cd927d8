/** Reads the `.eval` logs of Inspect AI, which are zip archives of JSON files. */
import { type AsyncFlateStreamHandler, Unzip, UnzipInflate } from 'fflate';
import { decompress, joinChunks } from '../../../input/decode.ts';
import { decodeBytes } from '../../../input/encoding.ts';
import { checkSize, MAX_TRACE_BYTES } from '../../../input/traceLimits.ts';

/** The archive is fed to fflate in small pieces, because it recurses for each file in a piece and inflates it all at once. */
const STEP_BYTES = 16_384;

/** The zip format's number for an uncompressed file. */
const STORED = 0;

/** A zip archive starts with "PK" and the byte 3. */
export const isZip = (bytes: Uint8Array): boolean =>
  bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 0x03;

/** A decoder in fflate's interface for Zstandard, Inspect's default compression, which is number 93 in zip. */
class UnzipZstandard {
  static compression = 93;
  ondata!: AsyncFlateStreamHandler;
  private readonly chunks: Uint8Array[] = [];

  push(chunk: Uint8Array, isLast: boolean): void {
    this.chunks.push(chunk);
    if (isLast) this.ondata(null, decompress(joinChunks(this.chunks), 'Zstandard', MAX_TRACE_BYTES), true);
  }
}

/** The header and the samples, by name. A sample that was written again replaces the earlier one. */
function readEntries(bytes: Uint8Array): Map<string, string> {
  const entries = new Map<string, string>();
  let size = 0;
  const archive = new Unzip((file) => {
    if (!/^(?:header|_journal\/start|samples\/.+)\.json$/.test(file.name)) return;
    if (![STORED, UnzipInflate.compression, UnzipZstandard.compression].includes(file.compression))
      throw new RangeError('this compression is not supported; run "inspect log convert --to json" first');
    const chunks: Uint8Array[] = [];
    file.ondata = (error, chunk, isLast) => {
      if (error) throw error;
      size += chunk.length;
      checkSize(size);
      chunks.push(chunk);
      if (isLast) entries.set(file.name, decodeBytes(joinChunks(chunks.splice(0))));
    };
    file.start();
  });
  archive.register(UnzipInflate);
  archive.register(UnzipZstandard);
  for (let at = 0; at < bytes.length; at += STEP_BYTES)
    archive.push(bytes.subarray(at, at + STEP_BYTES), at + STEP_BYTES >= bytes.length);
  return entries;
}

/** Converts one of Inspect's `.eval` archives, which has a file per sample, to the text of a JSON log. */
export function readEvalArchive(bytes: Uint8Array): string {
  const entries = readEntries(bytes);
  const header = entries.get('header.json') ?? entries.get('_journal/start.json');
  if (!header) throw new RangeError('the zip archive is not an Inspect log; unpack it and open the folder');
  const samples = [...entries].flatMap(([name, text]) => (name.startsWith('samples/') ? text : []));
  // The samples are spliced in as text, which saves parsing them twice.
  const unclosedHeader = header.trimEnd().slice(0, -1);
  return `${unclosedHeader},"samples":[${samples.join()}]}`;
}
