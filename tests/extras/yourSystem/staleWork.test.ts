import { expect, it } from 'vitest';
import { measureLine } from '../../../src/extras/yourSystem/curve.ts';
import { findHelp } from '../../../src/extras/yourSystem/help.ts';
import { BACKLOG_PER_HOUR, calculatedReading, type Gauge } from '../../../src/extras/yourSystem/points.ts';
import { findProcess, growsStale } from '../../../src/extras/yourSystem/teamSize.ts';
import { upperBound } from '../../../src/extras/yourSystem/limits.ts';
import { plainText } from '../../../src/content/examples/finding.ts';
import { wordProcess } from '../../../src/extras/yourSystem/wording.ts';
import { openGauge, system } from './answer.ts';

const write = { name: 'Write', seconds: 600 };
const review = { name: 'Review', seconds: 130, limit: 1 };
const merge = { name: 'Merge', seconds: 1, back: 0.01, backTo: 3, conflictAgents: 6 };
// An agent hands off 6 tasks an hour, and Review takes about 28, so the pile grows from 5 agents on.
const team = (agents: number, work = {}) =>
  system(agents, { handOffAfter: 1, steps: [write, review, merge], ...work });

/** Answers with the bound in place of a simulation, which would take seconds. */
const bounded: Gauge = {
  ...openGauge().gauge,
  output: async (process, agents) =>
    calculatedReading(upperBound(process, agents), { [BACKLOG_PER_HOUR]: 1 }),
  rate: async (process, agents) => upperBound(process, agents),
};

it.each([
  ['behind a growing pile', team(5), true],
  ['while the later steps keep up', team(4), false],
  ['if few tasks arrive', team(8, { arrivalsPerHour: 20 }), false],
  ['if many tasks arrive', team(8, { arrivalsPerHour: 40 }), true],
  ['in a large batch', team(8, { tasks: 100 }), true],
  ['in a small batch', team(8, { tasks: 8 }), false],
  ['without a hand-off', team(8, { handOffAfter: 0 }), false],
  ['if the pile follows the merge', team(8, { steps: [write, { ...merge, backTo: 2 }, review] }), false],
])('tells whether work grows stale %s', async (_, given, expected) => {
  expect(await growsStale(openGauge().gauge, given)).toBe(expected);
});

it('ends the curve before work grows stale', async () => {
  expect((await measureLine(bounded, team(8), 16, 5)).sizes).toEqual([1, 2, 3, 4]);
});

it('predicts neither the output nor a gain behind the pile', async () => {
  const finding = await findProcess(bounded, team(8));
  expect(plainText(wordProcess(finding))).toMatch(
    /5 agents on, work piles up at Review\.\s\D+cannot be predicted\.$/,
  );
  const { gains, redoneShare } = await findHelp(bounded, finding);
  expect(gains.map(({ share }) => share).filter((share) => share !== undefined)).toEqual([]);
  expect([gains[0].pile, gains.at(-1)?.pile, redoneShare]).toEqual(['stops', 'grows', undefined]);
});

it('gives no gain to a change that starts such a pile', async () => {
  const { gains } = await findHelp(bounded, await findProcess(bounded, team(4)));
  const doubling = gains.find(({ change }) => change.isDoubling);
  expect([doubling?.pile, doubling?.share]).toEqual(['grows', undefined]);
});
