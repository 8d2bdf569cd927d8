import type { StoreApi } from 'zustand/vanilla';
import { ownCommands } from '../../../document/settle.ts';
import type { Note } from '../../../engine/contract/frame.ts';
import { dismissNotice, showNotice } from '../../common/store/notices.ts';
import { readFailures, reportsNoEffect } from '../../session/failedCommands.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import type { PlaygroundState } from './state.ts';

const NOTICE_ID = 'failed-action';

/** Watches one session until the returned function is called, which also takes its notice away. */
function watchSession(store: StoreApi<PlaygroundState>, session: LiveSession): () => void {
  let latest: Note | undefined;
  let isShown = false;
  function check(): void {
    const { recording, commands } = session.data;
    const note = commands.length > 0 ? recording.notes.findLast(reportsNoEffect) : undefined;
    if (!note || note === latest) return;
    latest = note;
    const { document } = store.getState();
    const reason = ownCommands(document, { ...document, commands })
      .filter(({ time }) => time === note.time)
      .map(readFailures(recording))
      .find(Boolean);
    if (!reason) return;
    isShown = true;
    showNotice({ id: NOTICE_ID, text: `An action did nothing in this run. ${reason}.` });
  }
  check();
  const unsubscribe = session.subscribe(check);
  return () => {
    unsubscribe();
    if (isShown) dismissNotice(NOTICE_ID);
  };
}

/** Shows a notice when the current run reaches an action of the user's that does nothing there. */
export function reportFailedActions(store: StoreApi<PlaygroundState>): void {
  let stop: (() => void) | undefined;
  store.subscribe(({ session }, previous) => {
    if (session === previous.session) return;
    stop?.();
    stop = session ? watchSession(store, session) : undefined;
  });
}
