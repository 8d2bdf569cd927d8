import { type KeyboardEvent, type PointerEvent, type ReactNode, useRef, useState } from 'react';
import { showError } from '../../../common/store/errors.ts';
import { applyEdit, moveItems, removeItems } from './store/edits.ts';
import { isMovable, type ScheduledItem } from './store/items.ts';
import { announce } from '../../../common/store/announce.ts';
import { textWidth } from '../../../views/drawing/draw/text.ts';
import { useController } from '../../context.ts';
import { formatSeconds, snapTime, timeStep } from './seconds.ts';

/** The leader's place was vacant. The crash of an agent that was already down still keeps it down for its period. */
const hasNoTarget = ({ hasFailed, commands }: ScheduledItem): boolean =>
  hasFailed === true && commands[0].role !== undefined;

/** A pointer that moves less than this has clicked. */
const DRAG_PIXELS = 4;
const LABEL_FONT = { size: 12 };
/** The pin and the gap before the next one. */
const PIN_PIXELS = 24;
const MAX_NAMED_ITEMS = 4;
const HINT = 'Drag or use the arrow keys to move. Click or press Enter to edit, and Delete to remove.';

const stepsPerKey: Record<string, number> = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };

interface ScheduleMarkerProps {
  /** In order of time. They move and are deleted together. */
  items: readonly ScheduledItem[];
  /** The time at the right end of the track. */
  trackEnd: number;
  trackWidth: number;
  /** The time of the next marker, where this one's label must end. */
  nextTime?: number;
  isAlone: boolean;
  isPast: boolean;
  /** Reports the items of the focused marker, which the track then keeps in one marker. */
  onHold(keys: readonly string[]): void;
  /** Absent where the timeline cannot be edited. */
  onEdit?(key: string): void;
}

function joinLabels(labels: readonly string[]): string {
  const unique = [...new Set(labels)];
  const more = unique.length - MAX_NAMED_ITEMS;
  return unique.slice(0, MAX_NAMED_ITEMS).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

/** "12 s", or for one item that ends, "12 s, for 3 s". */
function describeTiming(items: readonly ScheduledItem[], time: number): string {
  const [{ time: start, end = Infinity }] = items;
  const isPeriod = items.length === 1 && end < Infinity;
  return isPeriod ? `${formatSeconds(time)}, for ${formatSeconds(end - start)}` : formatSeconds(time);
}

/** Whether the label goes to the left of a pin at `time`, and the pixels that it may take. */
function placeLabel(
  { trackEnd, trackWidth, nextTime = trackEnd, isAlone }: ScheduleMarkerProps,
  time: number,
  isDragged: boolean,
): { isFlipped: boolean; room: number } {
  // A dragged marker may cover its neighbours.
  const isFlipped = (isAlone || isDragged) && time > trackEnd / 2;
  const rightLimit = isDragged ? trackEnd : nextTime;
  const seconds = isFlipped ? time : rightLimit - time;
  return { isFlipped, room: (seconds * trackWidth) / trackEnd - PIN_PIXELS };
}

/** A pin on the timeline, with a bar for each item that lasts. It is hollow until the playhead reaches it. */
export function ScheduleMarker(props: ScheduleMarkerProps): ReactNode {
  const { items, trackEnd, trackWidth, isPast, onHold, onEdit } = props;
  const controller = useController();
  const [first] = items;
  const pressedX = useRef<number | null>(null);
  const wasDragged = useRef(false);
  const [draggedTime, setDraggedTime] = useState<number | null>(null);
  const time = draggedTime ?? first.time;
  const labels = items.map((item) => (isPast ? item.pastLabel : item.label));
  const label = joinLabels(labels);
  const when = describeTiming(items, time);

  /** Successive moves with the same `undoKey`, as by the arrow keys, are one undo step. */
  function moveTo(target: number, undoKey?: string): void {
    if (target === first.time || !items.some(isMovable)) return;
    announce(`Moved to ${formatSeconds(target)}: ${label}.`);
    applyEdit(controller, moveItems(items, target - first.time), undoKey).catch(showError);
  }

  /** The time to which the pointer has dragged the pin, or null if it is not dragging. */
  function followPointer({ clientX }: PointerEvent): number | null {
    if (pressedX.current === null || !items.some(isMovable)) return null;
    const pixels = clientX - pressedX.current;
    wasDragged.current ||= Math.abs(pixels) >= DRAG_PIXELS;
    if (!wasDragged.current) return null;
    return Math.min(trackEnd, snapTime(first.time + (pixels * trackEnd) / trackWidth, trackEnd));
  }

  function endDrag(): void {
    pressedX.current = null;
    setDraggedTime(null);
  }

  function handleKey(event: KeyboardEvent<HTMLElement>): void {
    const { key, shiftKey, currentTarget } = event;
    if (key in stepsPerKey) {
      const seconds = stepsPerKey[key] * (shiftKey ? 10 : 1) * timeStep(trackEnd);
      moveTo(Math.min(trackEnd, snapTime(first.time + seconds, trackEnd)), first.key);
    } else if (key === 'Delete' || key === 'Backspace') {
      // The marker is about to disappear, so the focus moves to the timeline's slider.
      currentTarget.closest('.transport-timeline')?.querySelector('input')?.focus();
      announce(`Deleted: ${label}.`);
      applyEdit(controller, removeItems(items)).catch(showError);
    } else if (key === 'Enter') onEdit?.(first.key);
    else if (key === 'Escape' && draggedTime !== null) endDrag();
    else return;
    event.preventDefault();
  }

  // The attributes that make the pin a slider, where the timeline can be edited.
  const editing = onEdit && {
    role: 'slider',
    tabIndex: 0,
    'aria-label': label,
    'aria-valuemin': 0,
    'aria-valuemax': trackEnd,
    'aria-valuenow': time,
    'aria-valuetext': when,
    onFocus: () => onHold(items.map(({ key }) => key)),
    onBlur: () => onHold([]),
    onKeyDown: handleKey,
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      pressedX.current = event.clientX;
      wasDragged.current = false;
    },
    onPointerMove: (event: PointerEvent) => setDraggedTime(followPointer(event)),
    onPointerUp(event: PointerEvent) {
      // `draggedTime` can lag behind, because React renders pointer moves later than they happen.
      const target = followPointer(event);
      if (target !== null) moveTo(target);
      endDrag();
    },
    onPointerCancel: endDrag,
    onClick: () => !wasDragged.current && onEdit(first.key),
  };

  const percent = (seconds: number): string => `${(100 * seconds) / trackEnd}%`;
  const isDragged = draggedTime !== null;
  const { isFlipped, room } = placeLabel(props, time, isDragged);
  // The first text that fits is shown. If none does, the label is left to screen readers.
  const brief = `${labels[0]} +${items.length - 1}`;
  const names = new Set(labels).size > 2 ? [brief] : [label, brief];
  const texts = isDragged ? [when] : names;
  const text = texts.find((candidate) => textWidth(candidate, LABEL_FONT) <= room);
  return (
    <>
      {items.map((item) => {
        // During a drag, all bars shift as far as the pin.
        const start = item.time + time - first.time;
        const seconds = Math.min(trackEnd - start, (item.end ?? item.time) - item.time);
        const style = { left: percent(start), width: percent(seconds) };
        return (
          seconds > 0 &&
          !hasNoTarget(item) && <span key={item.key} className="schedule-period" style={style} />
        );
      })}
      <span
        className="schedule-marker"
        data-past={isPast}
        data-flipped={isFlipped}
        data-dragged={isDragged}
        style={isFlipped ? { right: percent(trackEnd - time) } : { left: percent(time) }}
        title={`${label} at ${when}.${onEdit ? ` ${HINT}` : ''}`}
        {...editing}
      >
        <span className="schedule-pin" data-count={items.length > 1 ? items.length : undefined} />
        <span className={text ? 'schedule-label' : 'visually-hidden'} style={{ maxWidth: room }}>
          {text ?? label}
        </span>
      </span>
    </>
  );
}
