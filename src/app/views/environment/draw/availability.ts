/** What a run has to show in the environment view. Pages ask this without loading the view's renderers. */
import type { RunData } from '../../../session/runData.ts';
import { findStateChannel } from '../../timeline/states.ts';

/** The channel that says what each agent is doing or has chosen, or -1. Large runs keep no history of it. */
export const activityChannel = ({ recording }: RunData): number =>
  recording.states.count > 0 ? findStateChannel(recording.channels, ['doing', 'choice', 'call']) : -1;

/**
 * Whether the environment view has anything to show. It can become true after the first events. A minor scene counts
 * only as the chosen `panel`.
 */
export function hasEnvironment(data: RunData, time: number, panel?: string): boolean {
  const hasScene = data.scenesAt(time).some(({ minor, label }) => !minor || label === panel);
  return hasScene || data.recording.committed.count > 0 || hasTimeAxis(data);
}

export function hasTimeAxis(data: RunData): boolean {
  const { activities, stepArrivals } = data.recording;
  return activities.count > 0 || stepArrivals.length > 0 || activityChannel(data) >= 0;
}

/** Whether the chosen `panel` draws no links, although not all agents are linked. */
export const hidesLinks = (data: RunData, panel?: string): boolean =>
  data
    .scenesAt(data.end)
    .some(
      (scene) =>
        scene.label === panel && scene.kind === 'flow' && scene.layout === 'pools' && !scene.isComplete,
    );
