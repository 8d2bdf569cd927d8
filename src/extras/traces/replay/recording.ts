/**
 * Converts a trace to a `Recording`, the form in which the page's views draw a simulated run. Its tables are stored
 * by column. An activity is a bar of the timeline, and its `account` is the kind of bar.
 */
import { range } from 'd3';
import { Table } from '../../../engine/contract/columns.ts';
import type { MessageKind } from '../../../engine/contract/frame.ts';
import { emptyRecording, type Recording, traceActivities } from '../../../engine/contract/recording.ts';
import type { Handoff, Trace } from '../model.ts';
import { barKinds, type TimelineBars } from './bars.ts';
import { type Fold, toPlaybackTime } from './folding.ts';

/** Real seconds that a whole trace takes to play at 1× speed. */
const PLAYBACK_SECONDS = 20;
const STATED_KINDS: MessageKind[] = [
  { id: 'delegation', label: 'Delegation', glyph: 'request' },
  { id: 'result', label: 'Result', glyph: 'reply' },
  { id: 'message', label: 'Handoff', glyph: 'payload' },
];
/** The recording's only channel holds each participant's state: `IDLE`, or 1 plus an index into `barKinds`. */
const STATE_CHANNEL = 0;
const IDLE = 0;
/** By state: idle, model call, tool call, waiting for an agent, waiting for a human, other. */
const STATE_COLOURS = ['grey', 'blue', 'ochre', 'grey', 'purple', 'cyan'] as const;
/** Each kind is followed by its inferred variant. */
const MESSAGE_KINDS = STATED_KINDS.flatMap((kind) => [
  kind,
  { ...kind, id: `inferred-${kind.id}`, label: `${kind.label} (inferred)` },
]);

const kindIndex = ({ kind, inferred }: Handoff): number =>
  MESSAGE_KINDS.findIndex(({ id }) => id === kind) + Number(inferred);

export const handoffLabel = (handoff: Handoff): string => MESSAGE_KINDS[kindIndex(handoff)].label;

/** Each participant's activity over time: the first kind of bar that is open, or idle. */
function activityStates(
  n: number,
  { agent, account, from, to, count }: Recording['activities'],
): Recording['states'] {
  // A plain array sorts faster than a typed one, because its sort merges the rows, which are already in order.
  // Event i is the start of bar i, and event count + i is its end.
  const times = new Float64Array(2 * count);
  times.set(from);
  times.set(to, count);
  const events = range(times.length).sort((a, b) => times[a] - times[b]);
  // For each participant, how many bars of each kind are open.
  const openBars = Array.from({ length: n }, () => barKinds.map(() => 0));
  const states = new Table('channel', 'agent', 'value', 'at');
  for (let participant = 0; participant < n; participant++) states.add(STATE_CHANNEL, participant, IDLE, 0);
  const current = new Uint8Array(n);
  for (const event of events) {
    const bar = event % count;
    const participant = agent[bar];
    const counts = openBars[participant];
    counts[account[bar]] += event < count ? 1 : -1;
    const openKind = counts.findIndex((bars) => bars > 0);
    const state = openKind < 0 ? IDLE : 1 + openKind;
    if (state !== current[participant]) states.add(STATE_CHANNEL, participant, state, times[event]);
    current[participant] = state;
  }
  return states.take();
}

/** The trace as a run for the shared views. Activity rows are the bars, and a message's serial is its handoff's index. */
export function toRecording(trace: Trace, { rows, bars }: TimelineBars, folds: readonly Fold[]): Recording {
  const { participants, spans } = trace;
  const seconds = toPlaybackTime(folds, trace.length);
  const messages = new Table('from', 'to', 'sentAt', 'endedAt', 'kind', 'lost', 'wrong', 'serial');
  for (const [serial, handoff] of trace.handoffs.entries()) {
    const time = toPlaybackTime(folds, handoff.time);
    // A handoff arrives at once, and is never lost or wrong.
    messages.add(handoff.from, handoff.to, time, time, kindIndex(handoff), 0, 0, serial);
  }
  const zeros = new Float64Array(bars.count);
  const agent = zeros.slice();
  for (const { participant, first, end } of rows) agent.fill(participant, first, end);
  const activities = {
    count: bars.count,
    agent,
    account: bars.kind,
    // No bar belongs to a simulated piece of work.
    piece: zeros.map(() => -1),
    from: bars.from,
    to: bars.to,
    tokens: bars.tokens,
    result: zeros,
  };
  const timeLabel = folds.length > 0 ? 'Time with idle gaps folded' : 'Time';
  return {
    ...emptyRecording(participants.length, seconds),
    names: participants.map(({ name }) => name),
    pace: seconds / PLAYBACK_SECONDS || 1,
    timeAxis: trace.startedAt === null ? { label: 'Step', unit: '' } : { label: timeLabel, unit: 's' },
    activities,
    activityLabels: Array.from(bars.span, (span, bar) =>
      barKinds[bars.kind[bar]] === 'waiting'
        ? `Waiting for ${participants[spans[span].participant].name}`
        : spans[span].name,
    ),
    messages: messages.take(),
    messageKinds: MESSAGE_KINDS,
    channels: [
      { id: 'state', label: 'Activity', categories: ['Idle', ...traceActivities], colours: STATE_COLOURS },
    ],
    states: activityStates(participants.length, activities),
  };
}
