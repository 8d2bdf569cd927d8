import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { splitComparison } from '../../../src/extras/evidence/page/store/parts.ts';
import {
  describeVerdict,
  type EvidenceRow,
  metricName,
} from '../../../src/extras/evidence/page/store/rows.ts';

const rows = JSON.parse(readFileSync('public/evidence.json', 'utf8')) as EvidenceRow[];

it.each([
  ['2PC-states-3', ['distinct reachable states', 'inconsistent states']],
  ['RUM-printed-T3-m', ['k = 1', 'k = 2', 'k = 3']],
  ['CURVE-faulty-member', ['pipeline', 'flat', 'hierarchy']],
  ['BREAKDOWN', ['mean', '25% trimmed mean', 'median']],
  ['STORM-attack', ['hubs fail', 'random agents fail']],
  ['LIN-ring20-t10', []],
])('names the values of %s', (id, labels) => {
  const [row] = rows.filter((one) => one.id === id);
  expect(splitComparison(row).map(({ label }) => label)).toEqual(labels);
});

it('names no comparison by a formula in plain text', () => {
  expect(rows.map(metricName).filter((name) => /_|\bE\[/.test(name))).toEqual([]);
});

it.each([
  ['PAPER-finance-agent-decentralized', 'Same sign', 'Sign only'],
  ['CURVE-spread-knowledge', 'Same order', 'Order only'],
  ['ARCHPUB-independent', 'Partial match', 'As stated for each value'],
  ['2PC-states-3', 'Match', 'Equal to the reference'],
  ['FIT-error', 'Match', 'At most the reference'],
])('calls %s "%s"', (id, verdict, criterion) => {
  const [row] = rows.filter((one) => one.id === id);
  expect(describeVerdict(row)).toBe(verdict);
  expect(row.criterion?.text).toContain(criterion);
});

it('has a criterion for every comparison that was run', () => {
  expect(rows.filter(({ ours, criterion }) => ours && !criterion)).toEqual([]);
});
