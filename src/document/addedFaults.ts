/** The faults that a visitor has brought into a run. */
import { inSentence } from '../analysis/studies/sweep/format.ts';
import type { PlaygroundDocument, RunSpec } from '../content/schema/document.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { originalOf } from './links/exampleLink.ts';
import { runsOf } from './designs.ts';
import {
  type Catalog,
  modulesOf,
  ownerOf,
  type ScenarioModule,
  withLiveValues,
  withValue,
} from './parameters.ts';
import { findDemo } from './presentation.ts';

export interface AddedFault {
  /** "faults.0". */
  path: string;
  /** As in a sentence: "crashes". */
  name: string;
  /** One of the document's own switches turns it on, so its example has words for it. */
  isObstacle: boolean;
}

const listFaults = (catalog: Catalog, { scenario, commands }: RunSpec): ScenarioModule[] =>
  modulesOf(catalog, withLiveValues(scenario, commands)).filter(({ family }) => family === 'faults');

/**
 * Makes the fault that was added last start with the run, and recur at fixed intervals. Any later or random start would
 * miss work that ends early, as a rumour does in a small group.
 */
export function startFaultAtOnce(catalog: Catalog, scenario: Scenario): Scenario {
  const added = listFaults(catalog, { scenario, commands: [] }).at(-1);
  return added?.description.timing ? withValue(scenario, `${added.path}.law`, 'regular') : scenario;
}

/** The ids of the faults that came with the demo of the module that the visitor chose. */
function listDemoFaults(catalog: Catalog, { scenario, view: { subject } }: PlaygroundDocument): string[] {
  const demo = subject && findDemo(catalog, subject, scenario[subject]?.id);
  return demo?.scenario.faults?.map(({ id }) => id) ?? [];
}

/** A run's active faults, apart from those that are the subject of its example or demo. */
export function listAddedFaults(catalog: Catalog, document: PlaygroundDocument, run: RunSpec): AddedFault[] {
  const original = originalOf(document);
  const given = original ? runsOf(original).flatMap((one) => listFaults(catalog, one)) : [];
  const ofDemo = listDemoFaults(catalog, document);
  return listFaults(catalog, run).flatMap(({ path, choice, description }, i) => {
    const obstacle = document.display?.obstacles?.find((one) => ownerOf(one.path) === path);
    const isGiven = !obstacle && given.some((one) => one.path === path && one.choice.id === choice.id);
    if (isGiven || ofDemo[i] === choice.id || choice.enabled === false) return [];
    return { path, name: inSentence((obstacle ?? description).label), isObstacle: obstacle !== undefined };
  });
}

/** "crashes" or "these faults", for those that all of a document's runs have. */
export function nameSharedFaults(catalog: Catalog, document: PlaygroundDocument): string | undefined {
  const [first, ...others] = runsOf(document).map((run) =>
    listAddedFaults(catalog, document, run).map(({ name }) => name),
  );
  const shared = first.filter((name) => others.every((names) => names.includes(name)));
  return new Set(shared).size > 1 ? 'these faults' : shared.at(0);
}
