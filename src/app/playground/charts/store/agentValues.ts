/** What the bars of Each agent can show. The ids are those of `view.agentValue`. */
import { AGENTS_PREFIX } from '../../../../document/presentation.ts';
import type { ChannelInfo } from '../../../../engine/contract/frame.ts';
import type { MessageCount } from '../../../../engine/contract/session.ts';

interface MessageValue {
  count: MessageCount;
}

export interface ChannelValue {
  /** The id of a channel, which is a value that a module records for each agent. */
  channel: string;
  /** For a categorical channel: the category whose share of the time is shown. Its index differs between modules. */
  category?: string;
}

export type AgentValue = { id: string; label: string } & (MessageValue | ChannelValue);

const messageValues: readonly AgentValue[] = [
  { id: 'world.received', label: 'Messages received', count: 'receivedBy' },
  { id: 'world.sent', label: 'Messages sent', count: 'sentBy' },
];

function listChannelValues({ id, label, categories }: ChannelInfo): AgentValue[] {
  if (!categories) return [{ id, label, channel: id }];
  return categories.map((category, index) => ({
    id: `${id}=${index}`,
    label: `${label}: ${category}`,
    channel: id,
    category,
  }));
}

/** The values of some runs' channels, after the default. `labels` are the document's, and may rename a value. */
export function listAgentValues(
  channels: readonly ChannelInfo[],
  labels: Readonly<Record<string, string>> = {},
): AgentValue[] {
  return [...messageValues, ...channels.flatMap(listChannelValues)]
    .filter((value, i, all) => all.findIndex(({ id }) => id === value.id) === i)
    .map((value) => ({ ...value, label: labels[AGENTS_PREFIX + value.id] ?? value.label }));
}

export const isShare = (value: AgentValue): boolean => 'category' in value;
