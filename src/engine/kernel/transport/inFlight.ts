/**
 * Carries out the commands that drop, delay or duplicate one message in flight. Such a command names its
 * message by `from`, `to` and the arrival time in `value`. If several match, `message` is an index among
 * them.
 */
import type { Command } from '../../contract/command.ts';
import { BATCH, LOST, TYPE_MASK } from '../queue/events.ts';
import { Message } from './message.ts';
import type { MessageQueue } from '../queue/messageQueue.ts';

type Found = Pick<Message, 'from' | 'to' | 'time' | 'serial'> & { slot: number };

/** The undropped messages in flight that match, in the order they were sent. */
function findMessages(queue: MessageQueue, matches: (message: Message) => boolean): Found[] {
  const found: Found[] = [];
  queue.forEachMessage((message, slot) => {
    const { meta, from, to, time, serial } = message;
    if (!(meta & LOST) && matches(message)) found.push({ from, to, time, serial, slot });
  });
  return found.sort((a, b) => a.serial - b.serial);
}

/** The messages with the command's sender, receiver and arrival time. */
const candidatesFor = (queue: MessageQueue, command: Command): Found[] =>
  findMessages(
    queue,
    ({ from, to, time }) => from === command.from && to === command.to && time === command.value,
  );

/**
 * Rewrites a drop by serial number as a drop by link and arrival time, or returns null if the message is not
 * in flight. Serial numbers also count commands and metric samples, so they differ between page and CLI.
 */
export function portableDrop(queue: MessageQueue, command: Command): Command | null {
  if (command.from !== undefined) return command;
  const [found] = findMessages(queue, ({ serial }) => serial === command.message);
  if (!found) return null;
  const drop: Command = { time: command.time, do: 'drop', from: found.from, to: found.to, value: found.time };
  const index = candidatesFor(queue, drop).findIndex(({ serial }) => serial === found.serial);
  return index > 0 ? { ...drop, message: index } : drop;
}

/** Marks the message that a portable drop names as lost, if it is still in flight. Returns whether it was. */
export function dropMessage(queue: MessageQueue, command: Command): boolean {
  const found = candidatesFor(queue, command)[command.message ?? 0];
  if (found) queue.markLost(found.slot, found.serial);
  return found !== undefined;
}

/**
 * Makes a message in flight arrive at `until`: instead of its own time for `delay`, and as well for `duplicate`.
 * Returns false if it is not in flight, or is part of a batch, whose messages arrive together.
 */
export function resendMessage(queue: MessageQueue, command: Command): boolean {
  const found = candidatesFor(queue, command)[command.message ?? 0];
  if (!found || (queue.meta(found.slot) & TYPE_MASK) === BATCH) return false;
  const copy = queue.read(found.slot, new Message());
  if (command.do === 'delay') queue.cancelSlot(found.slot);
  copy.time = command.until ?? copy.time;
  queue.pushMessage(copy, false);
  return true;
}
