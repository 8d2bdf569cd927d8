import type {
  PinnedRun,
  PlaygroundDocument,
  RunSpec,
  ViewSettings,
} from '../../../../content/documents/document.ts';
import { edgeCount } from '../../../../engine/contract/graph.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { runDifferences, scenarioDifferences } from '../../store/differences.ts';
import { runLabels } from '../../store/runLabels.ts';
import { type Catalog, modulesOf } from '../../store/parameters.ts';
import { subjectOf } from '../../store/presentation.ts';
import { reviseDocument } from '../../store/revise.ts';
import type { RunData } from '../../../session/runData.ts';
import {
  type GraphChange,
  indexAfter,
  MAX_EDITED_AGENTS,
  MAX_EDITED_LINKS,
  toGraphText,
} from './drawnGraph.ts';
import { renumberRun } from './renumber.ts';

/** Why a scenario's modules leave no network to edit, or null. */
export function findFixedNetwork(catalog: Catalog, scenario: Scenario, data: RunData): string | null {
  const hasRoles = data.recording.names !== undefined && data.graph.names === undefined;
  if (!scenario.architecture && !hasRoles) return null;
  const modules = modulesOf(catalog, scenario);
  const { label } = modules.find(({ path }) => path === subjectOf(scenario))?.description ?? {};
  return `Agents and links cannot be edited here, because “${label}” gives each agent its role. Use the Agents slider instead.`;
}

/** Why a graph is too large to edit, or null. */
export function findExcess({ graph }: RunData): string | null {
  const links = edgeCount(graph);
  if (graph.n <= MAX_EDITED_AGENTS && links <= MAX_EDITED_LINKS) return null;
  const describe = (agents: number, edges: number): string =>
    `${agents.toLocaleString('en-US')} agents and ${edges.toLocaleString('en-US')} links`;
  return `This network has ${describe(graph.n, links)}; at most ${describe(MAX_EDITED_AGENTS, MAX_EDITED_LINKS)} can be edited. Choose fewer agents, or Clear to draw a new one.`;
}

function hasSameGraph(catalog: Catalog, own: Scenario, other: Scenario): boolean {
  const { topology, agents, seed } = other;
  // A generated graph also depends on the number of agents, and may depend on the seed.
  const variant = topology.id === 'given' ? { ...own, topology } : { ...own, topology, agents, seed };
  return scenarioDifferences(catalog, variant, own).length === 0;
}

function reviseView(
  catalog: Catalog,
  document: PlaygroundDocument,
  scenario: Scenario,
  { edit }: GraphChange,
): ViewSettings {
  const { view } = reviseDocument(catalog, { ...document, pinned: [] }, scenario);
  const { layout, agent: selected } = document.view;
  const agent = selected === undefined ? -1 : indexAfter(edit, selected);
  return {
    ...view,
    controls: view.controls?.filter((path) => !path.startsWith('topology.')),
    // A graph with positions is shown at them by default. Compared runs keep their own default.
    ...(layout && { layout: 'topology' }),
    ...(agent >= 0 && { agent }),
  };
}

export interface EditedDocument {
  document: PlaygroundDocument;
  /** Consequences that the user may not expect, one sentence each. */
  notices: string[];
}

/**
 * The document after an edit of its graph. Linked runs on the same graph get the same edit, and all other
 * pinned runs stay as they are.
 */
export function editDocument(
  catalog: Catalog,
  document: PlaygroundDocument,
  change: GraphChange,
): EditedDocument {
  const { edit, after } = change;
  const topology = { id: 'given', graph: toGraphText(after) };
  const revise = (run: RunSpec) => {
    const { scenario, ...rest } = renumberRun(catalog, run, change);
    return { ...rest, scenario: { ...scenario, agents: after.agents.length, topology } };
  };
  const { scenario, commands, notices } = revise(document);
  if (edit.kind === 'remove' && edit.agent === 0)
    notices.push(`${after.agents[0].name} is now the first agent, which some modules treat specially.`);

  const pinned = document.pinned.flatMap((run, index): PinnedRun | [] => {
    if (!run.linked) return run;
    // A run that equals the current one was pinned to be compared with the change.
    if (runDifferences(catalog, run, document).length === 0) return { ...run, linked: undefined };
    if (hasSameGraph(catalog, document.scenario, run.scenario)) {
      const followed = revise(run);
      return { ...run, scenario: followed.scenario, commands: followed.commands };
    }
    // An example's text and its baselines on other graphs say nothing about a new network.
    if (edit.kind === 'clear') return [];
    if (document.scenario.topology.id !== 'given')
      notices.push(`“${runLabels(catalog, document)[index + 1]}” keeps its own network.`);
    return run;
  });

  const view = reviseView(catalog, document, scenario, change);
  if (edit.kind !== 'clear') return { document: { ...document, scenario, commands, pinned, view }, notices };
  return { document: { scenario, commands, pinned, view }, notices };
}
