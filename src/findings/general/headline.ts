/** The headline of any comparison: who wins where, and what more agents do. It gives no cause. */
import { type DesignResult, plainText, say, type Wording } from '../../content/examples/finding.ts';
import { meanAt } from '../curves/reading.ts';
import { readFinding } from '../finding.ts';
import { findShapeOfRuns } from '../shape.ts';
import { type Contest, findContest } from './contest.ts';
import { wordContest } from './contestWords.ts';
import type { Design, Facts } from './facts.ts';
import { wordTrend, wordTrends } from './trend.ts';
import { wordEnd, wordHiddenPrice, wordLack, wordOtherSizes, wordViolation } from './warnings.ts';

const MAX_SENTENCES = 3;
const MAX_CHARACTERS = 240;

export interface GeneralHeadline {
  wording: Wording;
  /** The one or two designs that it describes, the better at the visitor's size first. */
  compared: readonly Design[];
  contest?: Contest;
}

/** The best design at the visitor's size, and the visitor's own or else the runner-up. */
function chooseCompared({ designs, asked, at, rules }: Facts): Design[] {
  const sign = rules.better === 'more' ? -1 : 1;
  const scoreOf = (design: Design): number => sign * (meanAt(design, at) ?? sign * Infinity);
  const ranked = (asked ?? designs)
    .filter((design) => (asked ? !design.lack && design.points.length > 0 : meanAt(design, at) !== undefined))
    .toSorted((a, b) => scoreOf(a) - scoreOf(b));
  return ranked.indexOf(designs[0]) > 0 ? [ranked[0], designs[0]] : ranked.slice(0, 2);
}

/** A peak is a lone bump, and no trend, if the line has none without that point. */
function dropLoneBump(line: DesignResult, { points, measurements }: Design, { rules }: Facts): DesignResult {
  const { peak } = line.shape;
  if (peak === undefined) return line;
  const rest = {
    points: points.filter(({ n }) => n !== peak),
    measurements: measurements.filter(([n]) => n !== peak),
  };
  const { kind } = findShapeOfRuns(rest, rules);
  return kind === 'flat' || kind === 'unclear' ? { ...line, shape: { kind: 'unclear' } } : line;
}

function wordGrowth(facts: Facts, compared: readonly Design[], contest?: Contest): Wording {
  const { designs } = readFinding(compared, facts.rules, facts.at);
  const lines = designs.map((line, i) => dropLoneBump(line, compared[i], facts));
  const curves = lines.filter(({ points }) => points.length > 1);
  if (facts.designs.length === 1) return wordTrend(facts, lines[0]);
  const areAlike = contest?.kind === 'tie' || contest?.kind === 'close';
  return areAlike && curves.length > 1 ? wordTrend(facts, curves[0]) : wordTrends(facts, curves);
}

const join = (sentences: readonly Wording[]): Wording =>
  sentences.filter(({ length }) => length > 0).flatMap((sentence, i) => say`${i > 0 && ' '}${sentence}`);

/** `reply` answers the page's title, and comes first. */
export function wordGeneral(facts: Facts, reply?: string): GeneralHeadline {
  const compared = chooseCompared(facts);
  const contest = compared.length > 1 ? findContest(facts, compared) : undefined;
  const failure = wordViolation(facts) ?? wordLack(facts);
  if (compared.length === 0) {
    const sentences = failure ? [failure, wordOtherSizes(facts) ?? []] : [say`Too few points for a curve.`];
    return { wording: join(sentences), compared };
  }
  const warning = wordHiddenPrice(facts, compared) ?? wordEnd(facts, compared) ?? say`${facts.caveat}`;
  const [before, after] = [
    [say`${reply}`, failure ?? [], contest ? wordContest(facts, contest) : []],
    [warning],
  ].map((some) => some.filter(({ length }) => length > 0));
  // To be shorter, a headline drops a whole sentence, and the curve itself shows the trend.
  const growth = before.length + after.length < MAX_SENTENCES ? wordGrowth(facts, compared, contest) : [];
  const whole = join([...before, growth, ...after]);
  const wording = plainText(whole).length <= MAX_CHARACTERS ? whole : join([...before, ...after]);
  return { wording, compared, contest };
}
