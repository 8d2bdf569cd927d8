/** Guesses which column of a dataset is the target, the value to predict. `guessTarget` is the entry point. */
import { columnKey } from '../delimited.ts';
import { type Column, isClassLike } from './columns.ts';

export interface TargetGuess {
  column: Column;
  /** Why the column was chosen, if another one is plausible too. */
  reason?: string;
}

/** Names that can only mean the target. */
const EXPLICIT_NAME = /^(?:target|label|labels|classlabel|targetclass)$/;
/** Names that usually mean the target. */
const USUAL_NAME = /^(?:class|y|outcome|response)$/;
/** Things that people often predict. They count only in the first or last column. */
const FREQUENT_NAME =
  /^(?:species|survived|diagnosis|churn|churned|exited|default|fraud|isfraud|spam|result|quality|price|saleprice)$/;
/** Categories that are seldom the target, even if they are the only ones. */
const USUAL_FEATURE = /^(?:sex|gender)$/;
/** In fewer rows, class names do not repeat enough to be distinguished from free text. */
const MIN_ROWS_FOR_FREE_TEXT = 20;

export const isTargetName = (name: string): boolean =>
  [EXPLICIT_NAME, USUAL_NAME, FREQUENT_NAME].some((pattern) => pattern.test(columnKey(name)));

function findByName(candidates: readonly Column[]): TargetGuess | undefined {
  const keys = candidates.map(({ name }) => columnKey(name));
  const last = candidates.length - 1;
  // Next to "x", a "y" that is not last is a coordinate.
  const isUsual = (i: number): boolean =>
    USUAL_NAME.test(keys[i]) && (keys[i] !== 'y' || i === last || !keys.includes('x'));
  const explicit = keys.findLastIndex((key) => EXPLICIT_NAME.test(key));
  if (explicit >= 0) return { column: candidates[explicit] };
  const atEdge = [last, 0].find(isUsual);
  if (atEdge !== undefined) return { column: candidates[atEdge] };
  const frequent = [last, 0].find((i) => FREQUENT_NAME.test(keys[i]));
  if (frequent !== undefined) return { column: candidates[frequent], reason: 'its name' };
  // A last column of categories is a likelier target than a usual name in the middle.
  if (candidates[last].type === 'category') return undefined;
  const inMiddle = [...keys.keys()].findLast(isUsual);
  return inMiddle === undefined ? undefined : { column: candidates[inMiddle], reason: 'its name' };
}

function findByContents(candidates: readonly Column[], hasHeader: boolean): TargetGuess {
  const [first] = candidates;
  const last = candidates[candidates.length - 1];
  const categories = candidates.filter(({ type }) => type === 'category');
  const classLike = candidates.filter(isClassLike);
  const isLastBinary = isClassLike(last) && last.distinct === 2;
  const isLastOnlyCategory = isClassLike(last) && last.type === 'category' && categories.length === 1;
  const isLastOnlyClass = isLastBinary && last.type === 'number' && classLike.length === 1;
  if (isLastOnlyCategory || isLastOnlyClass) return { column: last };
  const [category] = categories;
  if (categories.length === 1 && !isLastBinary && !USUAL_FEATURE.test(columnKey(category.name)))
    return { column: category, reason: 'being the only column of categories' };
  // Many files of the UCI repository have no header and the class first.
  if (!hasHeader && classLike.length === 1 && classLike[0] === first)
    return { column: first, reason: 'being the only column with few values' };
  return { column: last, reason: 'its position' };
}

/** Chooses the column to predict, by its name, then by its contents, then by its position. */
export function guessTarget(columns: readonly Column[], hasHeader: boolean): TargetGuess {
  const usable = columns.filter(({ type }) => type === 'number' || type === 'category');
  const named = columns.findLast(({ name, type }) => type === 'text' && EXPLICIT_NAME.test(columnKey(name)));
  if (named) return { column: named };
  const last = columns.at(-1);
  const mayEndWithClasses = last?.type === 'text' && last.filled < MIN_ROWS_FOR_FREE_TEXT;
  if (mayEndWithClasses && usable.every(({ type }) => type === 'number'))
    return { column: last, reason: 'its position' };
  if (usable.length === 0)
    throw new RangeError('every column holds free text or identifiers; expected numbers or categories');
  return findByName(usable) ?? findByContents(usable, hasHeader);
}
