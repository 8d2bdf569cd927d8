import type { DataKind } from '../../input/kinds.ts';
import { connect } from '../session/connections.ts';
import { callEditorOnce } from './store/editorClient.ts';

/** Fetches the code that opens a data file, in the page and in both workers. Opening the file reports a failure. */
export function preloadImport(kind?: DataKind): void {
  void Promise.allSettled([
    callEditorOnce((editor) => editor.preloadReader(kind)),
    connect('session').call((service) => service.preloadReaders()),
    import('./files/store/importing.ts'),
  ]);
}
