import type { Remote } from 'comlink';
import type { Editor } from '../../../worker/playground/editor.ts';
import { startEngineWorker } from '../../../worker/startEngineWorker.ts';
import { WorkerConnection } from '../../../worker/studies/connection.ts';
import { retryDownloads } from '../../common/store/retry.ts';

type Call<T> = (editor: Remote<Editor>) => Promise<T>;

let connection: WorkerConnection<Editor> | undefined;

/** For work that nobody has asked for yet. A failed download only rejects, and offers the user no retry. */
export function callEditorOnce<T>(call: Call<T>): Promise<T> {
  if (!connection || connection.isClosed) connection = new WorkerConnection(startEngineWorker('editor'));
  return connection.guard(call(connection.remote));
}

/** Calls the worker that parses links and files and edits scenarios. It starts on first use. */
export const callEditor = <T>(call: Call<T>): Promise<T> => retryDownloads(() => callEditorOnce(call));
