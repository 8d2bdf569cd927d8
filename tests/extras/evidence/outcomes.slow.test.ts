import { expect, it } from 'vitest';
import { episodesToLearn } from '../../../src/extras/evidence/experiments/learning/gridWorlds.ts';
import { runCase } from '../../../src/extras/evidence/run.ts';
import { readCases, selectCases } from '../../../src/extras/evidence/select.ts';

const outcomeOf = (id: string) => runCase(selectCases(readCases(undefined), undefined, id)[0], 1, 1).ours;

it('links to a FedAvg run that starts from the case’s model', () => {
  expect(outcomeOf('FEDAVG-traj')).toMatchObject({ scenario: { environment: { start: 10 } } });
});

it('counts every task of the pool as a replicate', () => {
  expect(outcomeOf('TURN-pool-erlang')).toMatchObject({
    reps: 80_000,
    scenario: { environment: { limit: 80_000 } },
  });
});

it('has no number of episodes for a learner that never gets near the final length', () => {
  expect(episodesToLearn(Float64Array.of(90, 15, 10), 10)).toBe(2);
  expect(episodesToLearn(Float64Array.of(90, 40, 16), 10)).toBeNaN();
});
