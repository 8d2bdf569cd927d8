/** Recognizes the files that the app itself saves. They declare their format, so no reader needs to guess at them. */
import { isObject } from '../../engine/contract/values.ts';

/** By the `format` that a file declares, what it is. */
const NOUNS = {
  'murmuration-playground': 'a saved scenario',
  'murmuration-lesson': 'a lesson',
  'murmuration-result': 'a student’s result',
  'murmuration-work': 'the items of Your work',
};
export type OwnFormat = keyof typeof NOUNS;

/** How much of a file to read. Lessons are at most a few megabytes, and "format" may be their last key. */
export const MAX_SNIFFED_BYTES = 4e6;

const isOwnFormat = (format: unknown): format is OwnFormat =>
  typeof format === 'string' && Object.hasOwn(NOUNS, format);

function parseFormat(text: string): unknown {
  try {
    const json: unknown = JSON.parse(text);
    return isObject(json) && json.format;
  } catch {
    return undefined;
  }
}

/** The format that a JSON object declares at its top level. If that comes first, the start of the text is enough. */
export function findOwnFormat(text: string): OwnFormat | undefined {
  // Whatever a byte order mark was decoded as may precede the object.
  const start = text.search(/[!-~]/);
  const declaration = text[start] === '{' && /"format"\s*:\s*"(murmuration-[a-z]+)"/.exec(text);
  if (!declaration) return undefined;
  const mayBeNested = text.lastIndexOf('{', declaration.index) > start;
  const format = mayBeNested ? parseFormat(text.slice(start)) : declaration[1];
  return isOwnFormat(format) ? format : undefined;
}

/** Throws a RangeError if a text is one of the app's own files. `expected` names what the caller reads. */
export function rejectOwnFormat(fileName: string, text: string, expected: string): void {
  const format = findOwnFormat(text);
  if (format)
    throw new RangeError(
      `${fileName}: ${NOUNS[format]}; expected ${expected} (drop it on the web app to open it)`,
    );
}
