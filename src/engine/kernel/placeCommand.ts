import type { Command } from '../contract/command.ts';
import { show } from '../contract/values.ts';
import type { WorldContext } from './worldContext.ts';

/** Validates a `place` command. The module decides later whether that cell may change. */
export function validatePlace(world: WorldContext, { cell, cells, value: kind }: Command): string | null {
  const layer = world.layer('environment');
  const board = layer?.module.place && layer.module.board?.(layer.state, layer.host, layer.values);
  if (!board) return 'command.do: place; this scenario has no editable grid';
  const { placeable } = board;
  const count = board.cells.length;
  const isCell = (index = -1): boolean => Number.isInteger(index) && index >= 0 && index < count;
  if (cells === undefined) {
    if (!isCell(cell)) return `command.cell: ${show(cell)}; expected the number of a cell, 0 to ${count - 1}`;
  } else if (!Array.isArray(cells) || cells.length === 0 || cells.length > count || !cells.every(isCell))
    return `command.cells: ${show(cells)}; expected 1 to ${count} numbers of cells, each 0 to ${count - 1}`;
  return typeof kind === 'string' && placeable.includes(kind)
    ? null
    : `command.value: ${show(kind)}; expected ${placeable.join(', ')}`;
}

/** Applies a valid `place` command. */
export function place(world: WorldContext, { cell = 0, cells = [cell], value }: Command): void {
  const layer = world.layer('environment');
  for (const index of cells)
    layer?.module.place?.(layer.state, layer.host, layer.values, index, String(value));
}
