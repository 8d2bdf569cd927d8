/** Says why a family or a parameter has no effect in the runs on screen. Each function returns null if it may have one. */
import { finderOf } from '../../../../engine/contract/description.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import {
  type Family,
  findParameter,
  modulesOf,
  ownerOf,
  type Parameter,
} from '../../../../document/parameters.ts';
import {
  describeAbsentModule,
  describeIdleModule,
  describeIdleParameter,
} from '../../../../worker/playground/noEffect.ts';
import { type PlaygroundState, settingsOfRun } from '../../store/state.ts';

/** A setting of the current run still matters if it does in a run that follows it. */
function listReached(state: PlaygroundState, run: number): Scenario[] {
  const followers = run === 0 ? (state.draft ?? state.document).pinned.filter(({ linked }) => linked) : [];
  return [settingsOfRun(state, run), ...followers.map(({ scenario }) => scenario)];
}

export function whyFamilyIsIdle(state: PlaygroundState, family: Family, run: number): string | null {
  const notes = listReached(state, run).map((scenario) =>
    (scenario[family] ? describeIdleModule : describeAbsentModule)(finderOf(state.catalog), scenario, family),
  );
  return notes.includes(null) ? null : notes[0];
}

/** Whether a parameter's caveat is about its own value, as for a rule that defeats itself. */
const isAboutOwnValue = ({ path, param }: Parameter): boolean =>
  param.caveat?.when.some(({ key }) => path.endsWith(`.${key}`)) ?? false;

/** The note under a parameter of the current run. One about its own value holds whatever the other runs have chosen. */
export function findNote(state: PlaygroundState, path: string): string | null {
  const { catalog } = state;
  const notes = listReached(state, 0).map((scenario) => {
    const parameter = findParameter(catalog, scenario, path);
    const module = modulesOf(catalog, scenario).find((one) => one.path === ownerOf(path));
    return module && parameter && describeIdleParameter(finderOf(catalog), scenario, module, parameter.param);
  });
  const own = findParameter(catalog, state.document.scenario, path);
  return notes.includes(null) && !(own && isAboutOwnValue(own)) ? null : (notes[0] ?? null);
}

/** Whether other settings leave a parameter without effect. Its own value never decides that, so editing cannot move it. */
export const isIdleParameter = (state: PlaygroundState, parameter: Parameter): boolean =>
  !isAboutOwnValue(parameter) && findNote(state, parameter.path) !== null;
