/** Follows a link to a module or to one of its parameters, as from Search. */
import { examples } from '../../../../content/examples/index.ts';
import { unavailableReason } from '../../../../document/availability.ts';
import {
  type Family,
  findParameter,
  modulesOf,
  type ScenarioModule,
} from '../../../../document/parameters.ts';
import { controlsOf, findDemo, withAnswerAsIn } from '../../../../document/presentation.ts';
import { demoFamilies } from '../../../../engine/contract/demo.ts';
import { finderOf } from '../../../../engine/contract/description.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { acceptedSettings } from '../../store/state.ts';
import { offerToBringAlong } from './bringAlong.ts';
import { choiceService, chooseModule } from './choosing.ts';
import { demoDocument } from './demos.ts';
import { prepareShowcase, withFamilyList } from './showcase.ts';

/** Shows the control of a module's parameter. If it only applies under another setting, that is chosen first. */
async function revealParameter(
  controller: PlaygroundController,
  module: ScenarioModule,
  key: string,
): Promise<void> {
  const { catalog } = controller.state;
  const settings = acceptedSettings(controller.state);
  const parameter = findParameter(catalog, settings, `${module.path}.${key}`);
  if (!parameter)
    throw new RangeError(
      `parameter: "${key}"; expected one of ${Object.keys(module.description.params).join(', ')}`,
    );
  // The parameter applies only while its sibling `when.key` has one of the values `when.is`.
  const { when } = parameter.param;
  const condition = when && findParameter(catalog, settings, `${module.path}.${when.key}`);
  if (condition && !when.is.some((value) => value === condition.value))
    await controller.restart({ [condition.path]: when.is[0] }, { report: controller.state.report });
  const paths = condition ? [condition.path, parameter.path] : [parameter.path];
  controller.setView({
    controls: [...new Set([...controlsOf(catalog, controller.state.document), ...paths])],
  });
  controller.store.setState({ revealed: parameter.path });
}

/** Adds a module to the scenario on screen, or to the first example in which it can act. */
async function joinScenario(controller: PlaygroundController, family: Family, id: string): Promise<void> {
  const canJoin = (scenario: Scenario): boolean =>
    unavailableReason(finderOf(controller.state.catalog), scenario, family, id) === null;
  const host = examples.find(({ document }) => canJoin(document.scenario));
  if (host && !canJoin(acceptedSettings(controller.state))) await controller.open(host.document);
  await chooseModule(controller, family, id);
}

/** Opens the page that shows "FAMILY.ID". Otherwise it joins a scenario, which shows its picker or one of its controls. */
export async function revealModule(
  controller: PlaygroundController,
  name: string,
  key: string | null,
): Promise<void> {
  const { catalog, document } = controller.state;
  const [familyName, id] = name.split('.');
  const family = catalog.find(
    (section) => section.family === familyName && section.parts.some((part) => part.id === id),
  )?.family;
  if (!family) throw new RangeError(`module: "${name}"; expected a module such as "protocol.raft"`);
  const findInScenario = (): ScenarioModule | undefined =>
    modulesOf(catalog, acceptedSettings(controller.state)).find(
      (one) => one.family === family && one.choice.id === id,
    );

  // A parameter is looked up in the scenario as it is. A module opens its demo, unless the scenario is already
  // about it.
  const isNew = !findInScenario();
  const subject = demoFamilies.find((one) => one === family && findDemo(catalog, one, id));
  if (subject && (isNew || (key === null && document.view.subject !== subject))) {
    const demo = withAnswerAsIn(document, demoDocument(catalog, subject, id));
    const shown = key === null ? withFamilyList(catalog, demo, subject) : demo;
    await controller.open(shown, { origin: { opened: demo, isDemo: true } });
    offerToBringAlong(controller, document);
    if (key === null) return;
  } else {
    const showcase = key === null && (await prepareShowcase(catalog, family, id, choiceService.chooseModule));
    if (showcase) return controller.open(showcase);
    if (isNew) await joinScenario(controller, family, id);
  }

  const module = findInScenario();
  if (!module) return;
  if (key === null) controller.store.setState({ revealed: module.path });
  else await revealParameter(controller, module, key);
}
