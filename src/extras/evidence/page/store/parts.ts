/**
 * Some rows of the Evidence page compare a whole list of values with a published one. This splits such a row into one
 * part per value, and looks for their names in the row's texts.
 */
import { type EvidenceRow, metricName } from './rows.ts';

/** A longer list without names is not split, and appears only in the row's unfolded details. */
const MAX_UNNAMED_PARTS = 6;

export interface EvidencePart {
  label: string;
  expected: unknown;
  computed: unknown;
}

const isList = (value: unknown): value is unknown[] => Array.isArray(value);

/** "k = 1 to 3" gives "k = 1", "k = 2" and "k = 3". "Acuity levels 1 to 2" gives "level 1" and "level 2". */
function readRangeNames(metric: string): string[] | undefined {
  // The name is a symbol with its equals sign ("k ="), or a plural without its "s".
  const range = /\b(?<name>\w =|\w{1,20}(?=s))s? (?<first>\d{1,2}) to (?<last>\d{1,2})\b/.exec(
    metric,
  )?.groups;
  if (!range) return undefined;
  const [first, last] = [Number(range.first), Number(range.last)];
  return Array.from({ length: last - first + 1 }, (_, i) => `${range.name} ${first + i}`);
}

/** "Time for 1,infinite workers" gives "workers: 1" and "workers: infinite". */
function readListNames(metric: string): string[] {
  const list = /for (?<values>[\w,]{1,40}) (?<noun>\w{1,20})$/.exec(metric)?.groups;
  return list ? list.values.split(',').map((value) => `${list.noun}: ${value}`) : [];
}

/** "Simulated: one answer 77.5, 3 answers 81. Measured: …" gives "one answer" and "3 answers". */
function readResultNames(reading = ''): string[] {
  const results = /^Simulated: (.*?)\. Measured/.exec(reading)?.[1];
  return results?.split(', ').map((result) => result.replace(/ \S+$/, '')) ?? [];
}

/** One name for each of `count` values, from the first of the row's texts that gives exactly that many. */
function findNames(row: EvidenceRow, count: number): string[] | undefined {
  const metric = metricName(row);
  const textLists = Object.values(row.parameters)
    .filter(isList)
    .filter((list) => list.every((item) => typeof item === 'string'));
  const candidates = [
    readRangeNames(metric) ?? readListNames(metric),
    readResultNames(row.ours?.reading),
    metric.split(/; | \/ /),
    ...textLists,
  ];
  return candidates.find(({ length }) => length === count);
}

/** Empty for a single value, and for a long list without names. */
export function splitComparison(row: EvidenceRow): EvidencePart[] {
  const { expected, ours } = row;
  const computed = isList(ours?.value) ? ours.value : [];
  if (!isList(expected) || computed.length !== expected.length) return [];
  // A published ranking lists names, from the lowest value to the highest.
  if (expected.every((item) => typeof item === 'string'))
    return expected.map((label, i) => ({
      label,
      expected: i === 0 ? 'lowest' : 'higher',
      computed: computed[i],
    }));
  const names = findNames(row, expected.length);
  if (!names && expected.length > MAX_UNNAMED_PARTS) return [];
  return expected.map((value, i) => ({
    label: names?.[i] ?? `${isList(value) ? 'row' : 'value'} ${i + 1}`,
    expected: value,
    computed: computed[i],
  }));
}
