/** Reads each template's claim back from its words, and checks it against the random curves that gave it. */
import { mean, randomLcg, randomNormal, range } from 'd3';
import { expect, it } from 'vitest';
import { compareOutcomes } from '../../../src/analysis/statistics/outcomes.ts';
import { isBetter } from '../../../src/findings/judge.ts';
import { headlineOf, lineOf, type Measure, messages, success, throughput, time } from './lines.ts';

const SIZES = [1, 2, 4, 8, 16, 32];
const random = randomLcg(0.148);
const noise = randomNormal.source(random)();
const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)];

const SHAPES: ((n: number) => number)[] = [
  () => 1,
  (n) => n,
  (n) => n ** 2,
  (n) => 1 / n,
  (n) => n ** 0.4,
  (n) => n ** -0.3,
  (n) => n / (n + 1),
  (n) => Math.min(n, 4),
  (n) => n / (1 + 0.05 * n ** 2),
  (n) => 1 / n + n / 30,
  () => 0.3 + random(),
];

/** Six seeds at each size. */
function drawLine({ isPercent }: Measure): number[][] {
  const values = SIZES.map(pick(SHAPES));
  const scale = (20 + 70 * random()) / (isPercent ? Math.max(...values) : 1);
  const spread = pick([0, 0.02, 0.3]);
  return values.map((value) =>
    range(6).map(() => Math.min(isPercent ? 100 : Infinity, scale * value * Math.exp(spread * noise()))),
  );
}

interface Case {
  measure: Measure;
  lines: Record<string, number[][]>;
  text: string;
}

const cases = range(1500).map((): Case => {
  const measure = { ...pick([throughput, time, messages, success]), format: (x: number) => x.toPrecision(3) };
  const A = drawLine(measure);
  const jitter = pick([0, 0.1, 0.5]);
  const near = A.map((seeds) => seeds.map((value) => value * Math.exp(jitter * noise())));
  const lines = pick<Case['lines']>([
    { A },
    { A, B: near },
    { A, B: drawLine(measure) },
    { A, B: drawLine(measure) },
  ]);
  const designs = Object.entries(lines).map(([label, results]) => lineOf(label, results));
  return { measure, lines, text: headlineOf(measure, designs, { at: pick(SIZES) }) };
});

const toNumber = (text: string): number => Number(text.replaceAll(',', ''));
const meansOf = ({ lines }: Case, name: string): number[] => lines[name].map((seeds) => mean(seeds)!);
/** Higher is better. */
const scoresOf = (one: Case, name: string): number[] =>
  meansOf(one, name).map((value) => (one.measure.better === 'more' ? value : -value));
const marginOf = ({ measure }: Case, a: number, b: number): number =>
  measure.isPercent ? 2 : 0.1 * Math.min(a, b);
const isAbout = (said: string, value: number): boolean => Math.abs(toNumber(said) / value - 1) < 0.051;
const winsOf = ({ lines, measure }: Case, a: string, b: string): number[] =>
  SIZES.filter((_, i) => isBetter({ outcomes: lines[a][i] }, { outcomes: lines[b][i] }, measure));
const hasNoLead = (one: Case): boolean => [...winsOf(one, 'A', 'B'), ...winsOf(one, 'B', 'A')].length === 0;
/** The line that a sentence without names describes. */
const subjectOf = ({ lines, text }: Case): string => ('B' in lines ? text[0] : 'A');
const namesIn = (word: string): string[] => (word === 'both' ? ['A', 'B'] : [word]);

function isWhere(where: string, wins: number[]): boolean {
  const said = (where.match(/\d+/g) ?? []).map(Number);
  if (/most|some/.test(where)) return where.includes('most') === wins.length > SIZES.length / 2;
  if (where.startsWith('at')) return String(wins) === String(where.includes('every') ? SIZES : said);
  const [from, to = Infinity] = said;
  return String(wins) === String(SIZES.filter((n) => n >= from && n <= to));
}

function looksAhead(one: Case, a: string, b: string, size: number): boolean {
  const [x, y] = [a, b].map((name) => scoresOf(one, name)[SIZES.indexOf(size)]);
  return x - y > marginOf(one, Math.abs(x), Math.abs(y));
}

function gapAt(one: Case, [a, b]: string[], unit: string, size: number): number {
  const [winner, loser] = [a, b].map((name) => meansOf(one, name)[SIZES.indexOf(size)]);
  if (unit === '×') return Math.max(winner / loser, loser / winner);
  return Math.abs(winner - loser) * (unit === '%' ? 100 / loser : 1);
}

function doubles(one: Case, name: string, verb: string): boolean {
  const factor = { halves: 0.5, doubles: 2, quadruples: 4 }[verb]!;
  const means = meansOf(one, name);
  const isNear = (found: number, share: number) => Math.abs(found / factor - 1) <= share;
  return (
    isNear((means[5] / means[0]) ** 0.2, 0.1) && means.slice(1).every((x, i) => isNear(x / means[i], 0.25))
  );
}

/** Whether a line has gained by a size, and gains under a tenth of the whole or a margin after it. Costs count as rates. */
function levelsOff(one: Case, name: string, size: string): boolean {
  const means = meansOf(one, name);
  const scores = means.map((x) => (one.measure.better === 'more' ? x : 1 / x));
  const best = scores.indexOf(Math.max(...scores));
  return range(1, SIZES.indexOf(Number(size)) + 1).some(
    (i) =>
      scores[best] - scores[i] <= 0.1 * (scores[best] - scores[0]) ||
      Math.abs(means[best] - means[i]) <= marginOf(one, means[best], means[i]),
  );
}

const GAP = String.raw`([\d.,]+)(×|%| point)s?`;
const VERB = '(halves|doubles|quadruples)';
const HELP = '(?:help|lower the cost for)';
const HURT = '(?:hurt|slow down|raise (?:the cost|it) for)';

const CLAIMS: [string, (one: Case, ...words: string[]) => boolean][] = [
  [
    'tie at every size',
    ({ lines, measure }) =>
      lines.A.every(
        (seeds, i) => compareOutcomes({ outcomes: seeds }, { outcomes: lines.B[i] }, measure) === 'tied',
      ),
  ],
  [
    'stay within',
    (one) => {
      const [a, b] = [meansOf(one, 'A'), meansOf(one, 'B')];
      return hasNoLead(one) && a.every((x, i) => Math.abs(x - b[i]) <= marginOf(one, x, b[i]));
    },
  ],
  ['^Neither', hasNoLead],
  [
    String.raw`^(A|B) beats (A|B) (.*?), but loses (.*?)\.`,
    (one, a, b, wins, losses) => isWhere(wins, winsOf(one, a, b)) && isWhere(losses, winsOf(one, b, a)),
  ],
  [
    '^(A|B) beats (A|B) (.*?), by ',
    (one, a, b, where) => isWhere(where, winsOf(one, a, b)) && winsOf(one, b, a).length === 0,
  ],
  [
    `^(A|B) beats (A|B) at every size, by ${GAP} at 1 agent and ${GAP} at 32`,
    (one, a, b, first, unit, last) =>
      isAbout(first, gapAt(one, [a, b], unit, 1)) &&
      isAbout(last, gapAt(one, [a, b], unit, 32)) &&
      SIZES.every(
        (size) =>
          gapAt(one, [a, b], unit, size) <=
          1.1 * Math.max(...[1, 32].map((end) => gapAt(one, [a, b], unit, end))),
      ),
  ],
  [
    String.raw`^(A|B) beats (A|B) [^.]*, by (?:up to )?${GAP}\.`,
    (one, a, b, gap, unit) =>
      isAbout(gap, Math.max(...winsOf(one, a, b).map((size) => gapAt(one, [a, b], unit, size)))),
  ],
  [
    String.raw`^(A|B) beats (A|B) by (?:up to )?${GAP}\.`,
    (one, a, b, gap, unit) => {
      const wins = winsOf(one, a, b);
      const ahead = SIZES.filter((size) => wins.includes(size) || looksAhead(one, a, b, size));
      const isNeverBehind =
        !SIZES.some((size) => looksAhead(one, b, a, size)) && winsOf(one, b, a).length === 0;
      const widest = Math.max(...ahead.map((size) => gapAt(one, [a, b], unit, size)));
      const leading = SIZES.filter((_, i) => scoresOf(one, a)[i] > scoresOf(one, b)[i]);
      return wins.length > 0 && leading.length > SIZES.length / 2 && isNeverBehind && isAbout(gap, widest);
    },
  ],
  [
    'make little difference',
    (one) =>
      (/tie|within/.test(one.text) ? [subjectOf(one)] : Object.keys(one.lines)).every((name) => {
        const [low, high] = [Math.min(...meansOf(one, name)), Math.max(...meansOf(one, name))];
        return high - low <= 2 * marginOf(one, low, high);
      }),
  ],
  [
    String.raw`results range from (\S+) to (\S+)\.$`,
    (one, low, high) =>
      isAbout(low, Math.min(...meansOf(one, subjectOf(one)))) &&
      isAbout(high, Math.max(...meansOf(one, subjectOf(one)))),
  ],
  [
    String.raw`up to about (\d+), where the curve levels off near (\S+)\.$`,
    (one, size, level) =>
      levelsOff(one, subjectOf(one), size) && isAbout(level, meansOf(one, subjectOf(one))[5]),
  ],
  [
    String.raw`up to about (\d+), where the curve turns back near (\S+)\.$`,
    (one, size, level) => {
      const scores = scoresOf(one, subjectOf(one));
      const best = Math.max(...scores);
      return (
        scores[SIZES.indexOf(Number(size))] === best && scores[5] < best && isAbout(level, Math.abs(best))
      );
    },
  ],
  [String.raw`roughly ${VERB} (?!.* for )`, (one, verb) => doubles(one, subjectOf(one), verb)],
  [
    `roughly ${VERB} the \\w+ for (A|B|both)`,
    (one, verb, who) => namesIn(who).every((name) => doubles(one, name, verb)),
  ],
  [`and ${VERB} it for (A|B)`, (one, verb, name) => doubles(one, name, verb)],
  [
    String.raw`32 times as large takes (\S+) times as long`,
    (one, factor) => isAbout(factor, meansOf(one, subjectOf(one))[5] / meansOf(one, subjectOf(one))[0]),
  ],
  [
    String.raw`Going from (\d+) to (\d+) agents (raises|lowers) .* from (\S+) to (\S+)\.$`,
    (one, first, last, verb, from, to) => {
      const means = meansOf(one, subjectOf(one));
      const [start, end] = [first, last].map((size) => means[SIZES.indexOf(Number(size))]);
      const isMostOfChange = (end - start) / (means[5] - means[0]) >= 0.8;
      return (
        isAbout(from, start) && isAbout(to, end) && end > start === (verb === 'raises') && isMostOfChange
      );
    },
  ],
  [
    `${HELP} (A|B|both)`,
    (one, who) => namesIn(who).every((name) => scoresOf(one, name)[5] > scoresOf(one, name)[0]),
  ],
  [String.raw`${HELP} (A|B) up to about (\d+)`, levelsOff],
  [
    String.raw`but little beyond (\d+)`,
    (one, size) => levelsOff(one, 'A', size) && levelsOff(one, 'B', size),
  ],
  [
    String.raw`${HURT} (A|B|both)[.,]`,
    (one, who) => namesIn(who).every((name) => scoresOf(one, name)[5] < scoresOf(one, name)[0]),
  ],
  [
    String.raw`(?:${HURT}|, and) (A|B|both) beyond (\d+)`,
    (one, who, size) =>
      namesIn(who).every((name) => scoresOf(one, name)[5] < scoresOf(one, name)[SIZES.indexOf(Number(size))]),
  ],
  [
    'especially (A|B)',
    (one, name) => {
      const [more, less] = [name, name === 'A' ? 'B' : 'A'].map((each) => {
        const means = meansOf(one, each);
        return Math.abs(one.measure.isPercent ? means[5] - means[0] : Math.log(means[5] / means[0]));
      });
      return more > less;
    },
  ],
];

it.each(CLAIMS)('“%s” holds wherever it is said', (pattern, holds) => {
  const making = cases.filter(({ text }) => new RegExp(pattern).test(text));
  expect(making.length).toBeGreaterThan(0);
  const failing = making.filter((one) => !holds(one, ...new RegExp(pattern).exec(one.text)!.slice(1)));
  const show = (one: Case) => [one.text, ...Object.keys(one.lines).map((name) => String(meansOf(one, name)))];
  expect(failing.map(show)).toEqual([]);
});

it('says nothing that no claim checks', () => {
  const sentences = cases.flatMap(({ text }) => text.split(/(?<=\.) /));
  expect(sentences.filter((one) => !CLAIMS.some(([pattern]) => new RegExp(pattern).test(one)))).toEqual([]);
});
