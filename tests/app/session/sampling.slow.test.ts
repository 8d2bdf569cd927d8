import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { driveSlowly, raft } from './helpers.ts';

const learners: Scenario = {
  ...raft,
  agents: 2,
  protocol: { id: 'broadcast' },
  environment: { id: 'grid-world', board: 'cliff' },
  learner: { id: 'sarsa' },
};
const HORIZON = 600;

function visit(times: number[], horizon: number) {
  const { seek, data, session } = driveSlowly(learners, [], partsOf(learners), horizon);
  for (const time of times) seek(time);
  return { series: data.recording.series, digest: session.world.digest };
}

describe('a session that knows its horizon', () => {
  it.each([
    ['one jump', [HORIZON]],
    ['rewinds and interrupted jumps', [70, 410, 30, 0, 220, HORIZON]],
    ['playing on', [HORIZON, 50, 2 * HORIZON]],
  ])('has the same samples and digest after %s', (_, times) => {
    expect(visit(times, HORIZON)).toEqual(visit(times.slice(-1), 0));
  });

  it('takes no sample that it would discard', () => {
    const kept = visit([HORIZON], 0).series.times.filter((time) => time <= 101);
    expect(visit([101], HORIZON).series.times).toEqual(kept);
    expect(visit([101], 0).series.times.length).toBeGreaterThan(4 * kept.length);
  });
});
