/** Splits a comparison of several values into named rows. */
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
  const range = /\b(\w =|\w{1,20}(?=s))s? (\d{1,2}) to (\d{1,2})\b/.exec(metric);
  if (range) {
    const [, name, first, last] = range;
    return Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => `${name} ${Number(first) + i}`);
  }
  const list = /for ([\w,]{1,40}) (\w{1,20})$/.exec(metric);
  return list ? list[1].split(',').map((value) => `${list[2]}: ${value}`) : [];
}

/** The names in a reading such as "Simulated: one answer 77.5, 3 answers 81. Measured: …". */
function readResultNames(reading = ''): string[] {
  const results = /^Simulated: (.*?)\. Measured/.exec(reading)?.[1];
  return results?.split(', ').map((result) => result.replace(/ \S+$/, '')) ?? [];
}

/** Empty for a single value, and for a long list without names. */
export function splitComparison(row: EvidenceRow): EvidencePart[] {
  const { expected, ours, parameters } = row;
  if (!isList(expected)) return [];
  const computed = isList(ours?.value) ? ours.value : [];
  // A published ranking lists names, from the lowest value to the highest.
  if (expected.every((item) => typeof item === 'string') && computed.length === expected.length)
    return expected.map((label, i) => ({
      label,
      expected: i === 0 ? 'lowest' : 'higher',
      computed: computed[i],
    }));
  if (computed.length !== expected.length) return [];
  const metric = metricName(row);
  // The first source that gives one name per value is used.
  const names = [
    readSequenceNames(metric),
    readResultNames(ours?.reading),
    metric.split(/; | \/ /),
    ...Object.values(parameters)
      .filter(isList)
      .filter((list) => list.every((item) => typeof item === 'string')),
  ].find(({ length }) => length === expected.length);
  if (!names && expected.length > MAX_UNNAMED_PARTS) return [];
  return expected.map((value, i) => ({
    label: names?.[i] ?? `${isList(value) ? 'row' : 'value'} ${i + 1}`,
    expected: value,
    computed: computed[i],
  }));
}
