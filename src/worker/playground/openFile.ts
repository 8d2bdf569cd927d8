/**
 * Reads the files and pasted text that a user gives the Playground: saved runs, graphs, tables and workflows.
 */
import type { LoadedDocument, ViewSettings } from '../../content/schema/document.ts';
import { examples } from '../../content/examples/index.ts';
import { customWorkflowOf } from '../../document/customWorkflow.ts';
import { loadText } from '../../document/links/load.ts';
import { findOwnFormat } from '../../document/links/ownFormats.ts';
import { workflowView } from '../../document/links/workflowView.ts';
import type { Choice, Scenario } from '../../engine/contract/scenario.ts';
import type { Workflow } from '../../engine/contract/workflow.ts';
import type { StrongFor } from '../../engine/contract/workflowRates.ts';
import { DEFAULT_SCENARIOS, scenarioWithData } from '../../input/dataScenario.ts';
import { normalizeText, readFileText } from '../../input/decode.ts';
import { UnknownColumnError } from '../../input/delimited.ts';
import { guessKind } from '../../input/detectKind.ts';
import { type ImportedData, importData } from '../../input/importData.ts';
import { chosenKind, importFile } from '../../input/importFile.ts';
import {
  activatingValues,
  type ColumnChoice,
  type ImportOptions,
  kindOfPath,
  pathOfKind,
} from '../../input/kinds.ts';
import { type ImportReport, withContext } from '../../input/report.ts';
import { readColumnChoice } from '../../input/scenario.ts';
import { isDirectedFlowchart } from '../../input/workflow/flowchart.ts';
import { listLine } from '../../input/workflow/guesses.ts';
import { keepValues } from '../../input/workflow/keptValues.ts';
import { withModelsOf } from '../../input/workflow/nodeKinds.ts';
import { CHART_FORMAT } from '../../input/workflow/normalize.ts';
import { withOwnValuesOnly } from '../../input/workflow/ownValues.ts';
import { MAX_FILE_BYTES } from '../../document/links/savedFile.ts';
import { disseminates } from '../../document/fit.ts';
import { findInCatalog } from '../../engine/catalog.ts';
import { loadEverything, loadModulesFor } from '../loadModules.ts';

export interface ImportedScenario {
  scenario: Scenario;
  report: ImportReport;
  /** Replaces the default view. */
  view?: ViewSettings;
}

/** The rates and prices of an example's untouched workflow are assumed, and must not pass for the user's own. */
function isExampleWorkflow(scenario: Scenario): boolean {
  const graph = customWorkflowOf(scenario);
  return graph !== '' && examples.some(({ document }) => customWorkflowOf(document.scenario) === graph);
}

/** Each node has the model that it runs with. */
const readWorkflow = (scenario: Scenario): Workflow =>
  withModelsOf(
    JSON.parse(customWorkflowOf(scenario)),
    scenario.environment.strongFor as StrongFor | undefined,
  );

/** Of an example's edited workflow and its settings, only what the user has changed may pass to a new one. */
function withoutExampleValues(current: Scenario, exampleId?: string): Scenario {
  const original = examples.find(({ id }) => id === exampleId)?.document.scenario;
  if (!original || ![original, current].every(customWorkflowOf)) return current;
  const changed = Object.entries(current.environment).filter(
    ([key, value]) => key !== 'strongFor' && value !== original.environment[key],
  );
  const graph = JSON.stringify(withOwnValuesOnly(readWorkflow(current), readWorkflow(original)));
  return {
    ...current,
    environment: { ...Object.fromEntries(changed), id: 'workflow', pattern: 'custom', graph },
  };
}

/** A chart holds no numbers, so its nodes keep those that the user has entered for the same nodes. */
function withKeptValues(imported: ImportedData, current: Scenario): ImportedData {
  const { kind, text, report } = imported;
  if (kind !== 'workflow' || report.format !== CHART_FORMAT || !customWorkflowOf(current)) return imported;
  const { workflow, kept, byId, dropped } = keepValues(JSON.parse(text), readWorkflow(current));
  const lines = { 'Kept your values for': kept, 'Matched by their id alone': byId, Dropped: dropped };
  report.warnings.unshift(...Object.entries(lines).flatMap(([line, items]) => listLine(line, items)));
  if (kept.length === 0) return imported;
  const merged = JSON.stringify(workflow);
  return { ...imported, text: merged, values: { ...imported.values, [pathOfKind(kind)]: merged } };
}

async function openSaved(text: string, name: string): Promise<LoadedDocument> {
  await loadEverything();
  return loadText(text, name);
}

/**
 * Reads a saved file or a data file. `path` names the parameter for which the user chose it, and `exampleId` the
 * example that `current` started from, if any.
 */
export async function openFile(
  file: File,
  current: Scenario,
  path = '',
  options: ImportOptions = {},
  exampleId?: string,
): Promise<LoadedDocument | ImportedScenario> {
  const text = await readFileText(file, MAX_FILE_BYTES);
  const requestedKind = options.kind ?? kindOfPath(path) ?? undefined;
  if (!requestedKind && findOwnFormat(text) === 'murmuration-playground') return openSaved(text, file.name);
  // A flowchart could be a workflow or a network. Unless the user has said which, arrows mean a workflow.
  const isWorkflow = !requestedKind && isDirectedFlowchart(normalizeText(text));
  const kind = isWorkflow ? 'workflow' : requestedKind;
  const likelyKind = chosenKind({ ...options, kind }) ?? guessKind(text, file.name)?.kind;
  // The import consults only the module that holds the data, the present protocol and a team's budget.
  const { protocol, architecture } = current;
  if (likelyKind)
    await loadModulesFor(
      activatingValues(likelyKind),
      { protocol, architecture },
      { architecture: DEFAULT_SCENARIOS[likelyKind].architecture },
    );
  const imported = withContext(file.name, () => importFile(text, file.name, { ...options, kind }));
  // A file that holds no data must be a saved document.
  if (!imported) return openSaved(text, file.name);
  if (isWorkflow)
    imported.report.warnings.push('To read it as a network of agents, choose Graph in the import options.');
  // A dropped graph runs gossip. One chosen as the topology's file joins whatever is running.
  const isGossip =
    current.environment.id === 'facts' && disseminates(findInCatalog('protocol', current.protocol.id));
  const isDroppedGraph = imported.kind === 'graph' && kindOfPath(path) !== 'graph';
  const startsAfresh =
    (isDroppedGraph && !isGossip) || (imported.kind === 'workflow' && isExampleWorkflow(current));
  const own = imported.kind === 'workflow' ? withoutExampleValues(current, exampleId) : current;
  const scenario = startsAfresh
    ? scenarioWithData(imported)
    : scenarioWithData(withKeptValues(imported, own), own);
  return {
    scenario,
    report: imported.report,
    ...(imported.kind === 'workflow' && { view: workflowView(scenario) }),
  };
}

/**
 * What was understood of text pasted into a parameter, or null if the parameter holds no data. `resetsColumns`
 * is set if the text is a table that lacks the columns which the environment names. `converted` replaces the text:
 * the node editor needs a workflow as JSON.
 */
export async function readPastedText(
  path: string,
  text: string,
  environment: Choice,
): Promise<{ report: ImportReport; resetsColumns: boolean; converted?: string } | null> {
  const kind = kindOfPath(path);
  if (!kind || text.trim() === '') return null;
  await loadModulesFor(activatingValues(kind));
  if (kind === 'workflow') {
    const { report, text: converted } = withContext(path, () => importData(text, kind));
    return { report, resetsColumns: false, converted };
  }
  const read = (columns: ColumnChoice): ImportReport =>
    withContext(path, () => importData(text, kind, columns).report);
  try {
    return { report: read(kind === 'dataset' ? readColumnChoice(environment) : {}), resetsColumns: false };
  } catch (error) {
    if (!((error as Error).cause instanceof UnknownColumnError)) throw error;
    return { report: read({}), resetsColumns: true };
  }
}
