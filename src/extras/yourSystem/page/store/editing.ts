/** Reads the process that a Playground shows, and changes it. */
import { createStore } from 'zustand/vanilla';
import type { ViewSettings } from '../../../../content/schema/document.ts';
import { type System, toEnvironment } from '../../../../content/yourSystem/starts.ts';
import { readProcess } from '../../../../engine/contract/processSteps.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import { withValue } from '../../../../document/parameters.ts';
import type { Proposal } from '../../changes.ts';
import { capitalize } from '../../../../app/common/format.ts';
import type { PlaygroundController } from '../../../../app/playground/store/controller.ts';
import type { PlanRestart } from '../../../../app/playground/store/edit.ts';
import {
  acceptedSettings,
  currentSettings,
  type PlaygroundState,
  type Work,
} from '../../../../app/playground/store/state.ts';
import { hasSteps } from '../../../../document/presentation.ts';
import { type MeasuredOutput, readMeasuredOutput } from './steps/measuredOutput.ts';
import { joinTable, splitTable, startTable, type Table, workOf } from './steps/table.ts';

/** What takes the picture's place on a phone. */
export type Sheet = 'picture' | 'steps' | 'cost' | 'help';
export const sheetStore = createStore<Sheet>(() => 'picture');

export const systemOf = ({ agents, environment }: Scenario): System => ({
  agents,
  process: readProcess(environment),
});

/** The settings with the value under the finger. While another kind of scenario opens, they stay as they were. */
function shownSettings(state: PlaygroundState): Scenario {
  const { dragged } = state;
  const settings = currentSettings(state);
  if (!hasSteps(state.catalog, settings)) return acceptedSettings(state);
  return dragged ? withValue(settings, dragged.path, dragged.value) : settings;
}

/** Every field of the table asks at each change of the state, so the answer is kept. */
const shownSystems = new WeakMap<PlaygroundState, System>();

export function shownSystem(state: PlaygroundState): System {
  const system = shownSystems.get(state) ?? systemOf(shownSettings(state));
  shownSystems.set(state, system);
  return system;
}

export const shownView = ({ draft, document }: PlaygroundState): ViewSettings => (draft ?? document).view;

export const shownMeasured = (state: PlaygroundState): MeasuredOutput | undefined =>
  readMeasuredOutput(shownView(state).measured, workOf(shownSystem(state).process));

/** The engine's message starts with the parameter's path, which means nothing beside its own field. */
export function throwWithoutPath(error: unknown): never {
  const text = errorText(error);
  const reason = text.replace(/^environment\.\w+: /, '');
  throw reason === text ? error : new RangeError(capitalize(reason));
}

/**
 * Restarts as one undo step. `revise` sees every earlier edit, such as that of a field which a click has just left.
 * With `work` the result is another system, and the present one keeps its item, its title and its measurements.
 */
export function reviseTable(
  controller: PlaygroundController,
  revise: (table: Table) => Table,
  { agents, view, work }: { agents?: number; view?: ViewSettings; work?: Work } = {},
): Promise<void> {
  const plan: PlanRestart = (state) => {
    const settings = acceptedSettings(state);
    const table = joinTable(readProcess(settings.environment), state.document.view.table);
    const { process, notes } = splitTable(revise(table));
    const former = work && { measured: undefined, title: undefined, about: undefined };
    return {
      scenario: { ...settings, agents: agents ?? settings.agents, environment: toEnvironment(process) },
      view: { ...former, ...view, table: notes },
      origin: work && { work },
    };
  };
  return controller.restartAs(plan).catch(throwWithoutPath);
}

/** Applies a proposed change, which has the same steps with other values. */
export const applyChange = (controller: PlaygroundController, { process, agents }: Proposal): Promise<void> =>
  reviseTable(controller, (table) => joinTable(process, splitTable(table).notes), { agents });

export const startFrom = (controller: PlaygroundController, { process, agents }: System): Promise<void> =>
  reviseTable(controller, () => startTable(process), { agents, work: {} });
