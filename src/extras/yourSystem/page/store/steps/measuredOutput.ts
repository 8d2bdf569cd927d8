/** Reads the document's table of measurements as points on the curve, and as the text of its field. */
import { groupBySize } from '../../../../../analysis/statistics/scaling/sizes.ts';
import type { MeasuredData } from '../../../../../content/schema/document.ts';
import { formatNumber } from '../../../../../engine/contract/format.ts';
import { MAX_PROCESS_AGENTS, SECONDS_PER_HOUR } from '../../../../../engine/contract/processSteps.ts';
import { formatPeriod, formatStepTime } from '../../../../../engine/contract/processText.ts';
import { countAgents } from '../../../changes.ts';
import type { MeasuredPoint } from '../../../measured.ts';
import { detailOf, findMainGroup, groupsOf } from '../../../../../input/measurements/table.ts';
import { conversionFactor, unitInName } from '../../../../../input/tables/quantity.ts';
import { readRate, tidy } from './phrases.ts';
import type { Work } from './table.ts';

/** The field lists repeated sizes up to this many entries, and their means beyond. */
const MAX_LISTED = 24;
const NOT_TASKS = /^(tok|toks|tokens?|[kmg]i?b(ps|it)?|bytes|[mgt]?flops|speedup|efficiency)$/;

export interface MeasuredOutput {
  work: Exclude<Work, 'arrivals'>;
  /** The mean of each size, in ascending order. */
  points: MeasuredPoint[];
  /** The period in which tasks were counted. A batch has none. */
  periodSeconds?: number;
  /** What the values were taken to be, if the table does not say. */
  assumedUnit?: string;
  /** As its field shows it. */
  text: string;
}

/** The seconds in the unit of a time. Undefined if the table has none, and NaN if it is unknown. */
function readTimeUnit(data: MeasuredData): number | undefined {
  const [unit] = (detailOf(data, data.y).unit ?? unitInName(data.y, data.columns)).split('/');
  return unit ? conversionFactor(unit, 's') : undefined;
}

function convertTable(data: MeasuredData): MeasuredOutput | undefined {
  const isTime = data.kind === 'time';
  const labels = [detailOf(data, data.y).unit ?? '', data.y].map((label) =>
    tidy(label.replaceAll(/[_()[\]]/g, ' ')),
  );
  const countsOther = labels
    .join(' ')
    .split(/[ /]/)
    .some((word) => NOT_TASKS.test(word));
  if (countsOther || (!isTime && data.kind !== 'rate')) return undefined;
  const periods = labels.map((label) => readRate(`1 ${label}`)?.seconds);
  const stated = isTime ? readTimeUnit(data) : periods.find((one) => one !== undefined);
  const seconds = stated ?? (isTime ? 1 : SECONDS_PER_HOUR);
  const groups = groupsOf(data, data);
  const { pairs = [] } = groups.at(findMainGroup(groups, data.curve)) ?? {};
  const fits = pairs.every(
    ([n, value]) => Number.isInteger(n) && n >= 1 && n <= MAX_PROCESS_AGENTS && value > 0,
  );
  if (pairs.length === 0 || !fits || !(seconds > 0)) return undefined;
  const means = groupBySize(pairs).map(({ n, mean }) => [n, mean]);
  const entries = (pairs.length > MAX_LISTED ? means : pairs).map(([n, value], index) => {
    const size = index === 0 ? countAgents(n) : n;
    if (isTime) return `${size}: ${formatStepTime(value * seconds)}`;
    return `${size}: ${formatNumber(value, 6)}${index === 0 ? ` ${formatPeriod(seconds)}` : ''}`;
  });
  const factor = isTime ? seconds : SECONDS_PER_HOUR / seconds;
  return {
    ...(isTime ? { work: 'batch' } : { work: 'endless', periodSeconds: seconds }),
    ...(stated === undefined && { assumedUnit: isTime ? 'seconds' : 'tasks an hour' }),
    points: means.map(([agents, value]) => ({ agents, value: value * factor })),
    text: entries.join('; '),
  };
}

/** A table may have thousands of rows, and is asked for at each step of a drag. */
const converted = new WeakMap<MeasuredData, MeasuredOutput | undefined>();

/** Undefined unless the table holds the output of this kind of work, for sizes that the curve can have. */
export function readMeasuredOutput(data: MeasuredData | undefined, work: Work): MeasuredOutput | undefined {
  if (!data || data.alone) return undefined;
  if (!converted.has(data)) converted.set(data, convertTable(data));
  const output = converted.get(data);
  return output?.work === work ? output : undefined;
}
