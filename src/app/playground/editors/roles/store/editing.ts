/** Applies an edit of the table of roles to the Playground. Each one restarts the run, as one step of Undo. */
import type { PlaygroundDocument } from '../../../../../content/schema/document.ts';
import { withoutRun } from '../../../../../document/comparison.ts';
import { customWorkflowOf, workflowFactsOf } from '../../../../../document/customWorkflow.ts';
import { controlsOf } from '../../../../../document/presentation.ts';
import type { Value } from '../../../../../engine/contract/params.ts';
import type { Choice, Scenario } from '../../../../../engine/contract/scenario.ts';
import { withStrongCatches } from '../../../../../engine/contract/strongCatches.ts';
import type { Workflow } from '../../../../../engine/contract/workflow.ts';
import { patterns } from '../../../../../engine/contract/workflowPatterns.ts';
import {
  hasAccuracy,
  listStrongRoles,
  namesMissingRole,
  type StrongFor,
} from '../../../../../engine/contract/workflowRates.ts';
import { listWorkflowControls } from '../../../../../document/workflowControls.ts';
import { type Catalog, findParameter } from '../../../../../document/parameters.ts';
import { withModelsOf } from '../../../../../input/workflow/nodeKinds.ts';
import type { PlaygroundController } from '../../../store/controller.ts';
import { acceptedSettings } from '../../../store/state.ts';

export type Edit = (latest: Workflow) => Workflow;

/** The workflow as the table shows it: each node with the model that it runs with. */
export function readWorkflow(catalog: Catalog, scenario: Scenario): Workflow {
  const valueOf = (key: string): unknown => findParameter(catalog, scenario, `environment.${key}`)?.value;
  const pattern = valueOf('pattern');
  if (pattern !== 'custom') return patterns[pattern as keyof typeof patterns];
  const workflow: Workflow = JSON.parse(customWorkflowOf(scenario) || String(valueOf('graph')));
  const caught = withStrongCatches(workflow, Number(valueOf('strongCatches')));
  return withModelsOf(caught, valueOf('strongFor') as StrongFor);
}

/** Whether `strongFor` still gives the strong model to the nodes that the edited table marks, and to no others. */
const agrees = (workflow: Workflow, strongFor: StrongFor = 'marked'): boolean =>
  !namesMissingRole(workflow, strongFor) &&
  JSON.stringify(listStrongRoles(workflow, strongFor)) ===
    JSON.stringify(listStrongRoles(workflow, 'marked'));

/** A run that was ticked for a role goes when that role does. */
function withoutLostRoles(catalog: Catalog, document: PlaygroundDocument): PlaygroundDocument {
  const lost = document.pinned.findLastIndex(({ scenario: { environment } }) => {
    const workflow = workflowFactsOf(environment)?.workflow;
    return workflow && namesMissingRole(workflow, (environment.strongFor ?? 'marked') as StrongFor);
  });
  return lost < 0 ? document : withoutLostRoles(catalog, withoutRun(catalog, document, lost + 1));
}

/** Shows the sliders that an edit has made useful, such as the width with the first copies. */
function withNewControls(
  catalog: Catalog,
  document: PlaygroundDocument,
  before: Workflow,
  after: Workflow,
): PlaygroundDocument {
  const [had, needs] = [before, after].map(listWorkflowControls);
  if (String(had) === String(needs)) return document;
  const shown = controlsOf(catalog, document);
  const others = shown.filter((path) => !had.includes(path) && !needs.includes(path));
  const controls = [...needs.filter((path) => !had.includes(path) || shown.includes(path)), ...others];
  return { ...document, view: { ...document.view, controls } };
}

/** `values` are parameters of the environment that change in the same step. */
export function editWorkflow(
  controller: PlaygroundController,
  edit: Edit,
  values: Record<string, Value> = {},
): Promise<void> {
  return controller.restartAs((state) => {
    const settings = acceptedSettings(state);
    const before = readWorkflow(state.catalog, settings);
    const after = edit(before);
    if (JSON.stringify(after) === JSON.stringify(before) && Object.keys(values).length === 0)
      return undefined;
    const environment: Choice = {
      ...settings.environment,
      ...values,
      pattern: 'custom',
      graph: JSON.stringify(after),
    };
    // The graph now holds its value.
    delete environment.strongCatches;
    // Otherwise `strongFor` would overrule the model that was just chosen, or stay in force without its control.
    if (!agrees(after, environment.strongFor as StrongFor | undefined) || !hasAccuracy(after))
      delete environment.strongFor;
    return {
      scenario: { ...settings, environment },
      adapt: (revised) =>
        withNewControls(state.catalog, withoutLostRoles(state.catalog, revised), before, after),
    };
  });
}
