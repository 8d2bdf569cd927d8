/** What a map says: of a lead, of a cell, and of the column that has the dot. */
import { greatest, least, max } from 'd3';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import { named, type NoLead, say, type Wording } from '../../content/examples/finding.ts';
import { formatNumber, formatQuantity } from '../../engine/contract/format.ts';
import { listSpans } from '../curves/track.ts';
import { wordRanWith } from '../phrases.ts';
import {
  type CellPlace,
  type DesignMap,
  formatMeanIn,
  type Lead,
  leadIn,
  listFailing,
  type MapCell,
  meanIn,
} from './map.ts';
import { nameLead } from '../judge.ts';
import { describeLeftOut } from '../../analysis/statistics/leftOut.ts';

/** A smaller ratio reads better as a percentage. */
const MIN_FACTOR = 1.5;

export const NO_LEAD_TITLES: Readonly<Record<NoLead, string>> = {
  succeed: 'Both succeed',
  fail: 'Both fail',
  tie: 'Tie',
  close: 'Too close to call',
  unequal: 'Unequal work served',
  bound: 'Only a lower bound',
};

/** "31×", "12%", "39 points" or "0.4 s". */
export function formatLead({ measure: { unit } }: DesignMap, { own, rival, isRatio, size }: Lead): string {
  if (!isRatio) return unit === '%' ? `${formatNumber(size, 2)} points` : formatQuantity(size, unit, 2);
  const factor = Math.exp(size);
  if (factor >= MIN_FACTOR) return `${formatNumber(factor, 2)}×`;
  return `${formatNumber((100 * Math.abs(own - rival)) / rival, 2)}%`;
}

/** What follows a lead: "faster", "cheaper" or "better", unless the measure alone cannot say that. */
export function nameAdvantage({ measure, compared = 'result', mixesGuarantees }: DesignMap): string {
  const direction = measure.better === 'more' ? 'higher' : 'lower';
  return mixesGuarantees || measure.isNeutral ? direction : nameLead(compared, measure)[0].toLowerCase();
}

function describeVerdict(map: DesignMap, cell: MapCell): string {
  const { verdict } = cell;
  if (!verdict) return '';
  if (verdict.kind !== 'winner') {
    const pair = verdict.lines.map((line) => map.designs[line].label).join(' and ');
    return `${NO_LEAD_TITLES[verdict.kind]}: ${pair}.`;
  }
  const { label } = map.designs[verdict.line];
  const lead = leadIn(map, cell);
  return lead
    ? `${label} is ${lead.isAtLeast ? 'at least ' : ''}${formatLead(map, lead)} ${nameAdvantage(map)}.`
    : `Only ${label} has a result in every run.`;
}

/** Both settings, the means and the verdict. */
export function describeCell(map: DesignMap, { row, column }: CellPlace): string {
  const { rows, columns, designs, measure } = map;
  const cell = map.cells[row][column];
  const tick = rows.ticks[row];
  const where = `${rows.label}: ${rows.isList ? tick.value : tick.label}, with ${columns.ticks[column].phrase}.`;
  if (!cell.isFinal) return `${where} Not measured yet.`;
  const means = designs.map(({ label }, design) => {
    const figure = Number.isNaN(meanIn(cell, design))
      ? 'no result'
      : formatMeanIn(map, cell, design, cell.results);
    return (designs.length > 1 ? `${figure} for ${label}` : figure) + wordRanWith(cell.results[design]);
  });
  const leftOut = describeLeftOut(designs.map(({ label }, i) => ({ ...cell.results[i], name: label })));
  return `${where} ${leftOut ? `${leftOut}. ` : ''}${measure.label}: ${means.join(', ')}. ${describeVerdict(map, cell)}`.trim();
}

/** "Mean of 6 runs", with the key to the shades. */
export function describeShades(map: DesignMap, hasHalfwayGap: boolean): string {
  const { measure, cells, shaded } = map;
  const seeds = max(cells.flat(), ({ results }) => max(results, (result) => result?.seeds)) ?? 0;
  const basis = seeds > 1 ? `Mean of ${seeds} runs` : 'One run';
  if (hasHalfwayGap) return `${basis}; the line is at 50%`;
  if (shaded !== undefined && listFailing(map, shaded).length > 0)
    return `${basis}; grey: less work is served`;
  if (shaded !== undefined) return `${basis}; deeper is ${nameAdvantage(map)}`;
  const hasNoLead = cells.flat().some(({ verdict }) => verdict && verdict.kind !== 'winner');
  if (hasNoLead) return `${basis}; hatched: no clear ${measure.isNeutral ? 'lead' : 'winner'}`;
  return `${basis}; deeper: a larger lead`;
}

function describeRange(map: DesignMap, column: number, design: number): Wording {
  const { rows, cells, designs } = map;
  const failing = listFailing(map, design);
  const values = cells
    .map((row, i) => ({ mean: meanIn(row[column], design), cell: row[column], tick: rows.ticks[i] }))
    .filter(({ mean, cell }) => !Number.isNaN(mean) && !failing.includes(cell));
  const extremes = [least(values, ({ mean }) => mean), greatest(values, ({ mean }) => mean)];
  const among = extremes.map((end) => end?.cell.results[design]);
  const ends = extremes.flatMap((end) => {
    if (!end) return [];
    const setting = rows.isList ? end.tick.value : `${rows.label}: ${end.tick.label}`;
    return `${formatMeanIn(map, end.cell, design, among)}${wordRanWith(end.cell.results[design])} (${setting})`;
  });
  if (ends.length === 0)
    return cells.some((row) => failing.includes(row[column]))
      ? say`too little of the work is served`
      : say`there is no result`;
  const subject = designs.length > 1 && say` for ${named(designs[design])}`;
  return say`the result${subject} ranges from ${ends[0]} to ${ends[1]}`;
}

function describeWinners(map: DesignMap, column: number): Wording {
  const { rows, cells, designs, measure, mixesGuarantees } = map;
  const upwards = <T>(list: readonly T[]): readonly T[] => (rows.isList ? list : list.toReversed());
  const names = upwards(rows.ticks).map(({ label, value }) => (rows.isList ? value : label));
  const spans = listSpans({ verdicts: upwards(cells).map((row) => row[column].verdict) });
  const wins = spans.flatMap(({ first, last, verdict }) => {
    if (verdict.kind !== 'winner') return [];
    const where = first === last ? `at ${names[first]}` : `from ${names[first]} to ${names[last]}`;
    // Along rows of agents, a span has several sizes.
    const sizes = new Set(cells.map((row) => wordRanWith(row[column].results[verdict.line])));
    return { design: say`${named(designs[verdict.line])}${sizes.size === 1 && [...sizes][0]}`, where };
  });
  if (wins.length === 0) return say`no design has a clear lead`;
  const extreme = `${measure.better === 'more' ? 'highest' : 'lowest'} in ${inSentence(measure.label)}`;
  const clauses = wins.flatMap(({ design, where }, i) => {
    if (i === 0) return say`${design} for ${rows.label} ${where}`;
    return say`, ${i === wins.length - 1 && 'and '}${design} ${where}`;
  });
  return say`the ${mixesGuarantees || measure.isNeutral ? extreme : 'winner'} is ${clauses}`;
}

/** Each winner's span in one column, or the range of the shaded design's values. */
export function describeMap(map: DesignMap, column: number): Wording {
  const { phrase } = map.columns.ticks[column];
  if (!map.cells.every((row) => row[column].isFinal)) return say`With ${phrase}, runs are still to come.`;
  const finding =
    map.shaded === undefined ? describeWinners(map, column) : describeRange(map, column, map.shaded);
  return say`With ${phrase}, ${finding}.`;
}
