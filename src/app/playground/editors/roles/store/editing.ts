/** Applies an edit of the table of roles to the Playground. Each one restarts the run, as one step of Undo. */
import { customWorkflowOf } from '../../../../../document/customWorkflow.ts';
import { controlsOf } from '../../../../../document/presentation.ts';
import type { Choice, Scenario } from '../../../../../engine/contract/scenario.ts';
import type { Workflow } from '../../../../../engine/contract/workflow.ts';
import { patterns } from '../../../../../engine/contract/workflowPatterns.ts';
import { hasAccuracy, type StrongFor } from '../../../../../engine/contract/workflowRates.ts';
import { listWorkflowControls } from '../../../../../document/workflowControls.ts';
import { type Catalog, findParameter } from '../../../../../document/parameters.ts';
import type { PlaygroundController } from '../../../store/controller.ts';
import { acceptedSettings } from '../../../store/state.ts';
import { withModelsOf } from './rates.ts';

export type Edit = (latest: Workflow) => Workflow;

/** The workflow as the table shows it: each node with the model that it runs with. */
export function readWorkflow(catalog: Catalog, scenario: Scenario): Workflow {
  const valueOf = (key: string): unknown => findParameter(catalog, scenario, `environment.${key}`)?.value;
  const pattern = valueOf('pattern');
  if (pattern !== 'custom') return patterns[pattern as keyof typeof patterns];
  const workflow: Workflow = JSON.parse(customWorkflowOf(scenario) || String(valueOf('graph')));
  return withModelsOf(workflow, valueOf('strongFor') as StrongFor);
}

const listModels = ({ nodes }: Workflow): string =>
  JSON.stringify(Object.keys(nodes).filter((name) => nodes[name].model === 'strong'));

/** Shows the sliders that an edit has made useful, such as the width with the first copies. */
function showNewControls(controller: PlaygroundController, before: Workflow, after: Workflow): void {
  const { catalog, document } = controller.state;
  const [had, needs] = [before, after].map(listWorkflowControls);
  const shown = controlsOf(catalog, document);
  const isNew = (path: string): boolean => !had.includes(path) && !shown.includes(path);
  const others = shown.filter((path) => !had.includes(path) && !needs.includes(path));
  if (String(had) !== String(needs))
    controller.setView({
      controls: [...needs.filter((path) => isNew(path) || shown.includes(path)), ...others],
    });
}

export function editWorkflow(controller: PlaygroundController, edit: Edit): Promise<void> {
  return controller.edit(async (active) => {
    const settings = acceptedSettings(controller.state);
    const before = readWorkflow(controller.state.catalog, settings);
    const after = edit(before);
    if (JSON.stringify(after) === JSON.stringify(before)) return;
    const environment: Choice = { ...settings.environment, pattern: 'custom', graph: JSON.stringify(after) };
    // Otherwise `strongFor` would overrule the model that was just chosen, or stay in force without its control.
    if (listModels(after) !== listModels(before) || !hasAccuracy(after)) delete environment.strongFor;
    await active.restart({ ...settings, environment });
    showNewControls(controller, before, after);
  });
}
