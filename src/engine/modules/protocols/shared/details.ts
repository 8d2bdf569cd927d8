// Builds the lines and tables that the inspector shows for a protocol's agents and messages.

import type { Detail, TableDetail } from '../../../contract/inspection.ts';

const MAX_ROWS = 50;

/** One inspector line per entry, in order. Undefined values are left out. */
export function fields(entries: Record<string, string | number | boolean | undefined>): Detail[] {
  return Object.entries(entries).flatMap(([label, value]): Detail[] => {
    if (value === undefined) return [];
    if (typeof value === 'boolean') return [{ label, value: value ? 'yes' : 'no' }];
    return [{ label, value }];
  });
}

/** A table of the last `MAX_ROWS` items, or nothing if there are no items. */
export function tableOf<T>(
  label: string,
  columns: readonly string[],
  items: readonly T[],
  toRow: (item: T, index: number) => (string | number)[],
): TableDetail[] {
  if (items.length === 0) return [];
  const skipped = Math.max(0, items.length - MAX_ROWS);
  return [
    {
      label: skipped > 0 ? `${label} (last ${MAX_ROWS} of ${items.length})` : label,
      columns,
      rows: items.slice(skipped).map((item, i) => toRow(item, skipped + i)),
    },
  ];
}

export const formatAgent = (agent: number): string => (agent < 0 ? 'none' : `Agent ${agent}`);

/** The low 32 bits of a digest or block id, in hexadecimal. */
export const formatHash = (hash: number): string => (hash >>> 0).toString(16).padStart(8, '0');

/** Commands are opaque to protocols; an environment makes them readable by giving them a `text`. */
export function formatCommand({ command }: { command: unknown }): string {
  if (typeof command === 'string' || typeof command === 'number') return String(command);
  if (command === null || command === undefined) return 'no-op';
  return typeof command === 'object' && 'text' in command ? String(command.text) : 'command';
}

export const commandTable = (requests: readonly { command: unknown; via: number }[]): TableDetail[] =>
  tableOf('Commands', ['Submitted at', 'Command'], requests, (request) => [
    formatAgent(request.via),
    formatCommand(request),
  ]);
