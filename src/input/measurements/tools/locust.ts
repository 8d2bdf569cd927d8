/** Reads the history that Locust writes with `--csv`: a row for each second, and with `--csv-full-history` for each endpoint. */
import { withoutColumns } from '../../tables/cells.ts';
import { isPercentileName } from '../names.ts';
import type { Tool } from './tool.ts';

const [USERS, RATE] = ['User Count', 'Requests/s'];

/** These identify a row, and would separate curves. */
const LABELS = new Set(['Timestamp', 'Type', 'Name']);

export const locust: Tool = {
  readTable(table) {
    const { names } = table;
    if (![USERS, RATE, 'Name', 'Failures/s'].every((name) => names.includes(name))) return null;
    const totals = table.rows.filter(({ cells }) => cells[names.indexOf('Name')] === 'Aggregated');
    if (totals.length === 0) return null;
    const results = names.filter((name) => isPercentileName(name) || name.startsWith('Total '));
    return {
      ...withoutColumns({ ...table, rows: totals }, (name) => LABELS.has(name)),
      units: new Map(names.filter(isPercentileName).map((name) => [name, 'ms'])),
      // Some take few values, and would pass for settings.
      roles: new Map(results.map((name) => [name, 'result'])),
      sizes: [USERS],
      value: { name: RATE, kind: 'rate' },
    };
  },
};
