/** Which of a prediction's options an answer stands for, after the author has edited them. */
import type { Prediction } from '../../../teaching/lessons/lesson.ts';
import { type Answer, SKIPPED } from './progress.ts';

/** Punctuation before a digit stays, because it tells 1.5 from 15 and -5 from 5. */
const simplify = (text: string): string =>
  text
    .toLowerCase()
    .replace(/\p{P}(?!\d)/gu, '')
    .replace(/\s+/g, '');

/** The position of `text`, or else of the only text that differs from it just in case and punctuation. */
function findText(texts: readonly string[], text: string): number | undefined {
  if (texts.includes(text)) return texts.indexOf(text);
  const alike = texts.filter((other) => simplify(other) === simplify(text));
  return alike.length === 1 ? texts.indexOf(alike[0]) : undefined;
}

/** The position among `options` of each earlier option whose words leave no doubt. */
function matchOptions(earlier: readonly string[], options: readonly string[]): (number | undefined)[] {
  return earlier.map((text) => {
    const at = findText(options, text);
    return at !== undefined && earlier[findText(earlier, options[at]) ?? -1] === text ? at : undefined;
  });
}

/** The options that only the earlier version has, and those that only the present one has. */
export function compareOptions(
  { options: earlier }: Prediction,
  { options }: Prediction,
): { removed: string[]; added: string[] } {
  const positions = matchOptions(earlier, options);
  return {
    removed: earlier.filter((_, at) => positions[at] === undefined),
    added: options.filter((_, at) => !positions.includes(at)),
  };
}

/** Follows an option through the author's rewordings. Null if it was removed, and undefined if nothing was declared. */
function followRewordings(text: string, { options, reworded = {} }: Prediction): number | null | undefined {
  const rest = Object.entries(reworded);
  let latest = text;
  for (let hops = 0; ; hops++) {
    const at = findText(
      rest.map(([before]) => before),
      latest,
    );
    if (at === undefined) return hops === 0 ? undefined : null;
    // Each is used once, so that a cycle ends.
    const [[, next]] = rest.splice(at, 1);
    if (next === null) return null;
    const position = findText(options, next);
    if (position !== undefined) return position;
    latest = next;
  }
}

/**
 * An answer's position among the present options, or undefined if its option is gone. It follows the option's words,
 * and then what the author has declared. In a lesson that declares nothing, it keeps its place unless options moved.
 */
export function findAnswer({ answer, options: earlier }: Answer, prediction: Prediction): number | undefined {
  if (answer === undefined || answer === SKIPPED || !earlier) return answer;
  const { options } = prediction;
  if (answer >= earlier.length) return SKIPPED;
  if (options[answer] === earlier[answer]) return answer;
  const positions = matchOptions(earlier, options);
  const found = positions[answer] ?? followRewordings(earlier[answer], prediction);
  if (found !== undefined) return found ?? undefined;
  const haveMoved =
    earlier.length !== options.length || positions.some((at, before) => (at ?? before) !== before);
  return haveMoved ? undefined : answer;
}
