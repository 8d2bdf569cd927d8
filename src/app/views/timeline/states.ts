/** Turns the recorded changes of a per-agent state, such as a Raft role, into coloured periods on a timeline. */
import { periodCounters } from '../../../engine/contract/channel.ts';
import type { ChannelInfo } from '../../../engine/contract/frame.ts';
import type { RunData } from '../../session/runData.ts';
import type { Colour } from '../drawing/draw/palette.ts';
import { capitalize } from '../../common/format.ts';
import { categoryColour } from '../drawing/draw/encoding.ts';
import { meaningsOf } from '../drawing/draw/meanings.ts';
import type { Interval } from './lanes.ts';
import type { TimeRange } from './window.ts';

export interface StateBand extends Interval {
  category: number;
  name: string;
  /** The name with its term or view: "Leader, term 2". */
  label: string;
  colour: Colour;
}

/** The index of the first of `ids` that is a categorical channel, or -1. */
export function findStateChannel(channels: readonly ChannelInfo[], ids: readonly string[]): number {
  for (const id of ids) {
    const index = channels.findIndex((channel) => channel.id === id && channel.categories);
    if (index >= 0) return index;
  }
  return -1;
}

/**
 * By category of a channel, the colour of its bands. The resting state and Byzantine agents have none. A module marks
 * its resting state only by colour: pale grey (drawn as 'grid') if it uses that, and otherwise grey ('muted').
 */
function bandColours(channel: ChannelInfo, categories: readonly string[]): (Colour | undefined)[] {
  const resting = channel.colours?.includes('paleGrey') ? 'grid' : 'muted';
  const { byzantine } = meaningsOf(channel);
  return categories.map((_, index) => {
    const colour = categoryColour(channel, index);
    return index === byzantine || colour === resting ? undefined : colour;
  });
}

/** The periods in which agents were in a state other than the resting one. `channel` indexes `recording.channels`. */
export function stateBands(
  data: RunData,
  channel: number,
  agents: readonly number[],
  range: TimeRange,
): StateBand[] {
  const { channels, states } = data.recording;
  const categories = channels[channel]?.categories;
  if (!categories) return [];
  const colours = bandColours(channels[channel], categories);
  // The channel that counts terms, views or the like, or -1. A change in it also starts a new band.
  const epochChannel = channels.findIndex(({ id }) => periodCounters[channels[channel].id]?.includes(id));
  const namesEpoch = epochChannel >= 0 && channels[channel].id === 'role';
  const current = new Map(agents.map((agent) => [agent, { category: 0, epoch: 0, since: 0 }]));
  const bands: StateBand[] = [];
  // Ends an agent's current period, and keeps it unless it is empty, too early or in the resting state.
  const endPeriod = (agent: number, to: number): void => {
    const state = current.get(agent);
    if (!state || to <= state.since || to < range.from) return;
    const { category } = state;
    const colour = colours[category];
    if (colour === undefined) return;
    const name = capitalize(categories[category]);
    const label = namesEpoch ? `${name}, ${channels[epochChannel].id} ${state.epoch}` : name;
    bands.push({ agent, from: state.since, to, category, name, label, colour });
  };
  // Each row of `states` is a change of one agent's value in one channel, in time order.
  for (let row = 0; row < states.count && states.at[row] <= range.to; row++) {
    if (states.channel[row] !== channel && states.channel[row] !== epochChannel) continue;
    const state = current.get(states.agent[row]);
    const field = states.channel[row] === channel ? 'category' : 'epoch';
    if (!state || state[field] === states.value[row]) continue;
    endPeriod(states.agent[row], states.at[row]);
    state[field] = states.value[row];
    state.since = states.at[row];
  }
  for (const agent of agents) endPeriod(agent, range.to);
  return bands;
}
