/** Short sentences on what one or two of a question's lines do along its axis. Each list has the most telling first. */
import { conjugate } from '../../analysis/studies/scaling/findings.ts';
import { axisPhrase, formatTick, inSentence } from '../../analysis/studies/sweep/format.ts';
import { type Axis, type Sweep, sweptValues } from '../../analysis/studies/sweep/sweep.ts';
import { type DesignResult, marked, named, say, type Wording } from '../../content/examples/finding.ts';
import { gains, lastPoint, pointAt, worsens } from '../../content/examples/lines.ts';
import { readCourse } from '../course.ts';

/** "8 agents" and "8". */
const listSizes = (axis: Axis, at: number): Wording[] =>
  [axisPhrase(axis, at), formatTick(axis, at)].map((text) => marked(at, text));

const turnOf = ({ shape }: DesignResult): number | undefined => shape.peak ?? shape.bend ?? shape.holdsTo;

/** Where the lines peak, level off or begin to get worse, if they agree on that. */
export function listTurns({ axis, metric }: Sweep, lines: readonly DesignResult[]): Wording[] {
  const [first] = lines;
  const [turn, { kind }] = [turnOf(first), first.shape];
  if (turn === undefined || lines.some((line) => line.shape.kind !== kind || turnOf(line) !== turn))
    return [];
  const act = (verb: string): Wording =>
    lines.length > 1 ? say`Both ${verb}` : say`${named(first)} ${conjugate(first.label, verb)}`;
  return listSizes(axis, turn).map((size) => {
    if (kind === 'levelsOff') return say`${act('level')} off at ${size}.`;
    if (kind === 'worsens') return say`${act('hold')} up to ${size}.`;
    return metric.better === 'more' ? say`${act('peak')} at ${size}.` : say`${act('bottom')} out at ${size}.`;
  });
}

/** The nearest size at which the line that loses here wins. */
function listCrossings({ axis }: Sweep, [a, b]: readonly DesignResult[]): Wording[] {
  const [ahead, behind] = a.beats(b) ? [a, b] : [b, a];
  const reversed = ahead.beats(behind) ? axis.values.filter((at) => behind.beats(ahead, at)) : [];
  const at = reversed.find((one) => one > a.now.at) ?? reversed.at(-1);
  return at === undefined ? [] : listSizes(axis, at).map((size) => say`The order is reversed at ${size}.`);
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

function listEffects({ axis }: Sweep, lines: readonly DesignResult[]): Wording[] {
  const cause = axis.increase ?? `More ${inSentence(axis.label)}`;
  const whom = lines.length > 1 ? say`both` : named(lines[0]);
  const stillGains = (line: DesignResult): boolean =>
    gains(line) && !(line.now.at >= (line.shape.bend ?? Infinity));
  if (lines.every(stillGains)) return [say`${cause} help ${whom}.`];
  if (lines.every(worsens)) return [say`${cause} hurt ${whom}.`];
  if (lines.length === 1) return [];
  if (lines.every((line) => readCourse(line).kind === 'flat')) return [say`${cause} change little.`];
  return widensGap(lines) ? [say`${cause} widen the gap.`] : [];
}

/** What holds for both lines, and then for one. Nothing is said of a line that ends early. */
export function listTrends(sweep: Sweep, quoted: readonly DesignResult[]): Wording[] {
  const lines = quoted.filter((line) => lastPoint(line).at === sweptValues(sweep.axis).at(-1));
  const describe = (some: readonly DesignResult[]): Wording[] => [
    ...listTurns(sweep, some),
    ...listEffects(sweep, some),
  ];
  return [
    ...(lines.length > 1 ? [...listCrossings(sweep, lines), ...describe(lines)] : []),
    // "No retries hold up" would say the opposite.
    ...lines.filter(({ label }) => !label.startsWith('No ')).flatMap((line) => describe([line])),
  ];
}
