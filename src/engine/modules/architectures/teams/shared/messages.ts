/** The messages between the agents of a team. They are counted and drawn, but do not pass through the network. */
import type { MessageKind } from '../../../../contract/frame.ts';
import type { Team } from './state.ts';
import { addMessage } from './trail.ts';

export const ASSIGNMENT: MessageKind = {
  id: 'assignment',
  label: 'Assignment',
  glyph: 'request',
  colour: 'purple',
};
/** A result that is sent to peers without being asked for. */
export const RESULT: MessageKind = { id: 'report', label: 'Result', glyph: 'payload', colour: 'pink' };
/** A result that answers an assignment. It shares the id of RESULT, and differs only in how it is drawn. */
export const REPORT: MessageKind = { id: 'report', label: 'Result', glyph: 'reply', replyTo: ASSIGNMENT.id };
export const REVIEW: MessageKind = {
  id: 'review',
  label: 'Review request',
  glyph: 'control',
  colour: 'cyan',
};
export const BID: MessageKind = { id: 'bid', label: 'Bid', glyph: 'vote', colour: 'green' };

interface Message {
  kind: MessageKind;
  from: number;
  to: number;
  /** The steps that it is about. */
  steps: readonly number[];
  /** Time in flight. */
  seconds: number;
  /** Seconds until it is sent. */
  delay?: number;
}

/** Counts a message between two agents and adds it to the recording. */
export function recordMessage(
  { host, run }: Team,
  { kind, from: sender, to: recipient, steps, seconds, delay = 0 }: Message,
): void {
  run.usage.messages += 1;
  host.countDirectMessage(sender, recipient);
  if (host.log === null) return;
  const subject = steps.length === 0 ? '' : `, step ${steps.map((step) => step + 1).join(', ')}`;
  const sentAt = host.now + delay;
  const arrivesAt = sentAt + seconds;
  const carriesResult = kind.id === RESULT.id;
  const alwaysLies = host.traits.honesty[sender] === 0 && !run.isSolo;
  const isLie = carriesResult && alwaysLies;
  const text = `Task ${run.task.serial + 1}${subject}`;
  host.log.recordMessage(sender, recipient, sentAt, arrivesAt, kind, text, isLie);
  if (run.trail)
    addMessage(run.trail, recipient, { kind: kind.id, sender, steps, from: sentAt, to: arrivesAt });
}

/** Records a message that is passed along `path` and takes `totalSeconds` in all. */
export function recordRelay(
  team: Team,
  kind: MessageKind,
  path: readonly number[],
  step: number,
  totalSeconds: number,
): void {
  const seconds = totalSeconds / (path.length - 1);
  for (let hop = 0; hop < path.length - 1; hop++)
    recordMessage(team, {
      kind,
      from: path[hop],
      to: path[hop + 1],
      steps: [step],
      seconds,
      delay: hop * seconds,
    });
}
