/** Each of the learning team's assumed costs and rates, against a value worked out by hand. */
import { expect, it } from 'vitest';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { TeamState } from '../../../../../src/engine/modules/environments/workloads/learningTeam/state.ts';
import type { Values } from '../../../../../src/engine/modules/environments/workloads/learningTeam/params.ts';
import { openWorld } from '../../../../../src/engine/open.ts';

/** Every task takes 1 s on average, and is solved. */
const IDEAL = { cheapGuess: 1, cheapSuccess: 1, contextSeconds: 0, readSeconds: 0, overlap: 0 };
const SECONDS = 1000;

function run(agents: number, values: Partial<Values>, faults: Scenario['faults'] = []) {
  const world = openWorld({
    version: 1,
    seed: 1,
    agents,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.2 },
    protocol: { id: 'broadcast' },
    environment: { id: 'learning-team', ...IDEAL, ...values },
    faults,
  });
  world.advance(SECONDS);
  return { metrics: metricValues(world), state: world.layer('environment')!.state as TeamState };
}

it.each<[Partial<Values>, number]>([
  [{}, 4],
  [{ taskSeconds: 2 }, 2],
  [{ contextSeconds: 1 / 24 }, 2],
  [{ readSeconds: 1 / 3 }, 2],
  [{ roles: 'orchestrator', briefSeconds: 1 }, 1],
  [{ standby: true, standbyShare: 1 }, 2],
  [{ checks: true, checkSeconds: 1 }, 2],
  [{ cheapSuccess: 0.75, luck: 0, rule: 'stick' }, 3],
  [{ cheapGuess: 0, cheapSuccess: 0, luck: 0.75, rule: 'stick' }, 3],
  [{ models: 'strong', strongGuess: 1, strongSuccess: 0.75, rule: 'stick' }, 3],
  [{ models: 'strong', strongGuess: 0, luck: 0 }, 0],
])('four agents with %j solve %d tasks a second', (values, expected) => {
  const output = run(4, values).metrics['environment.output'];
  expect(Math.abs(output - expected)).toBeLessThanOrEqual(0.03 * expected);
});

it('keeps as many tasks open as it is told to', () => {
  const { queues, jobs } = run(4, { openTasks: 7 }).state;
  expect(queues.flat().length + jobs.filter(Boolean).length).toBe(28);
});

it.each([0.1, 0.5])('counts 1 / %d tries of a method that is always used, with that fading', (fading) => {
  const { notes, rightMethods } = run(4, { fading }).state;
  expect(notes.tries[rightMethods[0]]).toBeCloseTo(1 / fading, 3);
});

it('gives a specialist the whole context for a task beyond its kinds', () => {
  const contextOf = (overlap: number): number => {
    const { metrics } = run(2, { roles: 'specialists', contextSeconds: 0.01, overlap });
    return metrics['environment.timeContext'] / metrics['environment.timeSolving'];
  };
  // Of the 23 other kinds, 11 are its own too.
  expect(contextOf(0)).toBeCloseTo(0.12, 2);
  expect(contextOf(1)).toBeCloseTo((0.12 * 11 + 0.24 * 12) / 23, 2);
});

it('opens tasks of one kind only, if all belong to the surge', () => {
  // The surge last moved 10 s before the end, and 24 specialists serve a queue each.
  const { state } = run(24, { roles: 'specialists', surges: true, surge: 1, taskSeconds: 0.1 });
  expect(state.queues.map(({ length }) => length).filter(Boolean)).toEqual([3 * 24 - 1]);
});

it('charges each model its price', () => {
  expect(run(4, { models: 'mixed', cheapCost: 2, strongCost: 10 }).metrics['environment.cost']).toBe(16);
});

it('leaves a note that sticks right for one period of changes in six', () => {
  const { metrics } = run(4, { rule: 'stick', luck: 0, changes: true, changeSeconds: 10 });
  expect(Math.abs(100 - metrics['environment.failed'] - 100 / 6)).toBeLessThan(3);
});

it.each([
  [0, 0, 1],
  [1, 0, 0.75],
  [0, 1, 0.25],
  [1, 1, 0],
])(
  'with one liar in four, checks that reject %d of lies and %d of the rest send %d of the reports',
  (catches, falseAlarms, share) => {
    const liar = [{ id: 'byzantine', behaviour: 'lying', liars: 1 }];
    const { metrics, state } = run(4, { checks: true, catches, falseAlarms }, liar);
    expect(metrics['world.sent'] / 3 / state.finished).toBeCloseTo(share, 1);
  },
);
