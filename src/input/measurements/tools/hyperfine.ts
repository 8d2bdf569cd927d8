/** Reads the results of the command-line benchmark tool hyperfine from its JSON, CSV, Markdown or console output. */
import { isObject, type JsonObject } from '../../../engine/contract/values.ts';
import { type CellTable, describeFailures, tableOfRecords } from '../../tables/cells.ts';
import { objectsIn, tableOfObjects } from '../../tables/json.ts';
import type { Tool } from './tool.ts';

const TIMES = ['mean', 'stddev', 'median', 'user', 'system', 'min', 'max'];

const inSeconds = (table: CellTable): CellTable => ({
  ...table,
  units: new Map(TIMES.map((name) => [name, 's'])),
  value: { name: 'mean', kind: 'time' },
});

/** Gives each parameter the column that it has in hyperfine's CSV. */
function flattenParameters({ parameters, ...result }: JsonObject): JsonObject {
  const entries = Object.entries(isObject(parameters) ? parameters : {});
  return { ...result, ...Object.fromEntries(entries.map(([name, value]) => [`parameter_${name}`, value])) };
}

export const hyperfine: Tool = {
  readJson(json) {
    const results = objectsIn(isObject(json) && json.results);
    if (results.length === 0 || !results.every((result) => 'command' in result && 'mean' in result))
      return null;
    const failed = results.filter(
      ({ exit_codes: codes }) => Array.isArray(codes) && codes.some((code) => code !== 0),
    );
    const table = tableOfObjects(results.filter((result) => !failed.includes(result)).map(flattenParameters));
    const failedCommands = failed.map(({ command }) => String(command));
    return inSeconds({ ...table, warnings: describeFailures(failedCommands, 'commands') });
  },

  readTable(table) {
    const { names } = table;
    if (['command', ...TIMES].every((name) => names.includes(name))) return inSeconds(table);
    const isMarkdown = names[0] === 'Command' && names[1]?.startsWith('Mean [') && names.includes('Relative');
    return isMarkdown ? { ...table, value: { name: names[1], kind: 'time' } } : null;
  },

  readText(lines) {
    // A line "Benchmark 1: ./pack -j 4" is followed by "Time (mean ± σ): 1.204 s ± 0.031 s".
    const records = lines.flatMap((text, i) => {
      const command = /^Benchmark #?\d+: (.*)/.exec(text)?.[1];
      const time = command && /^\s*Time \((?:mean|abs)[^)]*\):\s+(\S+ \S+)/.exec(lines[i + 1] ?? '')?.[1];
      return command && time
        ? [{ line: i + 2, fields: new Map(Object.entries({ command, mean: time })) }]
        : [];
    });
    return records.length > 0 ? { ...tableOfRecords(records), value: { name: 'mean', kind: 'time' } } : null;
  },
};
