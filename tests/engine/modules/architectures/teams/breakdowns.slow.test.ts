import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { teamBreakdowns } from '../../../../../src/engine/modules/architectures/teams/shared/scaling.ts';
import { openTeam, runToEnd, TEAM_DESIGNS } from '../../../../helpers/teams.ts';

/** Each of four agents crashes and restarts many times, at every phase of a turn. */
const crashes: Command[] = Array.from({ length: 60 }, (_, i): Command[] => [
  { time: 0.4 + 3.37 * i, do: 'crash', agent: i % 4 },
  { time: 0.6 + 3.37 * i + (i % 3), do: 'restart', agent: i % 4 },
]).flat();

const settings = [
  { name: 'tests', architecture: {} },
  { name: 'reviews', architecture: { tests: false } },
  { name: 'a deadline', architecture: { tests: false, tries: 'all' }, environment: { deadlineSeconds: 8 } },
  { name: 'a tight budget', architecture: { budget: 9 } },
  { name: 'crashes', architecture: { tests: false }, commands: crashes },
];

describe.each(TEAM_DESIGNS)('%s', (id) => {
  it.each(settings)('has non-negative parts that sum to their totals at any time, with $name', (setting) => {
    const { architecture, environment, commands } = setting;
    const world = openTeam(
      id,
      { agents: 4, architecture, environment: { limit: 0, ...environment } },
      commands,
    );
    for (let time = 50.3; time < 220; time += 23.1) {
      world.advance(time);
      const metrics = metricValues(world);
      const totals: Record<string, number> = {
        'team-time': metrics['architecture.timeTotal'],
        'team-tokens': metrics['environment.tokens'],
        failures: 100 - metrics['environment.allRight'],
      };
      for (const breakdown of teamBreakdowns) {
        const parts = breakdown.parts.map(({ metric }) => metrics[metric]);
        expect(Math.min(...parts), breakdown.id).toBeGreaterThanOrEqual(0);
        expect(
          parts.reduce((sum, part) => sum + part),
          breakdown.id,
        ).toBeCloseTo(totals[breakdown.id], 6);
      }
    }
  });
});

it('counts the messages between team members as sent, and none as in flight', () => {
  const metrics = runToEnd(
    openTeam('centralized', {
      environment: { steps: 6, limit: 10 },
      architecture: { tries: 'once', overlook: 0 },
    }),
  );
  // One assignment and one report per step.
  expect(metrics['world.sent']).toBe(10 * 6 * 2);
  expect(metrics['world.in-flight']).toBe(0);
});
