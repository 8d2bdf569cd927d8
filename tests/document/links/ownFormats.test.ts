import { expect, it } from 'vitest';
import { findOwnFormat } from '../../../src/document/links/ownFormats.ts';

const saved = '{"format": "murmuration-playground", "scenario": {}}';

it.each([
  ['a saved file', saved, 'murmuration-playground'],
  ['one with a byte order mark', `\uFEFF\r\n${saved}`, 'murmuration-playground'],
  ['one that is cut off', saved.slice(0, -8), 'murmuration-playground'],
  ['a lesson that holds one', `{"steps": [${saved}], "format": "murmuration-lesson"}`, 'murmuration-lesson'],
  ['a trace that holds one', `{"input": ${saved}}`, undefined],
  ['lines that hold one', `{"task": 1}\n{"input": ${saved}}`, undefined],
  ['a table that holds one', `task,input\n1,${saved}`, undefined],
  ['another format', '{"format": "murmuration-study"}', undefined],
  ['an empty text', '', undefined],
])('the format of %s', (_name, text, format) => expect(findOwnFormat(text)).toBe(format));
