/** Works out what the choice of a module does: the next scenario, what stays of the page, and the one notice. */
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { startFaultAtOnce } from '../../../../document/addedFaults.ts';
import { describeAdjustments } from '../../../../document/adjustments.ts';
import { viewSideBySide } from '../../../../document/comparison.ts';
import { runsOf } from '../../../../document/designs.ts';
import { withoutIdleDesigns } from '../../../../document/idleDesigns.ts';
import { originalOf } from '../../../../document/links/exampleLink.ts';
import { losesContent } from '../../../../document/ownContent.ts';
import { type Family, isListFamily, isSameValue, modulesOf } from '../../../../document/parameters.ts';
import { keepPage } from '../../../../document/samePage.ts';
import { formatQuantity } from '../../../../engine/contract/format.ts';
import { finderOf } from '../../../../engine/contract/description.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { keepAxis, type Planner } from '../../../../findings/points/keepAxis.ts';
import type { Editor } from '../../../../worker/playground/editor.ts';
import type { RunChange } from '../../../../worker/playground/sameResults.ts';
import { describeIdleModule } from '../../../../worker/playground/noEffect.ts';
import type { RestartOptions } from '../../store/edit.ts';
import { reviseForRestart, reviseRuns } from '../../store/revision.ts';
import { acceptedSettings, type PlaygroundState } from '../../store/state.ts';
import { viewForNewWork } from './demos.ts';

/** The steps that need the engine. */
export type ChoiceService = Planner & Pick<Editor, 'chooseModule' | 'describeNewGraph' | 'findSameResults'>;

type Restart = RestartOptions & { scenario: Scenario };

export const contrastsSharing = (document: PlaygroundDocument): boolean =>
  runsOf(document).some(({ own }) => own?.includes('learner.shares'));

/** The restart with other modules, on the same page. */
export function restartOnPage({ catalog, opened, document }: PlaygroundState, scenario: Scenario): Restart {
  function adapt(revised: PlaygroundDocument): PlaygroundDocument {
    const page = withoutIdleDesigns(catalog, opened, keepPage(catalog, opened, document, revised));
    // Another task brings its own picture, in which the designs stay side by side.
    const hasLeftComparison = document.view.main === 'compare' && page.view.main !== 'compare';
    return hasLeftComparison && page.pinned.some(({ linked }) => linked)
      ? { ...page, view: viewSideBySide(page.view) }
      : page;
  }
  return { scenario, view: viewForNewWork(catalog, document, scenario), adapt };
}

/** Whether the choice would overwrite the saved copy of something that the user has written, drawn or imported. */
export function overwritesWork(state: PlaygroundState, revised: PlaygroundDocument): boolean {
  if (state.work.itemId === undefined) return false;
  // Any restart turns drawn cells into the map, which loses nothing.
  const restarted = reviseRuns(state, acceptedSettings(state)).document;
  return losesContent(state.catalog, restarted, revised);
}

/** The restart, saved as a new item of Your work if it would overwrite such content. */
export function protectWork(state: PlaygroundState, restart: Restart): Restart {
  if (!overwritesWork(state, reviseForRestart(state, restart.scenario, restart).document)) return restart;
  const lines = [
    ...(restart.report?.lines ?? []),
    'Your work keeps the former scenario, with what you wrote, drew or imported for it.',
  ];
  return { ...restart, report: { lines }, origin: { work: {} } };
}

/** The designs that the choice reaches, each before and after it. */
function listChanges(before: PlaygroundDocument, after: PlaygroundDocument): RunChange[] {
  return runsOf(after).flatMap(({ design, scenario, commands }, run) => {
    const old = run === 0 ? before : before.pinned.find((one) => one.design === design);
    if (!old || isSameValue(old.scenario, scenario)) return [];
    return [
      [
        { scenario: old.scenario, commands: old.commands },
        { scenario, commands },
      ] as const,
    ];
  });
}

/** Why the choice changes no run, if that is so. A fault or mitigation gets a warning from the run itself. */
async function explainNoEffect(
  { catalog, document, horizon }: PlaygroundState,
  revised: PlaygroundDocument,
  family: Family,
  service: ChoiceService,
): Promise<string | undefined> {
  const changes = listChanges(document, revised);
  if (isListFamily(family) || changes.length === 0) return undefined;
  const remark =
    family === 'topology' && (await service.describeNewGraph(document.scenario, revised.scenario));
  if (remark) return remark;
  const reasons = changes.map(([, { scenario }]) => describeIdleModule(finderOf(catalog), scenario, family));
  if (!reasons.includes(null)) return reasons[0] ?? undefined;
  const seconds = await service.findSameResults(changes, horizon);
  if (seconds === undefined) return undefined;
  const [old, chosen] = [document, revised].map(
    ({ scenario }) =>
      modulesOf(catalog, scenario).find((one) => one.family === family)?.description.label ?? 'None',
  );
  return `No effect in the first ${formatQuantity(seconds, 's')}: with these settings, “${chosen}” acts exactly like “${old}”.`;
}

export async function planChoice(
  state: PlaygroundState,
  family: Family,
  id: string,
  service: ChoiceService,
): Promise<Restart> {
  const { catalog, document, horizon } = state;
  const before = acceptedSettings(state);
  const example = originalOf({ ...document, display: undefined })?.scenario;
  const keepsSharing = contrastsSharing(document);
  const chosen = await service.chooseModule(before, family, id, horizon, keepsSharing, example);
  const restart = restartOnPage(state, family === 'faults' ? startFaultAtOnce(catalog, chosen) : chosen);
  const revised = reviseForRestart(state, restart.scenario, restart).document;
  const [{ scaling, notice }, noEffect] = await Promise.all([
    keepAxis(service, catalog, document, revised),
    explainNoEffect(state, revised, family, service),
  ]);
  const lines = describeAdjustments(catalog, before, restart.scenario, family).concat(
    noEffect ?? [],
    notice ?? [],
  );
  const view = { ...restart.view, ...(scaling && { scaling }) };
  return protectWork(state, { ...restart, view, report: { lines } });
}
