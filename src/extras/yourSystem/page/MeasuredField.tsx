import { type ReactNode, useEffect, useId } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { DraftInput } from '../../../app/common/controls/DraftInput.tsx';
import { useController } from '../../../app/playground/context.ts';
import { reviseTable, sheetStore, shownMeasured, shownSystem } from './store/editing.ts';
import { exampleOf, parseMeasured } from './store/measuredEntries.ts';
import { type Work, workOf } from './store/steps/table.ts';
import { useOffersAllControls } from '../../../app/playground/host.ts';
import './stepTable.css';

/** How often a link has asked for the field since it was last closed. */
const requestStore = createStore(() => 0);

const useWork = (): Work => useStore(useController().store, (state) => workOf(shownSystem(state).process));

/** What the page offers for measurements. With arrivals it offers nothing, because their output is the demand. */
export function useMeasuredOffer(): 'link' | 'field' | undefined {
  const hasMeasured = useStore(useController().store, shownMeasured) !== undefined;
  const isRequested = useStore(requestStore) > 0;
  const work = useWork();
  if (!useOffersAllControls() || work === 'arrivals') return undefined;
  return hasMeasured || isRequested ? 'field' : 'link';
}

function requestField(): void {
  // A phone's table of steps covers the curve.
  if (sheetStore.getState() === 'steps') sheetStore.setState('picture');
  requestStore.setState((count) => count + 1);
}

/** Closes the field, unless the document has measurements. */
export const closeMeasuredField = (): void => requestStore.setState(0);

export function MeasuredLink({ children }: { children: string }): ReactNode {
  return (
    <button type="button" className="link process-measured-link" onClick={requestField}>
      {children}
    </button>
  );
}

/** `periodSeconds` is the period of the curve's axis. */
export function MeasuredField({ periodSeconds }: { periodSeconds: number }): ReactNode {
  const controller = useController();
  const text = useStore(controller.store, shownMeasured)?.text ?? '';
  const work = useWork();
  const requests = useStore(requestStore);
  const id = useId();
  useEffect(() => {
    if (requests > 0) document.getElementById(id)?.focus();
  }, [id, requests]);
  async function commit(typed: string): Promise<void> {
    const measured = parseMeasured(typed, work, periodSeconds);
    // An emptied field stays for as long as it has the focus.
    if (!measured) requestStore.setState(document.activeElement?.id === id ? 1 : 0);
    await reviseTable(controller, (table) => table, { view: { measured } });
    if (measured) closeMeasuredField();
  }
  return (
    <div
      className="process-measured"
      onBlur={({ target }) => {
        if (target instanceof HTMLInputElement && target.value === text && document.hasFocus())
          closeMeasuredField();
      }}
    >
      <label htmlFor={id}>
        Measured <small id={`${id}-meaning`}>{work === 'batch' ? 'whole batch' : 'finished tasks'}</small>
      </label>
      <DraftInput
        id={id}
        name="Measured"
        describedBy={`${id}-meaning`}
        className="process-field"
        text={text}
        placeholder={`such as ${exampleOf(work)}`}
        readAs={work}
        onCommit={commit}
      />
    </div>
  );
}
