/**
 * Recognizes a table in wide format, with a column for each run or system, for `reshape.ts`. A mark says whether an
 * attempt was correct, and a key is the right answer. For example, the header "task,run_1,run_2" has two runs,
 * "task,gpt-4o,claude" two models, and "task,cot_answer,cot_correct,direct_answer,direct_correct" two systems.
 */

import { findColumn, splitColumnNames } from '../delimited.ts';
import { countOf, listSome, quote } from '../report.ts';
import { cellsOf, type CellTable } from '../tables/cells.ts';
import type { Expansion } from './expansion.ts';
import { profileMarks } from './marks.ts';
import { isResultName, namesModels, REPEAT_WORDS } from './columnKinds.ts';
import { type AttemptColumns, findCandidates, NO_COLUMN, suitsRole, wordsOf } from './names.ts';

/** "pass@4" or "pass_at_4", whose number is not that of a run. */
const PASS_AT_K = /[@^]|pass.?(?:at.?)?\d/i;
const BETWEEN_LETTER_AND_DIGIT = /(?<=\p{L})(?=\d)/gu;
/** Captures an optional prefix, what the column holds, and an optional suffix: "cot_correct", "answer_direct". */
const SYSTEM_COLUMN =
  /^(?:(.{1,40}?)[ _.-])?((?:is.)?correct|passed|score|answer|pred(?:iction)?|response|output|tokens|cost)(?:[ _.-](.{1,40}))?$/i;

/** The two parts of a column name such as "seed2_correct". */
interface NameParts {
  /** What the column holds: "correct". Empty if the name does not say. */
  stem: string;
  /** The run, model or system that it belongs to: "2". */
  owner: string;
}

/** Splits "run_1", "Try B", "answer 3" or "seed2_correct". */
function splitRunName(name: string): NameParts | null {
  if (PASS_AT_K.test(name)) return null;
  const words = wordsOf(name.replace(BETWEEN_LETTER_AND_DIGIT, ' '));
  const runIndex = words.findIndex(
    (word, i) => /^\d+$/.test(word) || (/^[a-z]$/.test(word) && REPEAT_WORDS.includes(words[i - 1])),
  );
  if (runIndex < 0) return null;
  const stem = words.filter((word, i) => i !== runIndex && !REPEAT_WORDS.includes(word)).join(' ');
  // "choice_1" and "test_2" number options or tests, not runs.
  const holdsResult = isResultName(stem) && !/choice|option|test|judge/.test(stem);
  return stem === '' || holdsResult ? { stem, owner: words[runIndex] } : null;
}

/** "gpt-4o" or "Claude answer" as what it holds and which model it is. */
function splitModelName(name: string): NameParts | null {
  const [, owner = name, stem = ''] =
    /^(.+?)[ _.-]((?:is.)?correct|score|answer|prediction)$/i.exec(name) ?? [];
  return namesModels([owner]) ? { stem: stem.toLowerCase(), owner } : null;
}

/** "cot_correct" or "answer_direct" as what it holds and a word that may name a system. */
function splitSystemName(name: string): NameParts | null {
  const [, before, stem = '', after] = SYSTEM_COLUMN.exec(name) ?? [];
  const owner = before ?? after;
  return owner && !(before && after) ? { stem: stem.toLowerCase(), owner } : null;
}

/** Keeps the systems with both a mark and an answer. "format_correct" alone is a second mark, not a system "format". */
function keepWholeSystems<T extends NameParts>(members: readonly T[]): T[] {
  const has = (owner: string, role: 'correct' | 'answer'): boolean =>
    members.some((one) => one.owner === owner && suitsRole(one.stem, role));
  return members.filter(({ owner }) => has(owner, 'correct') && has(owner, 'answer'));
}

const SPLITTERS = { run: splitRunName, model: splitModelName, system: splitSystemName };

interface WideColumn extends NameParts {
  name: string;
  column: number;
}

/** Joins the columns with the same stem into one, with a cell for each of the `owners`. */
function stackByStem(
  { rows }: CellTable,
  members: readonly WideColumn[],
  owners: readonly string[],
  keys: readonly string[],
): Expansion['columns'] {
  return [...new Set(members.map(({ stem }) => stem))].flatMap((stem) => {
    const sources = owners.map((owner) => members.find((one) => one.stem === stem && one.owner === owner));
    if (sources.filter(Boolean).length < 2) return [];
    const values = rows.map(({ cells }) => sources.map((source) => (source && cells[source.column]) ?? ''));
    if (stem) return { name: stem, values };
    // A name such as "run_1" does not say what the cells are. If they look like marks, they are, unless the keys do
    // too, as in a yes-or-no task.
    const isMarks = profileMarks(values.flat()).isMarks && !profileMarks(keys).isMarks;
    return { name: isMarks ? 'correct' : 'prediction', values };
  });
}

/** Finds columns that hold the same thing for each run, model or other system. */
export function findWideColumns(
  table: CellTable,
  chosen: AttemptColumns,
  per: keyof typeof SPLITTERS,
): Expansion | null {
  const named = table.names.flatMap((name, column) => {
    const parts = SPLITTERS[per](name);
    return parts ? { ...parts, name, column } : [];
  });
  const members = per === 'system' ? keepWholeSystems(named) : named;
  const owners = [...new Set(members.map(({ owner }) => owner))];
  const isOneChosen = members.some(({ name }) => name === chosen.correct || name === chosen.answer);
  // A user who chose one of these columns wants that one read, not all of them stacked.
  if (owners.length < 2 || isOneChosen) return null;

  const chosenKey = table.names.indexOf(chosen.key ?? NO_COLUMN);
  const keyColumn = chosenKey >= 0 ? chosenKey : findCandidates(table.names, 'key').at(0);
  const keys = keyColumn === undefined ? [] : cellsOf(table, keyColumn);
  const columns = stackByStem(table, members, owners, keys);
  const holds = (role: 'correct' | 'answer'): boolean => columns.some(({ name }) => suitsRole(name, role));
  const canBeGraded = holds('correct') || (holds('answer') && keys.length > 0);
  if (!canBeGraded) return null;

  // Runs are repeats, but each model or system has to stay apart.
  if (per !== 'run') columns.push({ name: per, values: table.rows.map(() => owners) });
  const quoted = members.map(({ name }) => quote(name));
  const meaning = per === 'run' ? 'repeated attempts' : `the attempts of different ${per}s`;
  return {
    columns,
    replaced: members.map(({ column }) => column),
    note: `The columns ${listSome(quoted, 3)} were read as ${meaning}.`,
  };
}

/** Stacks the columns that the user listed, one per attempt. Each new column is named by its list. */
export function stackChosenColumns({ names, rows }: CellTable, chosen: AttemptColumns): Expansion | null {
  const lists = (['correct', 'answer'] as const).flatMap((role) => {
    const name = chosen[role] ?? NO_COLUMN;
    return name === NO_COLUMN
      ? []
      : { role, name, members: names.includes(name) ? [name] : splitColumnNames(name) };
  });
  if (lists.every(({ members }) => members.length < 2)) return null;
  const [first, second = first] = lists.map(({ members }) => members);
  if (first.length !== second.length)
    throw new RangeError(
      `answer: ${countOf(second.length, 'columns')}; expected ${first.length}, one for each column of marks`,
    );
  const sources = lists.map(({ role, members }) => members.map((name) => findColumn(names, name, role)));
  return {
    columns: lists.map(({ name }, list) => ({
      name,
      values: rows.map(({ cells }) => sources[list].map((column) => cells[column] ?? '')),
    })),
    replaced: sources.flat(),
    note: `The columns ${listSome(first.map(quote), 3)} were read as repeated attempts.`,
  };
}
