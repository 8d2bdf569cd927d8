/** Computes one number for each agent from what a live run has recorded anyway. NaN means that an agent has no value. */
import type { MessageCount } from '../../../../engine/contract/session.ts';
import type { LiveData } from '../../../session/liveData.ts';
import type { ChannelValue } from './agentValues.ts';

/** The messages per agent that make a steady rate. */
const MIN_MESSAGES = 4;
const SURPLUS = 1.5;

/** Where a run records a value, if it does. Compared runs may have other categories under the same channel's id. */
function findSource({ recording: { channels } }: LiveData, { channel: id, category }: ChannelValue) {
  const channel = channels.findIndex(
    (one) => one.id === id && (category === undefined ? !one.categories : one.categories?.includes(category)),
  );
  if (channel < 0) return undefined;
  const index = channels[channel].categories?.findIndex((name) => name === category);
  // A category counts as 100% while an agent is in it, so that its mean is a share of the time.
  const toNumber = (recorded: number): number =>
    index === undefined ? recorded : 100 * Number(recorded === index);
  return { channel, toNumber };
}

export function readPresentValues(data: LiveData, value: ChannelValue): Float32Array {
  const source = findSource(data, value);
  if (!source) return new Float32Array(data.n).fill(NaN);
  return data.channelAt(source.channel, data.time).map(source.toNumber);
}

/** Each agent's mean over the time since `from` in which its value is known, or else its present value. */
export function readMeans(data: LiveData, value: ChannelValue, from: number): Float32Array {
  const { n, time } = data;
  const { states, alive } = data.recording;
  const source = findSource(data, value);
  if (!source) return readPresentValues(data, value);
  // A crash ends an agent's state, unless its module records another one, such as "down".
  const hasLeftState = new Uint8Array(n);
  // The table lists changes from an initial 0. Without its first rows, a value is unknown until it next changes.
  const held = new Float64Array(n).fill(data.hasFirstRows('states') ? source.toNumber(0) : NaN);
  const heldSince = new Float64Array(n).fill(from);
  const integrals = new Float64Array(n);
  const knownSeconds = new Float64Array(n);
  function holdUntil(agent: number, until: number): void {
    const seconds = until - heldSince[agent];
    if (seconds <= 0) return;
    heldSince[agent] = until;
    if (!Number.isFinite(held[agent])) return;
    if (!hasLeftState[agent]) integrals[agent] += held[agent] * seconds;
    knownSeconds[agent] += seconds;
  }
  let change = 0;
  function followCrashes(until: number): void {
    if (value.category === undefined) return;
    for (; change < alive.count && alive.at[change] <= until; change++) {
      holdUntil(alive.agent[change], alive.at[change]);
      hasLeftState[alive.agent[change]] = 1 - alive.up[change];
    }
  }
  for (let row = 0; row < states.count && states.at[row] <= time; row++) {
    if (states.channel[row] !== source.channel) continue;
    followCrashes(states.at[row]);
    holdUntil(states.agent[row], states.at[row]);
    held[states.agent[row]] = source.toNumber(states.value[row]);
    hasLeftState[states.agent[row]] = 0;
  }
  followCrashes(time);
  return readPresentValues(data, value).map((present, agent) => {
    holdUntil(agent, time);
    return knownSeconds[agent] > 0 ? integrals[agent] / knownSeconds[agent] : present;
  });
}

/** The messages that an agent has in a period, at the run's mean rate so far. Infinity if the run has none to wait for. */
const expectMessages = ({ recording: { messages }, n, time }: LiveData, seconds: number): number =>
  messages.count === 0 ? Infinity : (messages.count / n) * (seconds / time);

/**
 * The period for rates of messages: `shortest`, doubled until it holds enough of them in every run. Otherwise the bars
 * would jump with every round. Given the period so far, it needs a clear surplus to halve it again.
 */
export function choosePeriod(runs: readonly LiveData[], shortest: number, before = shortest): number {
  const holds = (seconds: number, wanted: number): boolean =>
    runs.every((data) => seconds >= data.time || expectMessages(data, seconds) >= wanted);
  let seconds = before;
  while (!holds(seconds, MIN_MESSAGES)) seconds *= 2;
  while (seconds > shortest && holds(seconds / 2, SURPLUS * MIN_MESSAGES)) seconds /= 2;
  return seconds;
}

/** Whether the page has every message since `from`. A busy run records a sample, and keeps only its latest rows. */
export function hasAllMessages(data: LiveData, from: number): boolean {
  const keptFrom = data.hasFirstRows('messages') ? 0 : (data.recording.messages.endedAt.at(0) ?? Infinity);
  return data.messageSampling === 1 && Math.max(keptFrom, data.sampledUntil) <= from;
}

/** Each agent's messages per second since `from`. A lost message was sent, but not received. */
export function readMessageRates(data: LiveData, count: MessageCount, from: number): Float32Array {
  const { n, time } = data;
  const { messages } = data.recording;
  const isSent = count === 'sentBy';
  const [agents, times] = isSent ? [messages.from, messages.sentAt] : [messages.to, messages.endedAt];
  const counts = new Float32Array(n);
  data.forEachMessage(from, time, (row) => {
    // A round at the very start of a full period belongs to the period before, or it would be counted once too often.
    const isInPeriod = (times[row] > from || from === 0) && times[row] <= time;
    if (isInPeriod && (isSent || !messages.lost[row])) counts[agents[row]] += 1;
  });
  return counts.map((total) => (time > from ? total / (time - from) : 0));
}
