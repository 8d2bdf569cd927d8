import { WORKFLOW_SCENARIO } from '../../input/workflow/scenario.ts';
import { fetchModulesAhead } from '../../worker/fetchAhead.ts';
import { preloadCatalog, preloadRuns } from '../session/client.ts';
import { preloadImport } from './preloadImport.ts';
import { preloadView } from './preloadView.ts';

/** Fetches what the first picture of a pasted chart needs. Opening the chart reports a failure. */
export function preloadChart(): void {
  preloadImport('workflow');
  fetchModulesAhead([WORKFLOW_SCENARIO]);
  preloadCatalog();
  preloadRuns([{ scenario: WORKFLOW_SCENARIO, commands: [] }]);
  preloadView({ main: 'environment' });
  void Promise.allSettled([import('./PlaygroundPage.tsx'), import('./editors/roles/RoleTable.tsx')]);
}
