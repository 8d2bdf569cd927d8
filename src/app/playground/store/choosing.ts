/** Chooses, adds and removes modules. */
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import { type DemoFamily, demoFamilies } from '../../../engine/contract/demo.ts';
import type { PlaygroundController } from './controller.ts';
import { prepareDemo } from './demos.ts';
import { awaitLatest } from './editing.ts';
import { callEditor } from './editorClient.ts';
import {
  type Catalog,
  type Family,
  findParameter,
  isListFamily,
  modulesOf,
  type ScenarioModule,
  withValue,
} from './parameters.ts';
import { chartsOf, controlsOf, findDemo, offersDesign } from './presentation.ts';
import { describeAdjustments } from './revise.ts';
import { currentSettings } from './state.ts';

/** More charts than this do not fit in one row under a comparison. */
const MAX_CHARTS = 3;

/**
 * The document's charts and one for the main metric of its last mitigation. Without it, a circuit breaker that
 * lowers latency by rejecting most requests would seem to cost nothing.
 */
function addMitigationChart(catalog: Catalog, document: PlaygroundDocument): string[] {
  const charts = chartsOf(catalog, document);
  const mitigation = modulesOf(catalog, document.scenario).findLast(({ family }) => family === 'remedies');
  const metric = mitigation?.description.metrics.find(({ primary }) => primary);
  if (!mitigation || !metric || charts.length >= MAX_CHARTS) return charts;
  return [...new Set([...charts, `${mitigation.path}.${metric.id}`])];
}

async function applyChoice(controller: PlaygroundController, family: Family, id: string): Promise<void> {
  const { catalog, horizon } = controller.state;
  const before = currentSettings(controller.state);
  const after = await awaitLatest(
    controller,
    callEditor((editor) => editor.chooseModule(before, family, id, horizon)),
  );
  // A later request has cancelled this one.
  if (!after) return;
  const adjustments = describeAdjustments(catalog, before, after, family);
  await controller.restart(after, { report: adjustments ? { lines: [adjustments] } : null });
  if (family === 'remedies')
    controller.setView({ charts: addMitigationChart(catalog, controller.state.document) });
}

/** Chooses a module within the current scenario, adds a fault or mitigation, or with an empty id removes a module. */
export function chooseModule(controller: PlaygroundController, family: Family, id: string): Promise<void> {
  return controller.queueChoice(() => applyChoice(controller, family, id));
}

async function openDemo(controller: PlaygroundController, family: DemoFamily, id: string): Promise<void> {
  const { state } = controller;
  const work = prepareDemo(state, family, id, {
    chooseDemo: (request) => callEditor((editor) => editor.chooseDemo(request)),
    trialRun: (...args) => callEditor((editor) => editor.trialRun(...args)),
  });
  const opening = await awaitLatest(controller, work);
  if (!opening) return;
  // A run pinned or an action taken during the trial would be lost. A draft exists only in the earlier state.
  if (!state.draft && controller.state.document !== state.document) return openDemo(controller, family, id);
  await controller.open(opening.document, opening.options);
}

/** Puts another architecture into the example, with the present values of the parameters that it shares. */
function swapDesign(controller: PlaygroundController, id: string): Promise<void> {
  const settings = currentSettings(controller.state);
  const swapped = { ...settings, architecture: { id } };
  const shared = Object.entries(settings.architecture ?? {}).filter(([key]) =>
    findParameter(controller.state.catalog, swapped, `architecture.${key}`),
  );
  return controller.restart({ ...swapped, architecture: { ...Object.fromEntries(shared), id } });
}

/** Chooses a module, and opens its demo if it has one. */
export function showModule(controller: PlaygroundController, family: Family, id: string): Promise<void> {
  if (family === 'architecture' && offersDesign(controller.state.document, id))
    return controller.queueChoice(() => swapDesign(controller, id));
  const subject = demoFamilies.find((name) => name === family);
  const demo = subject && findDemo(controller.state.catalog, subject, id);
  if (!demo) return chooseModule(controller, family, id);
  return controller.queueChoice(() => openDemo(controller, subject, id));
}

export function removeModule(
  controller: PlaygroundController,
  { family, path }: ScenarioModule,
): Promise<void> {
  if (!isListFamily(family)) return chooseModule(controller, family, '');
  const settings = currentSettings(controller.state);
  return controller.restart({
    ...settings,
    [family]: settings[family]?.filter((_, index) => `${family}.${index}` !== path),
  });
}

/** Shows the control of a module's parameter. If it only applies under another setting, that is chosen first. */
async function revealParameter(
  controller: PlaygroundController,
  catalog: Catalog,
  module: ScenarioModule,
  key: string,
): Promise<void> {
  const settings = currentSettings(controller.state);
  const parameter = findParameter(catalog, settings, `${module.path}.${key}`);
  if (!parameter)
    throw new RangeError(
      `parameter: "${key}"; expected one of ${Object.keys(module.description.params).join(', ')}`,
    );
  // The parameter applies only while its sibling `when.key` has one of the values `when.is`.
  const { when } = parameter.param;
  const condition = when && findParameter(catalog, settings, `${module.path}.${when.key}`);
  if (condition && !when.is.some((value) => value === condition.value))
    await controller.restart(withValue(settings, condition.path, when.is[0]), {
      report: controller.state.report,
    });
  const paths = condition ? [condition.path, parameter.path] : [parameter.path];
  controller.setView({
    controls: [...new Set([...controlsOf(catalog, controller.state.document), ...paths])],
  });
  controller.store.setState({ revealed: parameter.path });
}

/** Makes "FAMILY.ID" part of the scenario, and shows its picker or the control of one of its parameters. */
export async function revealModule(
  controller: PlaygroundController,
  name: string,
  key: string | null,
): Promise<void> {
  const { catalog } = controller.state;
  const [familyName, id] = name.split('.');
  const section = catalog.find(
    ({ family, parts }) => family === familyName && parts.some((part) => part.id === id),
  );
  if (!section) throw new RangeError(`module: "${name}"; expected a module such as "protocol.raft"`);
  const findInScenario = (): ScenarioModule | undefined =>
    modulesOf(catalog, currentSettings(controller.state)).find(
      ({ family, choice }) => family === familyName && choice.id === id,
    );

  // A parameter is looked up in the scenario as it is. A module opens its demo, unless the scenario is already
  // about it.
  const isNew = !findInScenario();
  const isSubject = !isNew && controller.state.document.view.subject === section.family;
  const hasDemo = findDemo(catalog, section.family, id) !== undefined;
  if (key === null && hasDemo && !isSubject) return showModule(controller, section.family, id);
  if (isNew) await showModule(controller, section.family, id);

  const module = findInScenario();
  if (!module) return;
  if (key === null) controller.store.setState({ revealed: module.path });
  else await revealParameter(controller, catalog, module, key);
}
