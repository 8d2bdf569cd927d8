/** Works out which messages the network view draws at a given time, and how far each has travelled. */
import type { RunData } from '../../../session/runData.ts';
import { isTiled } from './glyphs.ts';

/** The messages of more liars are frequent enough in a sample. */
const MAX_UNSAMPLED_LIARS = 4;

/** How far along its link a dropped message gets. */
export const DROP_PROGRESS = 0.6;

export interface MessageMark {
  /** An index into the columns of `recording.messages`. */
  row: number;
  /** 0 at the sender, 1 at the receiver. */
  progress: number;
  state: 'moving' | 'arrived' | 'dropped';
}

export interface MarkOptions {
  time: number;
  /** Simulated seconds for which every message stays on screen, however short its latency. */
  minDuration: number;
  /** Shows true positions, for stepping. Otherwise fast messages are slowed to `minDuration`. */
  exact: boolean;
  /** Draws one message in this many. */
  sampling: number;
  /** A message that is drawn whatever the sampling. */
  selectedSerial?: number;
  /** Draws every wrong message, whatever the sampling. */
  showsAllLies?: boolean;
  /** 1 for each agent inside the view. */
  onScreen: Uint8Array;
  /** 1 for each agent to which messages are drawn. Default: all. */
  recipients?: Uint8Array;
}

/** Whether a message belongs to a one-in-`sampling` sample. The answer is the same on every frame. */
export function isSampled(serial: number, sampling: number): boolean {
  // Hashes the serial to 32 bits. With only the first, golden-ratio multiplier, the sample would follow the
  // golden-angle spiral of `discLayout` and fall in a single sector of it.
  const mixed = Math.imul(serial, 0x9e3779b1);
  return (Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b) >>> 0) * sampling < 2 ** 32;
}

/** Whether tiles have a few liars, with few links, whose messages a sample would mostly miss. */
export function hasRareLies(data: RunData, time: number): boolean {
  if (!isTiled(data) || data.graph.complete || data.messageSampling > 1) return false;
  const liars = data.byzantineAt(time).filter(Boolean).length;
  return liars > 0 && liars <= MAX_UNSAMPLED_LIARS;
}

/** The messages to draw, and how many there were before sampling. */
export function collectMarks(data: RunData, options: MarkOptions): { marks: MessageMark[]; total: number } {
  const { time, minDuration, exact, sampling, onScreen, selectedSerial } = options;
  const { from, to, sentAt, endedAt, lost, wrong, serial } = data.recording.messages;
  const marks: MessageMark[] = [];
  let total = 0;
  data.forEachMessage(time - 2 * minDuration, time, (row) => {
    const age = time - sentAt[row];
    const latency = endedAt[row] - sentAt[row];
    const duration = Math.max(latency, minDuration);
    // A lost message lingers, so that the loss can be seen.
    const lingers = lost[row] ? minDuration : 0;
    if (age > duration + lingers) return;
    const joinsTwoAgents = from[row] !== to[row] && from[row] >= 0 && to[row] >= 0;
    if (!joinsTwoAgents || !(onScreen[from[row]] || onScreen[to[row]])) return;
    if (options.recipients?.[to[row]] === 0) return;
    total++;
    const isKept = serial[row] === selectedSerial || (options.showsAllLies && wrong[row]);
    if (!isKept && !isSampled(serial[row], sampling)) return;
    const flight = exact ? latency : duration;
    const progress = age < flight ? age / flight : 1;
    if (lost[row] && progress >= DROP_PROGRESS)
      marks.push({ row, progress: DROP_PROGRESS, state: 'dropped' });
    else marks.push({ row, progress, state: age > flight ? 'arrived' : 'moving' });
  });
  return { marks, total };
}
