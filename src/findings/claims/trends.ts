/** Decides what may be said of the quoted lines beyond the visitor's size. */
import type { DesignResult, Shape } from '../../content/examples/finding.ts';
import { gains, lastPoint, pointAt, worsens } from '../../content/examples/lines.ts';
import { type Course, endsLevel, findShared, hasLittleAhead, readCourse, spanOf } from '../course.ts';
import { differSlightly, lookAlike } from '../phrases.ts';
import type { Facts, Run } from './facts.ts';

/** How much more agents add, from nothing at all to a gain without an end in sight. */
export type Gain = 'none' | 'noneBeyond' | 'slight' | 'limited' | 'littleBeyond' | 'steady';

/** A `run` or `line` is the one that it is about, and is absent if it is about both. */
export type Trend =
  | { kind: 'reversal' | 'parting' | 'bothFail'; at: number }
  | { kind: 'turn'; shape: Shape['kind']; at: number; line?: DesignResult }
  | { kind: 'end'; at: number; run?: Run }
  | { kind: 'gapCloses' | 'gapWidens' }
  | { kind: 'gain'; gain: Gain; at?: number }
  | { kind: 'effect'; helps: boolean; line?: DesignResult }
  | { kind: 'course'; course: Course; run?: Run };

const meansAt = (lines: readonly DesignResult[], at: number): number[] =>
  lines.map((line) => pointAt(line, at).mean);

/** The nearest size at which the line that is behind here clearly wins. Equal figures have no order to reverse. */
export function findReversal({ finding, rules, readAlike }: Facts): Trend | undefined {
  const { designs, leads, at } = finding;
  const sign = rules.better === 'more' ? 1 : -1;
  const others = leads.filter(({ design }) =>
    designs.some(({ now }) => sign * (now.mean - design.now.mean) > 0),
  );
  const size = others.find(({ from }) => from > at)?.from ?? others.at(-1)?.to;
  if (size === undefined) return undefined;
  return { kind: readAlike(designs[0].now.mean, designs[1].now.mean) ? 'parting' : 'reversal', at: size };
}

/** The nearest size at which one of two lines clearly wins, if they are level at the visitor's. */
export function findParting({ finding: { designs, leads, noLead, at } }: Facts): Trend | undefined {
  const size = leads.find(({ from }) => from > at)?.from ?? leads.at(-1)?.to;
  if (size === undefined || !noLead || noLead.kind === 'close') return undefined;
  const [here, there] = [at, size].map((one) => meansAt(designs, one));
  // A gap can be surer without being visibly wider.
  const isPlain = spanOf(there) > 2 * spanOf(here) && !differSlightly(there[0], there[1]);
  return isPlain ? { kind: 'parting', at: size } : undefined;
}

const turnOf = ({ shape }: DesignResult): number | undefined => shape.peak ?? shape.bend ?? shape.holdsTo;

/** Where one or two lines peak, level off or begin to get worse, if they agree on that. */
export function findTurn(lines: readonly DesignResult[]): Trend | undefined {
  const [first] = lines;
  const [at, shape] = [turnOf(first), first.shape.kind];
  if (at === undefined || lines.some((line) => line.shape.kind !== shape || turnOf(line) !== at))
    return undefined;
  return { kind: 'turn', shape, at, line: lines.length > 1 ? undefined : first };
}

/** Whether the gap grows at every step, to a clear lead of at least twice its first size. */
function widensGap([a, b]: readonly DesignResult[]): boolean {
  const end = lastPoint(a);
  const lastGap = end.mean - lastPoint(b).mean;
  const shares = a.points.map(({ at, mean }) => (mean - pointAt(b, at).mean) / lastGap);
  const isClear = a.beats(b, end.at) || b.beats(a, end.at);
  return (
    isClear && shares[0] >= 0 && shares[0] <= 0.5 && shares.slice(1).every((share, i) => share >= shares[i])
  );
}

/** How the gap between two lines ends, if they meet. */
function findMeeting({ finding: { designs, standings, winner, at } }: Facts): Trend | undefined {
  if (!winner) return undefined;
  const end = standings[standings.length - 1];
  if (end.noLead?.kind === 'fail') return { kind: 'bothFail', at: end.at };
  const [here, there] = [at, end.at].map((size) => meansAt(designs, size));
  const meet = !end.winner && spanOf(there) < spanOf(here) / 4 && lookAlike(there[0], there[1]);
  return meet ? { kind: 'gapCloses' } : undefined;
}

/** For lines that gain plainly from more agents, or not at all. */
function findGain(lines: readonly DesignResult[], { kind, at }: Course, { rules }: Facts): Trend | undefined {
  const gainOf = (gain: Gain, size?: number): Trend => ({ kind: 'gain', gain, at: size });
  if (kind === 'flat') return gainOf('none');
  if (kind === 'drifts' && lines.every(hasLittleAhead)) return gainOf('noneBeyond');
  if (rules.isNeutral || !lines.every(gains)) return undefined;
  // A line that rises little in all has a bend too. For a percentage, a few points can be much.
  const isSlight = !rules.isPercent && lines.every((line) => lookAlike(line.now.mean, lastPoint(line).mean));
  if (kind === 'settles') return gainOf(at && at > lines[0].now.at && isSlight ? 'slight' : 'limited', at);
  if (kind !== 'moves') return undefined;
  if (lines.every(hasLittleAhead)) return gainOf('littleBeyond');
  if (lines.every(endsLevel)) return gainOf('limited');
  return lines.some(hasLittleAhead) ? undefined : gainOf('steady');
}

function findEffect(lines: readonly DesignResult[]): Trend | undefined {
  const line = lines.length > 1 ? undefined : lines[0];
  const stillGains = (one: DesignResult): boolean =>
    gains(one) && !(one.now.at >= (one.shape.bend ?? Infinity));
  if (lines.every(stillGains)) return { kind: 'effect', helps: true, line };
  return lines.every(worsens) ? { kind: 'effect', helps: false, line } : undefined;
}

/** Among further lines, a sentence must say which it is about. What holds for both comes first. */
function listNamedTrends(lines: readonly DesignResult[], { end, rules, addsAlongAxis }: Facts): Trend[] {
  const whole = rules.isNeutral ? [] : lines.filter((line) => lastPoint(line).at >= end);
  const groups = [...(whole.length > 1 ? [whole] : []), ...whole.map((line) => [line])];
  return groups.flatMap((some) => [findTurn(some) ?? [], (addsAlongAxis && findEffect(some)) || []].flat());
}

/** What more agents do to the quoted lines, the most telling first. A baseline does not change along the axis. */
export function listTrends(facts: Facts): Trend[] {
  const { finding, quoted, end, hasOtherLines, addsAlongAxis } = facts;
  const runs = quoted.filter(({ role }, i) => role !== 'baseline' && finding.designs.at(i)?.points.length);
  const lines = runs.map((run) => finding.designs[quoted.indexOf(run)]);
  if (lines.length === 0) return facts.asked ? listNamedTrends([facts.asked], facts) : [];
  const reaches = lines.map((line) => lastPoint(line).at);
  // That larger groups fail matters more than what smaller ones do.
  if (reaches[0] < end) {
    const isShared = runs.length === finding.designs.length && reaches.every((one) => one === reaches[0]);
    return [{ kind: 'end', at: reaches[0], run: isShared ? undefined : runs[0] }];
  }
  if (lines.some(({ points }) => points.length < 2)) return [];
  const courses = lines.map(readCourse);
  const shared = Math.min(...reaches) >= end ? findShared(courses) : undefined;
  const run = shared && lines.length > 1 ? undefined : runs[0];
  const isWhole = !hasOtherLines && lines.length === finding.designs.length;
  // A kept run and the present one have no names of their own.
  const areNamed = !isWhole && runs.every(({ role }) => role === 'design');
  const widens = lines.length > 1 && !shared && widensGap(lines);
  const trends: (Trend | false | undefined)[] = [
    findMeeting(facts),
    isWhole && addsAlongAxis && shared && findGain(lines, shared, facts),
    widens && { kind: 'gapWidens' },
    ...(areNamed ? listNamedTrends(lines, facts) : []),
    { kind: 'course', course: shared ?? courses[0], run },
  ];
  return trends.filter((trend) => typeof trend === 'object');
}
