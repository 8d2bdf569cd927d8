/** Looks at a scenario's workflow. It may be large and is read on every frame, so it is parsed at most once. */
import type { Choice, Scenario } from '../engine/contract/scenario.ts';
import type { Amount, Workflow } from '../engine/contract/workflow.ts';

/** The JSON of the user's own workflow, or an empty text. */
export const customWorkflowOf = ({
  environment: { id, pattern, graph },
}: Pick<Scenario, 'environment'>): string =>
  id === 'workflow' && pattern === 'custom' && typeof graph === 'string' && /^\s*\{/.test(graph) ? graph : '';

export const hasAssumedKinds = (scenario: Scenario): boolean =>
  /"assumed": ?\[[^\]]{0,400}"kind"/.test(customWorkflowOf(scenario));

const hasOwnSpread = (time?: Amount): boolean =>
  typeof time === 'object' &&
  (time.variation !== undefined || Boolean(time.noise?.length) || Boolean(time.noiseByRun?.flat().length));

function findOverridden({ nodes, holdsFor = {} }: Workflow): string[] {
  const billed = Object.values(nodes).filter(({ input, output }) => input || output);
  const timed = Object.values(nodes).filter(({ seconds }) => seconds);
  const hasOwnPrices = billed.length > 0 && billed.every(({ price }) => price !== undefined);
  const hasOwnSpreads = timed.length > 0 && timed.every(({ seconds }) => hasOwnSpread(seconds));
  return [
    ...(hasOwnPrices ? ['inputPrice', 'outputPrice'] : []),
    ...(hasOwnSpreads ? ['variation'] : []),
    ...Object.keys(holdsFor),
  ];
}

let latest: { graph: string; keys: string[] } = { graph: '', keys: [] };

/** The parameters that are not offered: every node has a value of its own in their place, or the workflow fixes them. */
export function listOverriddenKeys(environment: Choice): readonly string[] {
  const graph = customWorkflowOf({ environment });
  if (!graph) return [];
  if (graph !== latest.graph)
    try {
      latest = { graph, keys: findOverridden(JSON.parse(graph)) };
    } catch {
      // The engine says what is wrong with a workflow that is being edited.
      latest = { graph, keys: [] };
    }
  return latest.keys;
}
