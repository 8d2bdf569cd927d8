import type { Graph } from '../contract/graph.ts';
import type { Scenario } from '../contract/scenario.ts';
import type { Layer } from './host/layer.ts';

export interface Warning {
  text: string;
  /** The path of the module that gives it, such as "faults.0", if that is known. */
  owner?: string;
}

/** What the graph and the modules warn of at their present values. */
export function listWarnings({
  scenario,
  graph,
  layers,
}: {
  scenario: Scenario;
  graph: Graph;
  layers: readonly Layer[];
}): Warning[] {
  const modules = layers.map(({ module }) => module);
  const from = (owner: string, texts?: readonly string[]): Warning[] =>
    (texts ?? []).map((text) => ({ text, owner }));
  return [
    ...from('topology', graph.warnings),
    ...layers.flatMap(({ path, module, host, values }) =>
      from(path, module.warnings?.(host, values, scenario, modules)),
    ),
  ];
}
