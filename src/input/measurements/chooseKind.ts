/** Decides what the values in a table of measurements are, such as throughputs or times. */
import { extent } from 'd3';
import { quote } from '../report.ts';
import { isProportional } from './chooseValue.ts';
import { AGENT_COUNT_NAME_SCORE, isRequestCountName, kindOf, sizeNameScore } from './names.ts';
import {
  type Ambiguity,
  detailOf,
  findMainGroup,
  groupsOf,
  type MeasuredKind,
  type MeasurementTable,
  numbersOf,
  numericColumns,
  pairsOf,
  type Reading,
} from './table.ts';

/** A value that changes by less than this factor over the sizes has no clear direction. */
const CLEAR_CHANGE = 1.2;

function firstCurve(table: MeasurementTable, reading: Omit<Reading, 'kind'>): [number, number][] {
  const groups = groupsOf(table, reading);
  return groups.at(findMainGroup(groups))?.pairs ?? [];
}

/** The value at the largest size over the value at the smallest, in the first curve. Neither may be negative. */
function overallChange(table: MeasurementTable, reading: Omit<Reading, 'kind'>): number {
  const pairs = firstCurve(table, reading).toSorted((a, b) => a[0] - b[0]);
  return pairs.length > 1 ? pairs[pairs.length - 1][1] / pairs[0][1] : 1;
}

/** Whether the values of the first curve stay within a factor of `CLEAR_CHANGE`. */
function isFlat(table: MeasurementTable, reading: Omit<Reading, 'kind'>): boolean {
  const [least = 0, most = 0] = extent(firstCurve(table, reading), ([, value]) => value);
  return most < CLEAR_CHANGE * least;
}

/**
 * A time is that of one job that the agents share, or a latency if each brings work of its own. A column that counts
 * the requests shows which. `change` is the time's overall change.
 */
function chooseKindOfTime(
  table: MeasurementTable,
  reading: Omit<Reading, 'kind'>,
  change: number,
  ambiguities: Ambiguity[],
): MeasuredKind {
  const { x, y } = reading;
  if (sizeNameScore(x) !== AGENT_COUNT_NAME_SCORE && !isRequestCountName(x)) return 'time';
  const doubt = (reason: string, alternative: MeasuredKind = 'latency'): void => {
    ambiguities.push({
      option: 'kind',
      reason: `${quote(y)} was read as ${reason}`,
      alternatives: [alternative],
    });
  };
  const requests = numericColumns(table).find((name) => name !== x && isRequestCountName(name));
  if (requests && isProportional(pairsOf(table, x, requests)) && change > 1 / CLEAR_CHANGE) {
    doubt(
      `the latency of each of several users, because ${quote(requests)} grows in proportion to ${quote(x)}.`,
      'time',
    );
    return 'latency';
  }
  if (change > CLEAR_CHANGE)
    doubt('the time for one job, but it rises, as the latency of each of several users does.');
  else if (!requests && !detailOf(table, y).role && isFlat(table, reading))
    doubt('the time for one job, which gains nothing. If larger sizes did more work, it is a latency.');
  return 'time';
}

export function chooseKind(
  table: MeasurementTable,
  reading: Omit<Reading, 'kind'>,
  ambiguities: Ambiguity[],
): MeasuredKind {
  const { y } = reading;
  const known = kindOf(table, y);
  const hasNegativeValues = numbersOf(table, y).some((value) => value < 0);
  const change = hasNegativeValues ? 1 : overallChange(table, reading);
  if (known === 'time' && !detailOf(table, y).kind)
    return chooseKindOfTime(table, reading, change, ambiguities);
  if (known) return known;
  const unnamed = `The name ${quote(y)} does not say what was measured.`;
  if (hasNegativeValues) {
    const reason = `${unnamed} It was read as a score, because it has values below zero.`;
    ambiguities.push({ option: 'kind', reason, alternatives: ['cost'] });
    return 'score';
  }
  const falls = change < 1 / CLEAR_CHANGE;
  ambiguities.push({
    option: 'kind',
    reason: `${unnamed} It was read as ${falls ? 'a time, because it falls' : 'a throughput'}.`,
    alternatives: falls ? ['rate', 'cost', 'score'] : ['latency', 'time', 'cost', 'score'],
  });
  return falls ? 'time' : 'rate';
}
