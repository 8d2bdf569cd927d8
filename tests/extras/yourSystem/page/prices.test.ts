import { describe, expect, it } from 'vitest';
import { defineProcess } from '../../../../src/content/yourSystem/starts.ts';
import { meanSeconds, stepDefaults } from '../../../../src/engine/contract/processSteps.ts';
import { pasteRows } from '../../../../src/extras/yourSystem/page/store/pastedRows.ts';
import {
  formatPrice,
  parseAgentPrice,
  parsePrice,
} from '../../../../src/extras/yourSystem/page/store/steps/prices.ts';
import {
  formatTime,
  joinTable,
  type Row,
  shareTokens,
  splitTable,
  tokensOfLimit,
  withPrice,
  withTime,
  withUses,
  withWork,
} from '../../../../src/extras/yourSystem/page/store/steps/table.ts';
import { parseStepTime, rangesIn } from '../../../../src/extras/yourSystem/page/store/steps/typing.ts';
import { catalog } from '../../../helpers/demos.ts';

const rangeOf = rangesIn(catalog);
const priceOf = (typed: string, row: Row = stepDefaults) =>
  parsePrice(typed, tokensOfLimit(row), rangeOf('price'));
const timeOf = (typed: string) => parseStepTime(typed, 's', rangeOf('seconds'));

describe('a step’s cost', () => {
  it.each([
    ['$4.50', 4.5],
    ['4.5', 4.5],
    ['4,50 USD', 4.5],
    ['$ 4.50 per pass', 4.5],
    ['about $2 a task', 2],
    ['10 cents', 0.1],
    ['$0.00035', 0.00035],
    ['$1,200', 1200],
    ['1.5M tokens at $3/M', 4.5],
    ['1.5M at $3/M', 4.5],
    ['1.5M tokens @ $3/MTok', 4.5],
    ['1,500,000 tokens at $3 per million tokens', 4.5],
    ['20k tokens at $0.003 per 1k', 0.06],
    ['1M input tokens at $3/M + 100k output tokens at $15/M', 4.5],
    ['', 0],
    ['free', 0],
  ])('“%s” is $%d, and is read back from its field', (typed, dollars) => {
    const price = priceOf(typed);
    expect(price.price).toBe(dollars);
    expect(priceOf(formatPrice(price))).toEqual(price);
  });

  it.each(['cheap', '-3', '€4', '$2 an hour', '1.5M tokens', '$3-5', '5 min at $3/M', '$3/0', '$2B'])(
    '“%s” is refused',
    (typed) => {
      expect(() => priceOf(typed)).toThrow(/^Cost: “.+”; expected /);
    },
  );

  it('asks for the tokens only if the limit does not have them', () => {
    const limited: Row = { ...stepDefaults, rate: 4e6, uses: 1.5e6, budget: 'tokens' };
    const priced = withPrice(limited, priceOf('$3/M', limited));
    expect([priced.price, withUses(priced, 2e6).price]).toEqual([4.5, 6]);
    expect(() => priceOf('$3/M')).toThrow('expected the tokens too');
    expect(() => priceOf('$3/M', { ...limited, budget: 'dollars' })).toThrow('expected the tokens too');
  });

  it('takes no tokens from a limit on requests, and does not pay the same tokens twice', () => {
    expect(() => priceOf('$3/M', { ...stepDefaults, rate: 50, uses: 10 })).toThrow('expected the tokens too');
    const limited: Row = { ...stepDefaults, rate: 4e6, uses: 1.5e6 };
    expect(priceOf('$3/M + $0.10', limited).price).toBe(4.6);
    for (const typed of ['$3/M and $15/M', '$3/M + 100k at $15/M'])
      expect(() => priceOf(typed, limited)).toThrow('expected the tokens too');
  });

  it('is pasted from a column with its heading, and gives its tokens to a pasted limit', () => {
    const paste = (...lines: string[]) =>
      pasteRows(
        joinTable(defineProcess({ steps: [{}] })),
        lines.join('\n'),
        { index: 0, column: 'name' },
        rangeOf,
      ).steps;
    expect(
      paste(
        'Step\tTime\tCost ($)\tLimit',
        'Code\t6 min\t1.5M at $3/M\t4M TPM',
        'Test\t1 min\t0.10\t2',
        'Merge\t1 min\t\t',
      ),
    ).toMatchObject([{ price: 4.5, uses: 1.5e6 }, { price: 0.1, limit: 2 }, { price: 0 }]);
    for (const heading of ['Cost per hour', 'Cost (€)', 'Cost (cents)'])
      expect(() => paste(`Step\tTime\t${heading}`, 'Code\t6 min\t2')).toThrow('none of the columns');
  });

  it('gives its tokens to a limit on tokens, and to no other', () => {
    const priced = withPrice(stepDefaults, priceOf('1.5M tokens at $3/M'));
    const usesOf = (budget: string): number => shareTokens({ ...priced, rate: 4e6, budget }).uses;
    expect([usesOf('tokens'), usesOf('dollars')]).toEqual([1.5e6, 1]);
  });

  it('keeps its tokens until the price is changed elsewhere', () => {
    const row = withPrice(stepDefaults, priceOf('1.5M tokens at $3/M'));
    const { process, notes } = splitTable({ ...defineProcess({ steps: [] }), steps: [row] });
    const shownAt = (price: number): string =>
      formatPrice(joinTable({ ...process, steps: [{ ...stepDefaults, price }] }, notes).steps[0]);
    expect([shownAt(4.5), shownAt(2)]).toEqual(['1.5M tokens at $3/M', '$2.00']);
  });
});

describe('an agent’s cost', () => {
  it.each([
    ['2', 2],
    ['$0.40', 0.4],
    ['$2/h', 2],
    ['$2 per agent per hour', 2],
    ['40 cents an hour', 0.4],
    ['$48 a day', 2],
    ['$720 monthly', 1],
    ['none', 0],
  ])('“%s” is $%d an hour', (typed, dollars) => {
    expect(parseAgentPrice(typed, rangeOf('agentPrice'))).toBe(dollars);
  });

  it.each(['$2 a task', '-1', '€2', 'lots'])('“%s” is refused', (typed) => {
    expect(() => parseAgentPrice(typed, rangeOf('agentPrice'))).toThrow(/^Cost of an agent: /);
  });
});

describe('a time with a 95th percentile', () => {
  it.each([
    '6 min, p95 25 min',
    '6 min p95 25',
    '6, P95: 25 min',
    'median 6 min, p95 25 min',
    'p50 6m / p95 25m',
    '6 min (95th percentile 25 min)',
    '360 s, p95 25 min',
  ])('“%s” has a mean of 8.74 min', (typed) => {
    const row = withTime(stepDefaults, timeOf(typed), 'batch');
    expect(formatTime(row)).toBe('6 min, p95 25 min');
    expect(meanSeconds(row) / 60).toBeCloseTo(8.74, 2);
  });

  it.each([
    '6 min, p95 5 min',
    '1 s, p95 1 h',
    'p95 25 min',
    '6 min, p95',
    '3-9 min, p95 25 min',
    '6 min, p99 25 min',
    '6 min on average, p95 25 min',
  ])('“%s” is refused', (typed) => expect(() => timeOf(typed)).toThrow(/^Time: .+ expected .*p95/));

  it('outlasts another kind of work, but not another time', () => {
    const table = joinTable(defineProcess({ steps: [{ seconds: 360, p95Seconds: 1500 }] }));
    const [row] = withWork(table, 'batch', 8).steps;
    expect(row).toEqual(table.steps[0]);
    expect(withTime(row, timeOf('30 min'), 'batch')).toMatchObject({ seconds: 1800, p95Seconds: 0 });
  });
});
