import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { formatCsvRow, unescapeCell } from '../../src/input/csv.ts';
import { decodeText } from '../../src/input/decode.ts';
import { splitRecord } from '../../src/input/delimited.ts';

const text = 'café,€5\n';

it.each(
  Object.entries({
    'UTF-8 with a BOM and CRLF': Buffer.from('\uFEFFcafé,€5\r\n'),
    'decomposed accents and CR': Buffer.from('cafe\u0301,€5\r'),
    gzip: gzipSync(text),
    'UTF-16LE': Buffer.from(`\uFEFF${text}`, 'utf16le'),
    'UTF-16BE': Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
  }),
)('decodes %s', (_, bytes) => {
  expect(decodeText(bytes)).toBe(text);
});

it.each(
  Object.entries({
    'Windows-1252': Buffer.from('caf\xe9,\x805\n', 'latin1'),
    'one invalid byte in UTF-8': Buffer.concat([Buffer.from(text), Uint8Array.of(0xff), Buffer.from(text)]),
    'an invalid last byte': Buffer.from('a,caf\xe9', 'latin1'),
    'an invalid byte after a BOM': Buffer.from('\xef\xbb\xbfcaf\xe9,5\n', 'latin1'),
    'UTF-16 without a BOM': Buffer.from('a,b\n', 'utf16le'),
  }),
)('refuses %s, and says how to save it', (_, bytes) => {
  expect(() => decodeText(bytes)).toThrow('save it as UTF-8, which Excel calls "CSV UTF-8"');
});

it('rejects a truncated gzip file', () => {
  expect(() => decodeText(gzipSync(text).subarray(0, 15))).toThrow('gzip: ');
});

it('explains that a workbook is not text', () => {
  expect(() => decodeText(Uint8Array.of(0x50, 0x4b, 3, 4))).toThrow('save it as CSV');
});

it('escapes formulas but not numbers, and reads every text back unchanged', () => {
  expect(formatCsvRow(['=1+1', '@home', -2, null])).toBe("'=1+1,'@home,-2,");
  // Where a semicolon ends a cell, the rest would be a formula.
  expect(formatCsvRow(['a;=1', 'b;"c"', 'd'])).toBe('"a;=1","b;""c""",d');
  const cells = ['=1', "'=1", "'plain", ' +x', '\t1', 'a,"b"', ''];
  expect(splitRecord(formatCsvRow(cells), ',')?.map(unescapeCell)).toEqual(cells);
});
