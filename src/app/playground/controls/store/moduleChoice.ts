/** Works out what the choice of a module does: the next scenario, what stays of the page, and the one notice. */
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { startFaultAtOnce } from '../../../../document/addedFaults.ts';
import { describeAdjustments } from '../../../../document/adjustments.ts';
import { runsOf } from '../../../../document/designs.ts';
import { withoutIdleDesigns } from '../../../../document/idleDesigns.ts';
import type { Family } from '../../../../document/parameters.ts';
import { keepPage } from '../../../../document/samePage.ts';
import { finderOf } from '../../../../engine/contract/description.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { keepAxis, type Planner } from '../../../../findings/points/keepAxis.ts';
import type { chooseModule } from '../../../../worker/playground/chooseModule.ts';
import { describeIdleModule } from '../../../../worker/playground/noEffect.ts';
import type { RestartOptions } from '../../store/edit.ts';
import { reviseForRestart } from '../../store/revision.ts';
import { acceptedSettings, type PlaygroundState } from '../../store/state.ts';
import { viewForNewWork } from './demos.ts';

/** The steps that need the engine, in this thread or in a worker. */
export interface ChoiceService extends Planner {
  chooseModule: (...args: Parameters<typeof chooseModule>) => Scenario | Promise<Scenario>;
}

export type Restart = RestartOptions & { scenario: Scenario };

export const contrastsSharing = (document: PlaygroundDocument): boolean =>
  runsOf(document).some(({ own }) => own?.includes('learner.shares'));

/** The restart with other modules, on the same page. */
export function restartOnPage({ catalog, opened, document }: PlaygroundState, scenario: Scenario): Restart {
  return {
    scenario,
    view: viewForNewWork(catalog, document, scenario),
    adapt: (revised) => withoutIdleDesigns(catalog, opened, keepPage(catalog, opened, document, revised)),
  };
}

/** Why the module of this family can do nothing in any of the runs that have it. */
function describeIdle({ catalog }: PlaygroundState, document: PlaygroundDocument, family: Family): string[] {
  const reasons = [document, ...document.pinned.filter(({ linked }) => linked)].map(({ scenario }) =>
    describeIdleModule(finderOf(catalog), scenario, family),
  );
  return reasons[0] === null || reasons.includes(null) ? [] : [reasons[0]];
}

export async function planChoice(
  state: PlaygroundState,
  family: Family,
  id: string,
  service: ChoiceService,
): Promise<Restart> {
  const { catalog, document, horizon } = state;
  const before = acceptedSettings(state);
  const chosen = await service.chooseModule(before, family, id, horizon, contrastsSharing(document));
  const restart = restartOnPage(state, family === 'faults' ? startFaultAtOnce(catalog, chosen) : chosen);
  const revised = reviseForRestart(state, restart.scenario, restart).document;
  const { scaling, notice } = await keepAxis(service, catalog, document, revised);
  const lines = [
    ...describeAdjustments(catalog, before, restart.scenario, family),
    ...describeIdle(state, revised, family),
    ...(notice ? [notice] : []),
  ];
  return { ...restart, view: { ...restart.view, ...(scaling && { scaling }) }, report: { lines } };
}
