/** Reads and flips a document's switches. Like a slider, a switch is the edited run's if that has the setting for itself. */
import type { NamedLimit, NamedSwitch } from '../../../../content/schema/display.ts';
import { switchValue } from '../../../../document/switches.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { setRunParameter } from '../../store/pinning.ts';
import { type PlaygroundState, readControl } from '../../store/state.ts';

export const readSwitch = (state: PlaygroundState, one: NamedSwitch): boolean =>
  readControl(state, one.path)?.value === switchValue(one, true);

export function flip(controller: PlaygroundController, one: NamedSwitch, isOn: boolean): Promise<void> {
  const value = switchValue(one, isOn);
  const control = readControl(controller.state, one.path);
  if (control && control.run > 0) return setRunParameter(controller, control, value);
  const actions = isOn && one.action ? [one.action] : [];
  // The action gives the group another task, which a kept run would not get.
  const isUnfair = actions.length > 0 && controller.state.document.pinned.some(({ linked }) => !linked);
  return one.restarts || isUnfair
    ? controller.restart({ [one.path]: value })
    : controller.apply({ set: { [one.path]: value }, actions });
}

export function setLimit(controller: PlaygroundController, limit: NamedLimit, isOn: boolean): Promise<void> {
  const value = isOn ? limit.value : 0;
  const control = readControl(controller.state, limit.path);
  return control && control.run > 0
    ? setRunParameter(controller, control, value)
    : controller.restart({ [limit.path]: value });
}
