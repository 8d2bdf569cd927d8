import { describe, expect, it } from 'vitest';
import { byTeamSize, withoutDeadline } from './expected.ts';
import { measure } from './points.ts';

/** A sample of the cross-check points. `table.ts` prints all of them. */
const sample = [
  ...byTeamSize.filter(({ agents, share }) => share === 1 && [1, 4, 24].includes(agents)),
  ...byTeamSize.filter(({ agents, share }) => share === 0 && agents === 3),
  ...withoutDeadline.slice(0, 2),
];

describe('teams with and without a deadline', () => {
  it.each(sample)(
    '$design with $agents agents at decomposability $share gets about $expected % of steps correct',
    (point) => {
      expect(Math.abs(measure(point)['environment.stepsRight'] - point.expected)).toBeLessThan(4);
    },
  );

  it('with every step known in advance, a team saves time but adds no quality', () => {
    const single = (deadline: number) =>
      measure({ design: 'single', agents: 1, share: 1, deadline }, 5)['environment.stepsRight'];
    const team = (deadline: number) =>
      measure({ design: 'decentralized', agents: 4, share: 1, deadline }, 5)['environment.stepsRight'];
    expect(team(8) - single(8)).toBeGreaterThan(25);
    expect(team(0) - single(0)).toBeLessThan(3);
  });
});
