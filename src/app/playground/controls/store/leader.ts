import type { RunData } from '../../../session/runData.ts';
import { meaningsOf } from '../../../views/drawing/draw/meanings.ts';

/** The running agent that leads at a time. Undefined during an election, and in a run without leaders. */
export function findLeader(data: RunData, time: number): number | undefined {
  const { channels } = data.recording;
  const channel = channels.findIndex((one) => meaningsOf(one).isElected);
  if (channel < 0) return undefined;
  const { main } = meaningsOf(channels[channel]);
  const alive = data.aliveAt(time);
  const leader = data
    .channelAt(channel, time)
    .findIndex((role, agent) => role === main && alive[agent] === 1);
  return leader < 0 ? undefined : leader;
}
