import { Trash2 } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { showError } from '../../../common/store/errors.ts';
import { applyEdit, moveItems, removeItems, setDuration } from './store/edits.ts';
import { isMovable, type ScheduledItem } from './store/items.ts';
import { describeOtherTargets } from '../../store/aliases.ts';
import { announce } from '../../../common/store/announce.ts';
import { DraftInput } from '../../../common/controls/DraftInput.tsx';
import { useController, usePlayground, useRunLabels } from '../../context.ts';
import { Dialog } from '../../../common/Dialog.tsx';
import { AddActionForm } from './AddActionForm.tsx';
import { FOREVER, formatSeconds, parseDuration, parseTime } from './seconds.ts';
import { useSchedule } from './useSchedule.ts';
import './schedule.css';

const MAX_ROWS = 200;

interface RowProps {
  item: ScheduledItem;
  /** Whether it is a fault that occurs again. */
  repeats: boolean;
  isChosen: boolean;
  onRemove(): void;
}

function Row({ item, repeats, isChosen, onRemove }: RowProps): ReactNode {
  const controller = useController();
  const row = useRef<HTMLTableRowElement>(null);
  const { label, time, end, fault } = item;
  const others = describeOtherTargets(usePlayground('runs'), useRunLabels(), item.commands.at(0));
  // The row gets the focus, not its field, which would open a phone's keyboard over the Delete button.
  useEffect(() => {
    if (isChosen) row.current?.focus();
  }, [isChosen]);
  return (
    <tr ref={row} tabIndex={isChosen ? -1 : undefined} aria-current={isChosen || undefined}>
      <th scope="row">
        {label}
        {fault && <span className="muted"> ({repeats ? 'periodic fault' : 'fault'})</span>}
        {item.hasFailed && <span className="muted"> ({item.pastLabel})</span>}
        {others && <span className="muted"> ({others})</span>}
      </th>
      <td>
        <DraftInput
          name={`Time: ${label}`}
          className="input"
          text={formatSeconds(time)}
          disabled={!isMovable(item)}
          onCommit={(text) => applyEdit(controller, moveItems([item], parseTime(text) - time))}
        />
      </td>
      <td>
        {end !== undefined && (
          <DraftInput
            name={`Duration: ${label}`}
            className="input"
            text={end === Infinity ? FOREVER : formatSeconds(end - time)}
            onCommit={(text) => applyEdit(controller, setDuration(item, parseDuration(text)))}
          />
        )}
      </td>
      <td>
        <button
          type="button"
          className="icon-button"
          aria-label={`Delete: ${label}`}
          title="Delete"
          onClick={onRemove}
        >
          <Trash2 />
        </button>
      </td>
    </tr>
  );
}

export interface ScheduleDialogProps {
  /** The item whose marker was clicked, or an empty text. */
  chosenKey: string;
  onClose(): void;
}

/** Lists what is on the timeline, and adds, moves and deletes it. */
export function ScheduleDialog({ chosenKey, onClose }: ScheduleDialogProps): ReactNode {
  const controller = useController();
  const { items, randomFaults } = useSchedule();
  const list = useRef<HTMLDivElement>(null);
  // A periodic fault has an item for each occurrence, but only one row.
  const occurrencesOf = (item: ScheduledItem): ScheduledItem[] =>
    item.fault ? items.filter(({ fault }) => fault === item.fault) : [item];
  const rows = items.filter((item) => occurrencesOf(item)[0] === item);
  const actions = items.filter(({ fault }) => !fault);

  function remove(removed: readonly ScheduledItem[], label: string): void {
    list.current?.focus();
    announce(`Deleted: ${label}.`);
    applyEdit(controller, removeItems(removed)).catch(showError);
  }

  return (
    <Dialog title="Schedule" className="schedule-dialog" onClose={onClose}>
      <AddActionForm takesFocus={chosenKey === ''} />
      <div ref={list} className="schedule-list" tabIndex={-1}>
        {rows.length === 0 && <p className="muted">Nothing is scheduled yet.</p>}
        {rows.length > 0 && (
          <table aria-label="On the timeline">
            <thead>
              <tr>
                <th>On the timeline</th>
                <th>At</th>
                <th>For</th>
                <th>
                  <span className="visually-hidden">Delete</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {rows.slice(0, MAX_ROWS).map((item) => (
                <Row
                  key={item.key}
                  item={item}
                  repeats={occurrencesOf(item).length > 1}
                  isChosen={occurrencesOf(item).some(({ key }) => key === chosenKey)}
                  onRemove={() => remove([item], item.label)}
                />
              ))}
            </tbody>
          </table>
        )}
        {rows.length > MAX_ROWS && (
          <p className="muted">{rows.length - MAX_ROWS} later ones are not listed.</p>
        )}
        {randomFaults.length > 0 && (
          <p className="muted">At random times, and so not shown in advance: {randomFaults.join(', ')}.</p>
        )}
      </div>
      <div className="schedule-footer">
        {actions.length > 1 && (
          <button type="button" className="button" onClick={() => remove(actions, 'all actions')}>
            Delete all actions
          </button>
        )}
        <button type="button" className="button" onClick={onClose}>
          Done
        </button>
      </div>
    </Dialog>
  );
}
