/** Shortens agent names so that similar ones stay distinct. */
import { group } from 'd3';
import { hasDefaultForm } from '../../../../engine/contract/agentNames.ts';
import { capitalize } from '../../../common/format.ts';
import type { Font } from './surface.ts';
import { textWidth, truncate } from './text.ts';

/** The position after a separator, or before the capital in "camelCase". */
const WORD_START = /(?<=[\s_./-])|(?<=\p{Ll})(?=\p{Lu})/u;
/** A final number, such as " 12" or " (2)". */
const NUMBER_SUFFIX = / ?\(?\d{1,9}\)?$/;
/** Captures the initial and the number: "S" and "3" in "Server 3". */
export const NUMBERED_NAME = /^(\p{L}).*[ -](\d+)$/u;

/** A name short enough to stand inside a node: "7" for "Agent 7", "S3" for "Server 3". */
export function shortName(name: string): string {
  if (name.length <= 3 || /^\d+$/.test(name)) return name;
  const match = NUMBERED_NAME.exec(name);
  if (!match) return capitalize(Array.from(name).slice(0, 2).join(''));
  const [, firstLetter, number] = match;
  if (hasDefaultForm(name)) return number;
  const initial = firstLetter.toUpperCase();
  // "I5" and "O5" would read as 15 and 05.
  return (initial === 'I' || initial === 'O' ? '#' : initial) + number;
}

/** Drops the leading words that all the names share, but never a name's last word. */
function withoutSharedWords(names: readonly string[]): string[] {
  const words = names.map((name) => name.split(WORD_START));
  const firstKept = words[0].findIndex((word, at) =>
    words.some((other) => other[at] !== word || at === other.length - 1),
  );
  return words.map((own) => own.slice(firstKept).join(''));
}

/** A short form of `name` that is not taken. As a last resort, it is the initial and a counter. */
function findFreeLabel(name: string, taken: ReadonlySet<string>): string {
  const letters = Array.from(capitalize(name));
  const number = NUMBERED_NAME.exec(name)?.[2];
  let label = number ? letters.slice(0, 2).join('') + number : shortName(name);
  for (let count = 2; taken.has(label); count++) label = `${letters[0]}${count}`;
  return label;
}

/** The short form of each name. Names whose short forms collide use the word in which they differ, or else a number. */
export function distinctShortNames(names: readonly string[]): Map<string, string> {
  const groups = group(new Set(names), shortName);
  const taken = new Set([...groups].filter(([, alike]) => alike.length === 1).map(([short]) => short));
  const result = new Map<string, string>();
  for (const [short, alike] of groups) {
    if (alike.length === 1) {
      result.set(alike[0], short);
      continue;
    }
    for (const [index, rest] of withoutSharedWords(alike).entries()) {
      const label = findFreeLabel(rest, taken);
      taken.add(label);
      result.set(alike[index], label);
    }
  }
  return result;
}

/** Truncates a name, keeping a final number and the words in which it differs from the other `names`. */
export function truncateName(name: string, names: readonly string[], width: number, font: Font = {}): string {
  const plain = truncate(name, width, font);
  if (plain === name || plain === '') return plain;
  const withoutEllipsis = plain.slice(0, -1);
  const alike = names.filter((other) => other !== name && other.startsWith(withoutEllipsis));
  if (alike.length === 0) return plain;
  const suffix = NUMBER_SUFFIX.exec(name)?.[0] ?? '';
  // Other names would be cut to the same text, so the shared words give way: "…north 2" for "Research team north 2".
  const stems = [...new Set([name, ...alike].map((one) => one.replace(NUMBER_SUFFIX, '')))];
  const [ownStem] = stems;
  const distinctPart = stems.length > 1 ? withoutSharedWords(stems)[0] : ownStem;
  const text = distinctPart === ownStem ? ownStem : `…${distinctPart}`;
  return truncate(text, width - textWidth(suffix, font), font) + truncate(suffix, width, font);
}
