import { type KeyboardEvent, type ReactNode, useId } from 'react';
import type { Rect } from '../drawing/draw/surface.ts';

export interface SelectableCell {
  row: number;
  /** In CSS pixels. */
  rect: Rect;
  description: string;
  isSelected: boolean;
  select(): void;
}

/** A Map's cells, row by row, as one control: a single tab stop in which the arrow keys move the selection. */
export function MapCells({ cells }: { cells: readonly SelectableCell[] }): ReactNode {
  const id = useId();
  const selected = cells.findIndex(({ isSelected }) => isSelected);
  const columns = cells.filter(({ row }) => row === 0).length;

  function move(event: KeyboardEvent): void {
    const steps: Partial<Record<string, number>> = {
      ArrowLeft: -1,
      ArrowRight: 1,
      ArrowUp: -columns,
      ArrowDown: columns,
    };
    const step = steps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const next = selected < 0 ? 0 : selected + step;
    if (next >= 0) cells.at(next)?.select();
  }

  return (
    <div
      className="sweep-cells"
      role="listbox"
      aria-label="Map cells"
      aria-activedescendant={selected < 0 ? undefined : `${id}-${selected}`}
      tabIndex={0}
      onKeyDown={move}
    >
      {cells.map((cell, index) => (
        // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/interactive-supports-focus -- the list has the focus
        <div
          key={index}
          id={`${id}-${index}`}
          className="sweep-cell"
          role="option"
          style={{ left: cell.rect.x, top: cell.rect.y, width: cell.rect.width, height: cell.rect.height }}
          title={cell.description}
          aria-label={cell.description}
          aria-selected={cell.isSelected}
          onClick={() => cell.select()}
        />
      ))}
    </div>
  );
}
