/** Decides how new parameter values reach the screen: through the running simulation, or through a new run. */
import { presetPaths } from '../../../content/schema/rows.ts';
import { allFollowLive } from '../../../document/linkedRuns.ts';
import { originalOf } from '../../../document/links/exampleLink.ts';
import { findParameter } from '../../../document/parameters.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import type { Playhead } from './playhead.ts';
import { acceptedSettings, currentSettings, type ParameterValues, type PlaygroundState } from './state.ts';

export type ChangeRoute =
  /** Give the change to the running simulation, as commands at the playhead. */
  | 'send'
  /** Show runs that have had the new values from time 0, and leave the playhead where it is. */
  | 'swap'
  /** Start a new run with the new values, just before the event that the example is about, such as a crash. */
  | 'restartAtEvent'
  /** Start a new run with the new values, from its beginning. */
  | 'restart';

/**
 * `control` is the path of the parameter whose control made the change, if a control did. A change without values
 * consists only of actions, and is always sent.
 */
export function chooseRoute(
  state: PlaygroundState,
  playhead: Playhead,
  values: ParameterValues,
  control?: string,
): ChangeRoute {
  const settings = acceptedSettings(state);
  if (control && control in values) {
    const param = findParameter(state.catalog, settings, control)?.param;
    const isSlider = param?.kind === 'number' && !param.refersToAgents;
    if (isSlider && !canSend(state, playhead, control)) return 'swap';
    if (isTooLate(state, playhead, control)) return 'restartAtEvent';
  }
  return Object.keys(values).every((path) => isMidRun(playhead) && isLive(state, settings, path))
    ? 'send'
    : 'restart';
}

/** Whether a control's new value would go to the running simulation. Only a `live` parameter can change in mid-run. */
export function canSend(state: PlaygroundState, playhead: Playhead, path: string): boolean {
  return (
    isLive(state, currentSettings(state), path) && isMidRun(playhead) && !isTooLate(state, playhead, path)
  );
}

/** A value that only some designs could take in mid-run would leave the others at a value that no slider shows. */
const isLive = ({ catalog, document }: PlaygroundState, settings: Scenario, path: string): boolean =>
  findParameter(catalog, settings, path)?.param.live === true && allFollowLive(catalog, document, path);

const isMidRun = ({ time, isAtEnd }: Playhead): boolean => time > 0 && !isAtEnd;

/**
 * Whether the event that an example is about has passed, so that changing the running simulation would show too little.
 * The example states that time, and it holds only for the sliders and the preset menu that the example came with.
 */
function isTooLate({ document, opened }: PlaygroundState, { time }: Playhead, path: string): boolean {
  const example = originalOf(document);
  const cameWithExample =
    (example ?? opened).view.controls?.includes(path) || presetPaths(example?.display).includes(path);
  return cameWithExample && time >= (document.display?.slidersReplayFrom ?? Infinity);
}
