import { type D3DragEvent, drag, range, select } from 'd3';
import { type KeyboardEvent, type ReactNode, useEffect, useId, useMemo, useRef } from 'react';
import { showNotice } from '../../common/store/notices.ts';
import type { CellPlace } from '../../../findings/map/map.ts';
import { describeCell } from '../../../findings/map/words.ts';
import { clamp, type Point } from '../drawing/draw/surface.ts';
import { useLatest } from '../drawing/useLatest.ts';
import { centreOf, type MapLayout } from './draw/layout.ts';

/** A finger takes the dot from this many pixels away. Further off, it scrolls the page or taps a cell. */
const FINGER_REACH = 28;

const STEPS: Partial<Record<string, CellPlace>> = {
  ArrowLeft: { row: 0, column: -1 },
  ArrowRight: { row: 0, column: 1 },
  ArrowUp: { row: -1, column: 0 },
  ArrowDown: { row: 1, column: 0 },
};

/** Lets a map set its two parameters. Every move of the dot ends with a release. */
export interface MapHandle {
  move(place: CellPlace): void;
  release(): void;
  /** Hears of a click on the dot's own cell, where other runs may not be yet. */
  gather?(place: CellPlace): void;
  /** Why the dot cannot go to a cell, if it cannot. */
  explainRefusal?(place: CellPlace): string | undefined;
}

interface MapCellsProps {
  layout: MapLayout;
  /** CSS pixels per drawing unit. */
  scale: number;
  dot?: CellPlace;
  /** The id of the map's description. */
  describedBy: string;
  handle?: MapHandle;
}

/** A map's cells as one control: a single tab stop, whose dot follows the arrow keys, a click or a drag. */
export function MapCells({ layout, scale, dot, describedBy, handle }: MapCellsProps): ReactNode {
  const { map, grid, findRect } = layout;
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  const [rows, columns] = [map.rows.ticks.length, map.columns.ticks.length];
  const names = useMemo(
    () => map.cells.map((own, row) => own.map((_, column) => describeCell(map, { row, column }))),
    [map],
  );

  const isDot = ({ row, column }: CellPlace): boolean => row === dot?.row && column === dot.column;
  const isInside = ({ row, column }: CellPlace): boolean => map.cells[row]?.[column] !== undefined;
  function moveTo({ row, column }: CellPlace): void {
    const place = { row: clamp(row, 0, rows - 1), column: clamp(column, 0, columns - 1) };
    if (!isDot(place) && !handle?.explainRefusal?.(place)) handle?.move(place);
  }
  function jumpTo(place: CellPlace): void {
    const text = handle?.explainRefusal?.(place);
    if (text) return showNotice({ id: 'map cell', text });
    moveTo(place);
    handle?.release();
  }
  function choose(place: CellPlace): void {
    if (isDot(place) && !handle?.explainRefusal?.(place)) handle?.gather?.(place);
    else jumpTo(place);
  }
  function step(event: KeyboardEvent): void {
    const by = STEPS[event.key];
    if (!by || event.altKey || event.metaKey) return;
    event.preventDefault();
    if (!dot) return jumpTo({ row: rows - 1, column: 0 });
    const ahead = range(1, rows + columns)
      .map((steps) => ({ row: dot.row + steps * by.row, column: dot.column + steps * by.column }))
      .filter(isInside);
    jumpTo(ahead.find((place) => !handle?.explainRefusal?.(place)) ?? ahead.at(0) ?? dot);
  }

  const latest = useLatest({
    follow: ({ x, y }: Point): void =>
      moveTo({
        row: Math.floor((rows * y) / scale / grid.height),
        column: Math.floor((columns * x) / scale / grid.width),
      }),
    release: () => handle?.release(),
    isNearDot({ clientX, clientY }: Touch, box: DOMRect): boolean {
      if (!dot) return false;
      const { x, y } = centreOf(findRect(dot));
      const [left, top] = [box.x + (x - grid.x) * scale, box.y + (y - grid.y) * scale];
      return Math.hypot(clientX - left, clientY - top) <= FINGER_REACH;
    },
  });
  useEffect(() => {
    const element = list.current;
    if (!element) return undefined;
    let isHeld = false;
    function letGo(): void {
      if (isHeld) latest.current.release();
      isHeld = false;
    }
    const behaviour = drag<HTMLDivElement, unknown>()
      .container(element)
      .filter((event: MouseEvent | TouchEvent) =>
        'touches' in event
          ? latest.current.isNearDot(event.touches[0], element.getBoundingClientRect())
          : event.button === 0 && !event.ctrlKey,
      )
      .on('start', () => (isHeld = true))
      .on('start.follow drag', (event: D3DragEvent<HTMLDivElement, unknown, unknown>) => {
        if (isHeld) latest.current.follow(event);
      })
      .on('end', letGo);
    // D3 would keep every touch from scrolling.
    select(element).call(behaviour).style('touch-action', null);
    // A map that is removed in mid-drag lets go.
    return () => {
      select(element).on('.drag', null);
      letGo();
    };
  }, [latest]);

  return (
    <div
      ref={list}
      className="sweep-cells"
      style={{
        left: grid.x * scale,
        top: grid.y * scale,
        width: grid.width * scale,
        height: grid.height * scale,
        gridTemplateColumns: `repeat(${columns}, 1fr)`,
      }}
      data-rows={rows}
      role="listbox"
      aria-label="Map cells"
      aria-describedby={describedBy}
      aria-readonly={!handle}
      aria-activedescendant={dot && `${id}-${dot.row}-${dot.column}`}
      tabIndex={0}
      onKeyDown={step}
    >
      {names.flatMap((own, row) =>
        own.map((name, column) => (
          // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/interactive-supports-focus -- the list has the focus
          <div
            key={`${row}-${column}`}
            id={`${id}-${row}-${column}`}
            className="sweep-cell"
            role="option"
            title={name}
            aria-label={name}
            aria-selected={isDot({ row, column })}
            onClick={() => choose({ row, column })}
          />
        )),
      )}
    </div>
  );
}
