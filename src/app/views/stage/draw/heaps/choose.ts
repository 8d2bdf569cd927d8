/** Which events of the recent tasks a row piles up. It follows from the designs on stage, never from an outcome. */
import type { TaskReplay } from '../../../../../engine/contract/replay.ts';
import type { PartCount, Tally } from '../../../../../worker/session/tally.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import type { Script, Tone } from '../script.ts';

/** A narrower place has no room for a heap of its own. */
const MIN_HANDOFF_PITCH = 120;

export interface Heap {
  /** Follows the count. */
  text: string;
  /** Heaps of one unit have tiles of one size. */
  unit: 'task' | 'answer' | 'part';
  tone: Tone;
  tiles: { right?: number; wrong?: number; waiting?: number };
  /** The mark at which it happens. */
  site?: Point;
}

export const countOf = ({ tiles: { right = 0, wrong = 0, waiting = 0 } }: Heap): number =>
  right + wrong + waiting;

const isAmong = (rule: TaskReplay['rule'], rivals: readonly TaskReplay[]): boolean =>
  rivals.some((rival) => rival.rule === rule);

export function hasHeaps(replay: TaskReplay, rivals: readonly TaskReplay[]): boolean {
  const { agents, links, rule, steps, specialties } = replay;
  if (agents < 2) return false;
  if (links === 'line') return steps.length > 1;
  if (rule === undefined) return specialties !== undefined;
  if (links === 'mesh' || rule === 'join' || rule === 'cascade' || steps.length > 1) return false;
  // A debate's heaps already compare it with a vote.
  return rule !== 'vote' || !isAmong('debate', rivals);
}

const failures = (wrong: number, text: string, site?: Point): Heap => ({
  text,
  unit: 'task',
  tone: 'wrong',
  tiles: { wrong },
  site,
});

function heapHandoffs({ lostBy }: Tally, { agents, steps }: TaskReplay, { trays }: Script): Heap[] {
  const handoffs = trays.slice(2);
  const showsAll = handoffs.length === Math.min(agents, steps.length) - 1;
  if (!showsAll || (handoffs.length > 1 && handoffs[1].x - handoffs[0].x < MIN_HANDOFF_PITCH))
    return [failures(lostBy.length, 'lost at handoffs')];
  return handoffs.map(({ x, y, width, height }, i) =>
    // The line starts below the tray's caption.
    failures(lostBy.filter((agent) => agent === i + 1).length, 'lost here', {
      x: x + width / 2,
      y: y + height + 19,
    }),
  );
}

/** Where most of the parts went, and how they came out. */
function heapParts({ byExperts, byOthers }: Tally): Heap[] {
  const heap = (tiles: PartCount, text: string): Heap => ({ text, unit: 'part', tone: 'ink', tiles });
  const [matched, others] = [
    heap(byExperts, 'parts went to an expert'),
    heap(byOthers, 'parts went to a non-expert'),
  ];
  return [countOf(matched) > countOf(others) ? matched : others];
}

function heapAnswers(
  tally: Tally,
  rule: TaskReplay['rule'],
  rivals: readonly TaskReplay[],
  site: Point,
): Heap[] {
  const rescued = (text: string): Heap => ({
    text,
    unit: 'task',
    tone: 'right',
    tiles: { right: tally.rescued },
  });
  const shared = failures(tally.sharedMistakes, 'lost to a shared mistake', site);
  if (rule === 'debate') return [rescued('talked right'), failures(tally.spoiled, 'talked wrong')];
  if (rule === 'check')
    return [
      ...(tally.passedOver > 0 ? [failures(tally.passedOver, 'right answers missed')] : []),
      { ...rescued('right minorities rescued'), site },
    ];
  if (rule === 'lead')
    return [
      { text: 'answers not needed', unit: 'answer', tone: 'ink', tiles: { waiting: tally.unasked } },
      shared,
    ];
  return [isAmong('check', rivals) ? failures(tally.passedOver, 'right minorities outvoted', site) : shared];
}

/** A plain vote shows what the design that it is compared with sets out to change. */
export function chooseHeaps(
  tally: Tally,
  replay: TaskReplay,
  script: Script,
  rivals: readonly TaskReplay[],
): Heap[] {
  if (replay.links === 'line') return heapHandoffs(tally, replay, script);
  if (replay.rule === undefined) return heapParts(tally);
  const [{ x, y, width, height }] = script.pills;
  return heapAnswers(tally, replay.rule, rivals, { x: x + width / 2, y: y + height });
}
