/**
 * What a user draws on an environment's map or picture. It reaches the running simulation as commands, and is a
 * setting of the next run, so that other seeds, sizes and designs have it too.
 */
import type { PinnedRun, PlaygroundDocument } from '../content/schema/document.ts';
import type { Command } from '../engine/contract/command.ts';
import { finderOf } from '../engine/contract/description.ts';
import { defaultsOf } from '../engine/contract/params.ts';
import { profileOf } from '../engine/contract/profile.ts';
import type { Choice, Scenario } from '../engine/contract/scenario.ts';
import { type MapValues, paintMap } from '../engine/modules/environments/rl/gridWorld/formula.ts';
import { type Catalog, findParameter, type Parameter, withLiveValues, withValue } from './parameters.ts';

/** The parameters that the environment declares as `drawnOn`. */
const listDrawnOn = (catalog: Catalog, scenario: Scenario): Parameter[] =>
  (profileOf(finderOf(catalog), scenario, 'environment').drawnOn ?? []).flatMap(
    (key) => findParameter(catalog, scenario, `environment.${key}`) ?? [],
  );

/** The parameters in which `scenario` has another map or picture than `other`. */
export const listRedrawn = (catalog: Catalog, scenario: Scenario, other: Scenario): Parameter[] =>
  listDrawnOn(catalog, scenario).filter(
    ({ path, value }) => value !== findParameter(catalog, other, path)?.value,
  );

/** A drawing leaves sliders such as Grid size without effect, so moving one chooses the kind of map that it sizes. */
export function withSizedMap(catalog: Catalog, scenario: Scenario, before: Scenario): Scenario {
  const redrawn = listRedrawn(catalog, scenario, before);
  const { kind, when } = redrawn.length === 1 ? redrawn[0].param : {};
  return kind === 'number' && when ? withValue(scenario, `environment.${when.key}`, when.is[0]) : scenario;
}

/** Whether a command paints cells of the map, or replaces the whole map or picture. */
export const isDrawing = (catalog: Catalog, scenario: Scenario, command: Command): boolean =>
  listDrawnOn(catalog, scenario).some(({ path }) => command.do === 'place' || command.path === path);

/** Only a gridworld has cells to paint. */
function paint(catalog: Catalog, scenario: Scenario, { cell = 0, cells = [cell], value }: Command): Scenario {
  const { environment } = scenario;
  const { params = {} } = finderOf(catalog)('environment', environment.id) ?? {};
  const values = { ...defaultsOf(params), ...environment } as Choice & MapValues;
  return { ...scenario, environment: { ...environment, ...paintMap(values, cells, String(value)) } };
}

/** The scenario that starts with the cells that some commands paint, and the values that they set. */
export const withDrawing = (catalog: Catalog, scenario: Scenario, commands: readonly Command[]): Scenario =>
  commands.reduce(
    (drawn, one) => (one.do === 'place' ? paint(catalog, drawn, one) : withLiveValues(drawn, [one])),
    scenario,
  );

/** The pinned runs before the current run's environment turns from `blank` to `drawn`. A design that has another map keeps it as its own. */
export function keepOtherMaps(
  catalog: Catalog,
  { scenario, pinned }: PlaygroundDocument,
  [blank, drawn]: readonly [Choice, Choice],
): PinnedRun[] {
  const paths = Object.keys(drawn)
    .filter((key) => drawn[key] !== blank[key])
    .map((key) => `environment.${key}`);
  return pinned.map((run) =>
    run.linked && listRedrawn(catalog, run.scenario, scenario).length > 0
      ? { ...run, own: [...new Set([...(run.own ?? []), ...paths])] }
      : run,
  );
}
