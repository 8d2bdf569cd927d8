/** Pairs the commands whose effect lasts, such as a crash, with those that end it. The kernel and the timeline both use this. */
import type { Command } from './command.ts';

/** The command that ends each lasting one. */
export const CLOSED_BY: Partial<Record<Command['do'], Command['do']>> = {
  crash: 'restart',
  cut: 'heal',
  isolate: 'heal',
  slow: 'heal',
  partition: 'heal',
};

/** Equal for commands on the same agent or link, whatever its direction. Undefined for the whole network. */
export const aimOf = ({ agent, from, to = from }: Command): number | string | undefined =>
  from === undefined ? agent : `${Math.min(from, Number(to))} ${Math.max(from, Number(to))}`;

export const closes = (closing: Command, lasting: Command): boolean =>
  CLOSED_BY[lasting.do] === closing.do &&
  aimOf(lasting) === aimOf(closing) &&
  (closing.since ?? lasting.time) === lasting.time &&
  (closing.ends ?? lasting.do) === lasting.do;

/** The positions of those lasting commands whose effect `closing` ends. */
export function locateEnded(open: readonly Command[], closing: Command): number[] {
  const healsAll = closing.do === 'heal' && aimOf(closing) === undefined && closing.since === undefined;
  const ended = open.flatMap((one, index) =>
    (healsAll ? one.do !== 'crash' : closes(closing, one)) ? index : [],
  );
  // Two effects that began at one instant still end one by one.
  return closing.since === undefined ? ended : ended.slice(-1);
}

/** The commands whose effect lasts after one more has been applied. */
export function listLastingAfter(open: readonly Command[], command: Command): readonly Command[] {
  if (CLOSED_BY[command.do]) return [...open, command];
  const ended = new Set(locateEnded(open, command));
  return open.filter((_, index) => !ended.has(index));
}
