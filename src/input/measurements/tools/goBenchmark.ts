import { type CellRecord, tableOfRecords } from '../../tables/cells.ts';
import type { Tool } from './tool.ts';

/** Go adds GOMAXPROCS to a benchmark's name, as in "BenchmarkGet-8", unless it is 1. */
const NAME_AND_PROCESSORS = /^(.*?)(?:-(\d{1,9}))?$/;

/** `results` alternates between a value and its unit, which becomes the name of a column. */
function readResult(fullName: string, packageName: string, results: readonly string[]): CellRecord {
  const fields: CellRecord = new Map(Object.entries({ Benchmark: fullName, pkg: packageName }));
  for (let at = 0; at + 1 < results.length; at += 2) fields.set(results[at + 1], results[at]);
  return fields;
}

/** A name's own last number, as in "keys-64", is no count of processors if another row extends that whole name. */
function separateProcessors(results: readonly CellRecord[]): void {
  const parts = results.map((fields) => NAME_AND_PROCESSORS.exec(fields.get('Benchmark') ?? '') ?? []);
  const stems = new Set(results.map((fields, i) => `${fields.get('pkg')} ${parts[i][1]}`));
  for (const [i, fields] of results.entries()) {
    const [fullName = '', name, processors = '1'] = parts[i];
    const isWholeName = stems.has(`${fields.get('pkg')} ${fullName}`);
    fields.set('Benchmark', isWholeName ? fullName : name).set('GOMAXPROCS', isWholeName ? '1' : processors);
  }
}

/** Reads the output of `go test -bench`: "BenchmarkGet/workers=4-8  1000  123 ns/op  45 B/op". */
export const goBenchmark: Tool = {
  readText(lines) {
    const records: { line: number; fields: CellRecord }[] = [];
    let packageName = '';
    for (const [i, text] of lines.entries()) {
      const [first, second, ...results] = text.trim().split(/\s+/);
      if (first === 'pkg:') packageName = second;
      const isResult = first.startsWith('Benchmark') && /^\d+$/.test(second) && results.includes('ns/op');
      if (isResult) records.push({ line: i + 1, fields: readResult(first, packageName, results) });
    }
    if (records.length === 0) return null;
    separateProcessors(records.map(({ fields }) => fields));
    // Also in a parallel benchmark, ns/op is the elapsed time over the operations of all goroutines.
    return { ...tableOfRecords(records), sizesIn: 'Benchmark', value: { name: 'ns/op', kind: 'time' } };
  },
};
