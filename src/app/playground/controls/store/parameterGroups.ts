/** The groups of All parameters: one for each family of modules, and for each fault and mitigation. */
import type { FamilyDescription } from '../../../../engine/contract/description.ts';
import {
  type Family,
  isListFamily,
  modulesOf,
  parametersOf,
  type ScenarioModule,
} from '../../../../document/parameters.ts';
import { locateControl, locateFamily, locateSetting } from '../../../../document/selectedRun.ts';
import { nameModule } from '../../../../document/settingNames.ts';
import { switchesOf } from '../../../../document/switches.ts';
import { type PlaygroundState, readSetting, type RunParameter, settingsOfRun } from '../../store/state.ts';
import { whyFamilyIsIdle } from './idleSettings.ts';

const familyOrder: readonly Family[] = [
  'environment',
  'learner',
  'architecture',
  'population',
  'protocol',
  'topology',
  'network',
  'faults',
  'remedies',
];

export interface Group {
  path: string;
  name: string;
  /** The chosen module, or the kind of a fault or mitigation. */
  choice: string;
  section: FamilyDescription;
  module?: ScenarioModule;
  /** The position of the run that has the module. */
  run: number;
  parameters: RunParameter[];
  /** Why the family has no effect here, or null. */
  reason: string | null;
  /** The filter has matched only some parameters, so the module's own controls are left out. */
  isPartial?: boolean;
}

function groupsOf(state: PlaygroundState, section: FamilyDescription): Group[] {
  const { catalog } = state;
  const { family } = section;
  const document = state.draft ?? state.document;
  const run = isListFamily(family) ? 0 : locateFamily(document, family);
  const modules = modulesOf(catalog, settingsOfRun(state, run)).filter((one) => one.family === family);
  const locate = (path: string) =>
    run > 0 ? locateSetting(catalog, document, { run, path }) : locateControl(catalog, document, path);
  const contentOf = (module?: ScenarioModule) => ({
    ...{ section, module, run },
    parameters: module
      ? parametersOf(module).flatMap(({ path }) => readSetting(state, locate(path)) ?? [])
      : [],
  });
  if (isListFamily(family))
    return modules.map((module) => ({
      ...contentOf(module),
      path: module.path,
      name: nameModule(document.display, module),
      choice: module.choice.enabled === false ? 'Off' : family === 'faults' ? 'Fault' : 'Mitigation',
      reason: null,
    }));
  const module = modules.at(0);
  const choice = module?.description.label ?? 'None';
  const reason = whyFamilyIsIdle(state, family, run);
  return [{ ...contentOf(module), path: family, name: section.label, choice, reason }];
}

/** The groups whose title or parameters match, each with only the parts that do. */
export function listGroups(state: PlaygroundState, matches: (text: string) => boolean): Group[] {
  const switches = switchesOf(state.document.display);
  const nameSwitch = (path: string): string => switches.find((one) => one.path === path)?.label ?? '';
  return familyOrder
    .flatMap((name) => state.catalog.filter(({ family }) => family === name))
    .flatMap((section) => groupsOf(state, section))
    .flatMap((group) => {
      // A module is found by its own name too, where the document has another.
      const title = `${group.path} ${group.name} ${group.choice} ${group.module?.description.label ?? ''}`;
      const parameters = group.parameters.filter(({ path, param }) =>
        matches(`${title} ${path} ${param.label} ${nameSwitch(path)} ${param.words ?? ''}`),
      );
      const isPartial = !matches(title);
      return isPartial && parameters.length === 0 ? [] : { ...group, parameters, isPartial };
    });
}
