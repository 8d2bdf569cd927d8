/** How a view's simulated seconds relate to seconds of playback. */
import type { ViewSettings } from '../../content/schema/document.ts';

/** Seconds of playback that `view.fastForward` takes, roughly. */
const FAST_FORWARD_SECONDS = 6;

/** The playback speed within `view.fastForward`, as a round number. It is 1 if the view has none. */
export function fastSpeed({ fastForward: [from, to] = [0, 0], pace = 1 }: ViewSettings): number {
  const speed = (to - from) / pace / FAST_FORWARD_SECONDS;
  return Math.max(1, Math.round(Number(speed.toPrecision(2))));
}

/** The simulated second that is shown after `seconds` of playback from `start`. */
export function timeAfter(view: ViewSettings, seconds: number, start = view.start ?? 0): number {
  const { fastForward = [0, 0], pace = 1 } = view;
  const [from, to] = fastForward.map((time) => Math.max(time, start));
  const speed = fastSpeed(view);
  const unhurried = start + seconds * pace;
  return unhurried + (speed - 1) * Math.max(0, Math.min(unhurried - from, (to - from) / speed));
}
