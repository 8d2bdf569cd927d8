import { describe, expect, it } from 'vitest';
import { openTeam, runToEnd } from '../../../../helpers/teams.ts';

const runPipeline = (architecture: object, environment: object = {}, agents = 4) =>
  runToEnd(
    openTeam('chain', {
      agents,
      environment: { steps: 12, parallelShare: 0, ...environment },
      architecture: { tests: false, tries: 'once', budget: 100, ...architecture },
    }),
  );

describe('pipeline review', () => {
  // With one step per task, a review with detection rate c and false positive rate f turns accuracy p into p
  // + (c - f) p (1 - p).
  it.each([
    ['colleague', { catches: 0.9, falseAlarms: 0.1 }, 0.8],
    ['colleague', { catches: 0.1, falseAlarms: 0.9 }, -0.8],
    ['author', { catches: 0.8, ownCatches: 0.5, falseAlarms: 0.4 }, 0],
    ['tests', { testCatches: 1, testAlarms: 0 }, 1],
  ])(
    'by %s %o improves accuracy in proportion to detections minus false positives',
    (reader, rates, netRate) => {
      const singleStep = { limit: 3000, steps: 1, difficulty: 0.5, spread: 0 };
      const accuracyWith = (checks: string) =>
        runPipeline({ checks, reader, ...rates }, singleStep, 2)['environment.stepsRight'] / 100;
      const p = accuracyWith('never');
      // Four standard errors of the difference of two shares of 3,000 tasks.
      for (const checks of ['end', 'handover'])
        expect(Math.abs(accuracyWith(checks) - p - netRate * p * (1 - p))).toBeLessThan(0.052);
    },
  );

  it('redoes the whole task after a final review, and one stage after a handoff review', () => {
    const rejectEverything = { reader: 'tests', testCatches: 1, testAlarms: 1 };
    const turnsWith = (checks: string) => runPipeline({ ...rejectEverything, checks })['environment.turns'];
    const unreviewed = turnsWith('never');
    // Every step is redone once, which adds twelve turns. A final review also repeats the handoffs.
    expect(turnsWith('handover')).toBeCloseTo(unreviewed + 12, 0);
    expect(turnsWith('end')).toBeGreaterThan(unreviewed + 12.5);
  });

  it('is skipped when the budget could not pay for a redo', () => {
    const reviewed = runPipeline({ checks: 'handover', reader: 'colleague', budget: 12 });
    const { 'environment.stepsRight': right } = runPipeline({ budget: 12 });
    expect(reviewed['environment.stepsRight']).toBe(right);
  });

  it('continues when the reviewer or the author crashes', () => {
    const metrics = runToEnd(
      openTeam(
        'chain',
        {
          agents: 4,
          environment: { limit: 5, steps: 12, parallelShare: 0 },
          architecture: { tests: false, tries: 'once', checks: 'handover', budget: 100 },
        },
        [1, 0, 3].map((agent, i) => ({ time: 4.3 + 2 * i, do: 'crash' as const, agent })),
      ),
    );
    expect(metrics['environment.stepsRight']).toBeGreaterThan(0);
  });
});
