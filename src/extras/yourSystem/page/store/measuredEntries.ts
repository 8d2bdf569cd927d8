/** Reads the Measured field as people write it, into the document's table. */
import { least } from 'd3';
import type { MeasuredData } from '../../../../content/schema/document.ts';
import { formatNumber } from '../../../../engine/contract/format.ts';
import {
  SECONDS_PER_DAY,
  SECONDS_PER_HOUR,
  SECONDS_PER_WEEK,
} from '../../../../engine/contract/processSteps.ts';
import { formatPeriod } from '../../../../engine/contract/processText.ts';
import { roundNoise } from '../../../../document/quantity.ts';
import { isBudget, isPlainWord, isTimeUnit, readDuration, readRate, tidy } from './steps/phrases.ts';
import type { Work } from './steps/table.ts';
import { ask, askAboutThousands, parseAgents, parseTaskRate, parseTime, refuse } from './steps/typing.ts';

const MAX_TYPED_LENGTH = 20_000;
const RATES = { min: 1e-6, max: 1e12 };
const TIMES = { min: 1e-6, max: 1000 * 24 * SECONDS_PER_HOUR };
const ORDINARY_PERIODS = [1, 60, SECONDS_PER_HOUR, SECONDS_PER_DAY, SECONDS_PER_WEEK, 30 * SECONDS_PER_DAY];
const BARE_UNITS = ['s', 'min', 'h', 'days'];

export const exampleOf = (work: Work): string =>
  work === 'batch' ? '4 agents: 12 min; 8: 9 min' : '4 agents: 4.2 an hour; 8: 5.5';

interface Entry {
  agents: number;
  /** Its output or its time. */
  text: string;
}

/** What the agents are called, such as " runners" or " H100 GPUs". */
const NOUN = String.raw`(?: \p{L}[\p{L}\d-]{0,24}){0,3}?`;
const WITH = String.raw`\b(?:with|at|on|using)`;
const VERB = String.raw`(?:finish(?:es|ed)?|takes?|took)\b`;
const BETWEEN_ENTRIES = new RegExp(
  [
    String.raw`[;\n]|, (?=\d)`,
    // The gap before the next size, as in "and 8:" and in the rows of a spreadsheet.
    String.raw`(?:,| and)?(?<!${WITH}) (?=(?:${WITH} )?\d{1,4}(?:\t|${NOUN}(?:: | ${VERB})))`,
    // The gap after a size that comes last. Another "and" may be that of "1 h and 30 min".
    String.raw`(?<=${WITH} \w{1,8}${NOUN}),? and `,
  ].join('|'),
  'iu',
);
const SIZE_FIRST = new RegExp(
  String.raw`^(?:${WITH} )?(?<size>\d[\d,.]*)(?<noun>${NOUN})(?: ?(?:[-=]>|[:=→])| ${VERB}|(?<=\p{L}) (?=[~≈\d]))(?<text>.+)$`,
  'u',
);
const SIZE_LAST = new RegExp(String.raw`^(?<text>.+) ${WITH} (?<size>\d[\d,.]*)(?<noun>${NOUN})$`, 'u');
/** These count the work, and not those who do it. */
const WORK_NOUN = /^(task|item|doc|document|file|page|row|test|ticket|pr|prompt|sample)s?$/;

function splitEntry(entry: string, work: Work): Entry {
  const plain = tidy(entry.replace('\t', ': '));
  const parts = (SIZE_LAST.exec(plain) ?? SIZE_FIRST.exec(plain))?.groups;
  const expected = `entries such as “${exampleOf(work)}”`;
  if (!parts) refuse('Measured', entry, expected);
  const words = parts.noun
    .replace(/ (at once|in parallel)$/, '')
    .split(' ')
    .slice(1);
  const unknown = words.find((word, index) => {
    const isLast = index === words.length - 1;
    const isWork = WORK_NOUN.test(word) || isBudget({ noun: word });
    return (isLast && isWork) || !(isPlainWord(word) || /[\d-]/.test(word));
  });
  if (unknown) refuse('Measured', entry, `a number of agents, in ${expected}`, unknown);
  return { agents: parseAgents('Measured', parts.size, 1), text: parts.text.trim() };
}

/** A bare number has the unit of the entry before it, or else of the first that has one. */
function findLender(
  entries: readonly Entry[],
  index: number,
  hasUnit: (text: string) => boolean,
): Entry | undefined {
  const lends = ({ text }: Entry): boolean => hasUnit(tidy(text));
  return entries.slice(0, index + 1).findLast(lends) ?? entries.find(lends);
}

const unitIn = (text: string): string | undefined => text.match(/[a-zµμ]+/g)?.find(isTimeUnit);

function readTime(text: string, bareUnit: string): number {
  if (/each|per | in |\/| an? (?!hour$)/.test(tidy(text)) || /^\d+:\d+$/.test(text))
    refuse('Measured', text, 'the time of the whole batch with its unit, such as 12 min');
  return parseTime(text, bareUnit, TIMES, 'Measured', `times such as “${exampleOf('batch')}”`).seconds;
}

/**
 * The unit in which a bare time is likeliest, if that is not its lender's. A likely time lies between the lender's own
 * and that of perfect scaling from there.
 */
function findLikelierUnit({ agents, text }: Entry, lender: Entry, lent: string): string | undefined {
  const lenderSeconds = readTime(lender.text, lent);
  const ends = [lenderSeconds, (lenderSeconds * lender.agents) / agents];
  function distanceIn(unit: string): number {
    const seconds = readDuration(tidy(text), unit);
    return Math.max(1, seconds / Math.max(...ends), Math.min(...ends) / seconds);
  }
  const likeliest = least([lent, ...BARE_UNITS], distanceIn);
  return likeliest === lent ? undefined : likeliest;
}

function readTimes(entries: readonly Entry[]): { y: string; values: number[] } {
  const values = entries.map((entry, index) => {
    const lender = findLender(entries, index, (text) => unitIn(text) !== undefined) ?? entry;
    const lent = unitIn(tidy(lender.text)) ?? '';
    const seconds = readTime(entry.text, lent);
    const likelier = lender !== entry && findLikelierUnit(entry, lender, lent);
    if (!likelier) return seconds;
    const writeWith = (unit: string): string =>
      entries.map((one) => `${one.agents}: ${one.text}${one === entry ? ` ${unit}` : ''}`).join('; ');
    return ask('Measured', entry.text, [likelier, lent].map(writeWith));
  });
  return { y: 'Time to finish (s)', values };
}

const nearestOrdinaryPeriod = (seconds: number): number =>
  least(ORDINARY_PERIODS, (period) => Math.max(period / seconds, seconds / period)) ?? seconds;

function readRates(entries: readonly Entry[], shownSeconds: number): { y: string; values: number[] } {
  if (entries.some(({ text }) => readDuration(tidy(text)) > 0))
    throw new RangeError(
      'Measured: type a rate, such as 4.2 an hour. For a time to finish, set Work to a batch.',
    );
  const rates = entries.map(({ text }, index) => {
    const lender = findLender(entries, index, (other) => readRate(other) !== undefined);
    const period = lender && readRate(tidy(lender.text))?.seconds;
    return parseTaskRate('Measured', text, period ?? shownSeconds, RATES);
  });
  const periodSeconds = nearestOrdinaryPeriod(rates[0].periodSeconds);
  return {
    y: `Tasks ${formatPeriod(periodSeconds)}`,
    values: rates.map(({ perHour }) => roundNoise((perHour * periodSeconds) / SECONDS_PER_HOUR)),
  };
}

/** Reads the field. Rates without any period have that of the curve, `shownSeconds`. An empty field gives no table. */
export function parseMeasured(typed: string, work: Work, shownSeconds: number): MeasuredData | undefined {
  if (typed.length > MAX_TYPED_LENGTH)
    throw new RangeError(
      `Measured: over ${formatNumber(MAX_TYPED_LENGTH)} characters; drop them as a file instead.`,
    );
  if (work !== 'batch') askAboutThousands('Measured', typed);
  const entries = typed
    .split(BETWEEN_ENTRIES)
    .flatMap((entry) => entry.trim() || [])
    .map((entry) => splitEntry(entry, work));
  if (entries.length === 0) return undefined;
  const { y, values } = work === 'batch' ? readTimes(entries) : readRates(entries, shownSeconds);
  const rows = entries.map(({ agents }, index) => [agents, values[index]]);
  return {
    name: 'What you measured',
    columns: ['Agents', y],
    rows,
    x: 'Agents',
    y,
    kind: work === 'batch' ? 'time' : 'rate',
  };
}
