import { viewNames } from '../../../content/schema/document.ts';
import { programsOf } from '../../../engine/contract/program.ts';
import type { Stage } from '../../../teaching/lessons/lesson.ts';
import { questionViews } from '../../../document/links/questionLink.ts';
import { questionControls } from '../../../teaching/lessons/questionControls.ts';
import {
  agentsParameter,
  type Catalog,
  modulesOf,
  type Parameter,
  parametersOf,
} from '../../../document/parameters.ts';
import { controlsOf } from '../../../document/presentation.ts';
import { switchesOf, switchPaths } from '../../../document/switches.ts';
import { nameModule, withGivenName } from '../../../document/settingNames.ts';
import { PRESETS, setsOneParameter } from '../../../content/schema/rows.ts';

export interface ControlChoice {
  id: string;
  label: string;
  group: string;
}

export interface StageChoices {
  views: readonly string[];
  controls: ControlChoice[];
  /** The ids of the main controls, which the page shows without opening All parameters. */
  suggested: string[];
}

/**
 * The views and controls that a stage (the Playground document or question in a link, embed or lesson step) can show or
 * hide. Null if it can only be shown whole.
 */
export function stageChoices({ playground, question = '' }: Stage, catalog: Catalog): StageChoices | null {
  if (!playground) {
    // Stored steps may name "design", but the workspace shows all designs at once.
    const offered = questionControls(question)?.filter(({ id }) => id !== 'design');
    const controls = offered?.map((control) => ({ ...control, group: 'Question' }));
    return controls ? { views: questionViews, controls, suggested: controls.map(({ id }) => id) } : null;
  }
  const { display } = playground;
  const nameOf = (parameter: Parameter): string =>
    switchesOf(display).find(({ path }) => path === parameter.path)?.label ??
    withGivenName(display, parameter).param.label;
  const controls = [
    { id: 'agents', label: nameOf(agentsParameter(catalog, playground.scenario)), group: 'Scenario' },
    ...(display?.rows ?? [])
      .filter((row) => !setsOneParameter(row))
      .map(({ id, label }) => ({ id, label, group: 'Scenario' })),
    { id: 'seed', label: 'Seed', group: 'Scenario' },
    ...modulesOf(catalog, playground.scenario).flatMap((module) =>
      parametersOf(module).map((parameter) => ({
        id: parameter.path,
        label: nameOf(parameter),
        group: nameModule(display, module),
      })),
    ),
    ...catalog.map(({ family, label }) => ({ id: family, label, group: 'Module pickers' })),
  ];
  const main = [
    PRESETS,
    ...controlsOf(catalog, playground),
    ...switchPaths(display),
    display?.drawing ?? [],
  ].flat();
  const suggested = [...new Set(main)].filter((path) => controls.some(({ id }) => id === path));
  const hasProgram = programsOf(playground.scenario).length > 0;
  return { views: viewNames.filter((name) => name !== 'code' || hasProgram), controls, suggested };
}
