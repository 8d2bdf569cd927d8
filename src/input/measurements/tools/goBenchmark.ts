import { type CellRecord, tableOfRecords } from '../../tables/cells.ts';
import type { Tool } from './tool.ts';

/** `go test -bench`: "BenchmarkGet/workers=4-8  1000  123 ns/op  45 B/op". */
export const goBenchmark: Tool = {
  readText(lines) {
    let packageName = '';
    const records = lines.flatMap((text, i) => {
      const [name, iterations, ...results] = text.trim().split(/\s+/);
      if (name === 'pkg:') packageName = iterations;
      if (!name.startsWith('Benchmark') || !/^\d+$/.test(iterations) || !results.includes('ns/op')) return [];
      const fields: CellRecord = new Map(Object.entries({ Benchmark: name, pkg: packageName }));
      for (let at = 0; at + 1 < results.length; at += 2) fields.set(results[at + 1], results[at]);
      return [{ line: i + 1, fields }];
    });
    if (records.length === 0) return null;
    // The suffix is GOMAXPROCS. Go leaves it out where that is 1.
    for (const { fields } of records) {
      const [, name, processors = '1'] = /^(.*?)(?:-(\d{1,9}))?$/.exec(fields.get('Benchmark') ?? '') ?? [];
      fields.set('Benchmark', name).set('GOMAXPROCS', processors);
    }
    // Also in a parallel benchmark, ns/op is the elapsed time over the operations of all goroutines.
    return { ...tableOfRecords(records), sizesIn: 'Benchmark', value: { name: 'ns/op', kind: 'time' } };
  },
};
