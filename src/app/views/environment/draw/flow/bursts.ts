/**
 * Chooses the messages that show who talks to whom. A uniform sample makes a broadcast look like gossip, so this one
 * keeps or drops whole bursts. A burst is all that one agent sends at one instant.
 */
import { groups, sort } from 'd3';
import type { RunData } from '../../../../session/runData.ts';
import { DROP_PROGRESS, type MessageMark } from '../../../network/draw/messageMarks.ts';

/** Time is cut into slots, of which this many pass during a flight. */
const SLOTS_PER_FLIGHT = 2;
/** A slot shows the bursts of its first instants, until it has this many messages. */
const SLOT_BUDGET = 6;
/** The most bursts that are shown of one instant, such as a round of gossip. */
const MAX_SENDERS = 10;

/** `turn` varies the senders from slot to slot. */
function chooseInSlot({ recording }: RunData, rows: readonly number[], turn: number): number[] {
  const { from, sentAt } = recording.messages;
  const chosen: number[] = [];
  for (const [, instant] of sort(
    groups(rows, (row) => sentAt[row]),
    ([at]) => at,
  )) {
    const bursts = sort(
      groups(instant, (row) => from[row]),
      ([sender]) => sender,
    );
    const stride = Math.ceil(bursts.length / MAX_SENDERS);
    chosen.push(...bursts.filter((_, i) => (i + turn) % stride === 0).flatMap(([, burst]) => burst));
    if (chosen.length >= SLOT_BUDGET) break;
  }
  return chosen;
}

/** Each message is under way for at least `minDuration`, in simulated seconds. */
export function sampleBursts(data: RunData, time: number, minDuration: number): MessageMark[] {
  const { from, to, sentAt, endedAt, lost } = data.recording.messages;
  const slotSeconds = minDuration / SLOTS_PER_FLIGHT;
  const rows: number[] = [];
  data.forEachMessage(time - minDuration - slotSeconds, time, (row) => {
    if (from[row] >= 0 && to[row] >= 0 && from[row] !== to[row]) rows.push(row);
  });
  return groups(rows, (row) => Math.floor(sentAt[row] / slotSeconds))
    .flatMap(([slot, inSlot]) => chooseInSlot(data, inSlot, slot))
    .flatMap((row): MessageMark[] => {
      const progress = (time - sentAt[row]) / Math.max(minDuration, endedAt[row] - sentAt[row]);
      if (progress >= 1) return [];
      const isDropped = lost[row] && progress >= DROP_PROGRESS;
      return [
        isDropped ? { row, progress: DROP_PROGRESS, state: 'dropped' } : { row, progress, state: 'moving' },
      ];
    });
}
