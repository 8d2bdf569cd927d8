import type { Scenario } from '../../../engine/contract/scenario.ts';
import type { PlaygroundController } from '../store/controller.ts';
import { showError } from '../../common/store/errors.ts';
import { findParameter, withValue } from '../store/parameters.ts';
import { currentSettings } from '../store/state.ts';
import type { ByPath } from '../../../analysis/studies/study.ts';

/**
 * Restarts the current run with the parameter values of a point that was clicked on a scaling chart. `run` is 0
 * for the current run. If it is a pinned run, that gets the values too.
 */
export function runPoint(controller: PlaygroundController, run: number, values: ByPath): void {
  const { catalog } = controller.state;
  const apply = (scenario: Scenario): Scenario =>
    Object.entries(values)
      .filter(([path]) => path === 'agents' || findParameter(catalog, scenario, path))
      .reduce((result, [path, value]) => withValue(result, path, value), scenario);
  const settings = currentSettings(controller.state);
  const read = (scenario: Scenario, path: string): unknown =>
    path === 'agents' ? scenario.agents : findParameter(catalog, scenario, path)?.value;
  const chosen = run > 0 ? controller.state.document.pinned.at(run - 1) : undefined;
  // A linked run follows the restart by itself, in the settings that it shares with the current one.
  const follows =
    chosen?.linked &&
    Object.keys(values).every((path) => read(chosen.scenario, path) === read(settings, path));
  if (chosen && !follows)
    controller.editPinned(({ pinned }) =>
      pinned.map((other, index) =>
        index === run - 1 ? { ...other, scenario: apply(other.scenario), commands: [] } : other,
      ),
    );
  controller.restart(apply(settings)).catch(showError);
}
