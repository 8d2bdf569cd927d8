import { WORKFLOW_SCENARIO } from '../../input/workflow/scenario.ts';
import { preloadCatalog, preloadRuns } from '../session/client.ts';
import { preloadView } from './preloadView.ts';
import { callEditorOnce } from './store/editorClient.ts';

/** Fetches what the first picture of a pasted chart needs. Opening the chart reports a failure. */
export function preloadChart(): void {
  preloadCatalog();
  preloadRuns([{ scenario: WORKFLOW_SCENARIO, commands: [] }]);
  preloadView({ main: 'environment' });
  void Promise.allSettled([
    callEditorOnce((editor) => editor.preload(WORKFLOW_SCENARIO)),
    import('./PlaygroundPage.tsx'),
    import('./files/store/importing.ts'),
    import('./editors/roles/RoleTable.tsx'),
  ]);
}
