/** One choice away from an example, the headline is true and plain, or says why there is no result. */
import { describe, expect, it } from 'vitest';
import { plotting, readState, withFault } from './states.ts';

describe('a fault', () => {
  it('leaves the example’s cause if it is harmless', async () => {
    expect((await readState(withFault('raft', 'duplication'))).text).toMatch(
      /, because random timeouts give one candidate a head start\.$/,
    );
  });
});

describe('an axis', () => {
  it('has gossip’s coverage against packet loss', async () => {
    const chosen = { measure: 'coverage', against: 'network.loss', seeds: 2 };
    const { curves } = await readState(plotting('gossip', chosen), [0, 0.5, 0.9]);
    const [gossip, broadcast] = curves.map(({ points }) => points.map(({ mean }) => mean));
    expect(gossip).toEqual([100, 100, 100]);
    expect(broadcast.map((mean) => 10 * Math.round(mean / 10))).toEqual([100, 50, 10]);
  });
});
