/**
 * Some rows of the Evidence page compare a whole list of values with a published one. This splits such a row into one
 * part per value, and looks for their names in the row's texts.
 */
import { type EvidenceRow, metricName } from './rows.ts';

/** Longer lists stay in the details. */
const MAX_UNNAMED_PARTS = 6;

export interface EvidencePart {
  label: string;
  expected: unknown;
  computed: unknown;
}

const isList = (value: unknown): value is unknown[] => Array.isArray(value);

/** The names in a text such as "k = 1 to 5", "acuity levels 1 to 5" or "for 1,2,3,infinite workers". */
function readSequenceNames(metric: string): string[] {
  // The name is a symbol with its equals sign ("k ="), or a plural without its "s".
  const range = /\b(\w =|\w{1,20}(?=s))s? (\d{1,2}) to (\d{1,2})\b/.exec(metric);
  if (range) {
    const [, name, first, last] = range;
    return Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => `${name} ${Number(first) + i}`);
  }
  const list = /for ([\w,]{1,40}) (\w{1,20})$/.exec(metric);
  if (!list) return [];
  const [, values, noun] = list;
  return values.split(',').map((value) => `${noun}: ${value}`);
}

/** The names in a reading such as "Simulated: one answer 77.5, 3 answers 81. Measured: …". */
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
    readSequenceNames(metric),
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
