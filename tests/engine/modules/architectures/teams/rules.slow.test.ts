import type { FullName } from '../../../../../src/engine/contract/metric.ts';
import { describe, expect, it } from 'vitest';
import { runToEnd, TEAM_DESIGNS, tokensPerAnswer } from '../../../../helpers/teams.ts';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import { Recorder } from '../../../../../src/engine/kernel/recording/recorder.ts';
import { record, openWorld, partsOf } from '../../../../../src/engine/open.ts';
import { RIGHT, UNDERSTANDING, WORKING } from '../../../../../src/engine/contract/work.ts';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';

interface Overrides {
  agents?: number;
  environment?: object;
  architecture?: object;
  population?: object;
}

const scenario = (id: string, { agents = 4, environment, architecture, population }: Overrides = {}) => ({
  version: 1,
  seed: 7,
  agents,
  topology: { id: 'complete' },
  network: { id: 'constant' },
  protocol: { id: 'broadcast' },
  population: { id: 'alike', ...population },
  environment: { id: 'tasks', arrivals: 'one', limit: 20, steps: 12, parallelShare: 1, ...environment },
  architecture: { id, ...architecture },
});

/** Settings under which the first attempt nearly always succeeds. */
const errorFree = {
  population: { skill: 1 },
  environment: { difficulty: 0, spread: 0, tools: 1 },
  architecture: { handoffLoss: 0, testAlarms: 0 },
};

function run(id: string, overrides: Overrides = {}): Record<FullName, number> {
  const world = openWorld(scenario(id, overrides));
  world.advance(1e6, 1e6, () => verdictOf(world).state !== 'running');
  expect(verdictOf(world).state).toBe('done');
  return metricValues(world);
}

describe('team rules', () => {
  it('four decentralized agents are faster than one, unless only one can write at a time', () => {
    const turns = (inTurn: boolean): number =>
      run('decentralized', {
        ...errorFree,
        architecture: { ...errorFree.architecture, tries: 'all', inTurn },
      })['environment.turns'];
    // One turn of reading, then four rounds with a quarter turn of messages each. An agent without a step of
    // its own duplicates another.
    expect(turns(false)).toBeCloseTo(1 + 4 + 4 / 4, 1);
    expect(turns(true)).toBeCloseTo(1 + 16 + 4 / 4, 1);
  });

  it('distributed knowledge hurts independent agents more than agents that communicate', () => {
    const right = (id: string, eachKnows: boolean): number =>
      run(id, { environment: { limit: 100 }, architecture: { tests: false, eachKnows } })[
        'environment.stepsRight'
      ];
    for (const id of ['single', 'pool']) expect(right(id, true)).toBe(right(id, false));
    const [independent, decentralized, centralized] = ['independent', 'decentralized', 'centralized'].map(
      (id) => right(id, true),
    );
    expect(decentralized).toBeGreaterThan(2 * independent);
    expect(centralized).toBeGreaterThan(2 * independent);
  });

  it('an error-free agent reads the task and does twelve steps with a growing context', () => {
    const {
      'environment.turns': turns,
      'environment.tokens': tokens,
      'architecture.tokensUnderstanding': tokensUnderstanding,
      'environment.stepsRight': stepsRight,
    } = run('single', { ...errorFree, agents: 1 });
    expect(stepsRight).toBeGreaterThan(99);
    expect(turns).toBeCloseTo(13, 1);
    expect(tokensUnderstanding).toBe(600);
    // A turn writes 400 tokens and reads 200, plus 200 for each earlier result: 0 + 1 + … + 11.
    expect(tokens).toBeCloseTo(13 * 600 + 200 * 66, -3);
  });

  it('a deadline of eight turns allows seven steps, the last ending exactly on time', () => {
    for (const turnSeconds of [1, 0.3, 0.1]) {
      const deadline = { deadlineSeconds: 8 * turnSeconds };
      const {
        'environment.stepsRight': stepsRight,
        'environment.turns': turns,
        'architecture.endedByBell': stoppedByDeadline,
      } = run('single', {
        ...errorFree,
        environment: { ...errorFree.environment, ...deadline },
        architecture: { ...errorFree.architecture, turnSeconds },
      });
      expect(stepsRight).toBeGreaterThan((100 * 6.9) / 12);
      expect(turns).toBeCloseTo(8, 9);
      expect(stoppedByDeadline).toBe(100);
    }
  });

  it.each(TEAM_DESIGNS)('%s: never exceeds the budget or the deadline', (id) => {
    for (const agents of [1, 2, 7, 40])
      for (const budget of [1, 2, 9, 30, 80])
        for (const tests of [true, false]) {
          const environment = { limit: 5, parallelShare: 0.5, deadlineSeconds: 9 };
          const world = openWorld(scenario(id, { agents, environment, architecture: { budget, tests } }));
          const { 'environment.late': late, 'environment.stepsRight': stepsRight } = runToEnd(world);
          expect(tokensPerAnswer(world)).toBeLessThanOrEqual(budget * 1000);
          expect(late).toBe(0);
          // A budget well above the cost of reading the task yields some correct steps.
          if (budget * 1000 > 600 * agents + 2000 && agents < 40) expect(stepsRight).toBeGreaterThan(0);
        }
  });

  it.each(TEAM_DESIGNS)(
    '%s: from two agents on, a larger team is never much worse than the previous size',
    (id) => {
      const sizes = [2, 3, 4, 5, 6, 8, 10, 12, 16, 20, 24];
      for (const parallelShare of [1, 0]) {
        const right = sizes.map(
          (agents) =>
            run(id, { agents, environment: { limit: 40, parallelShare, deadlineSeconds: 8 } })[
              'environment.stepsRight'
            ],
        );
        right.forEach((accuracy, i) =>
          expect(accuracy, `${sizes[i]} agents`).toBeGreaterThan(0.6 * (right[i - 1] ?? 0)),
        );
      }
    },
  );

  it.each(TEAM_DESIGNS)('%s: a recording has all tokens and results, and does not change the run', (id) => {
    const deadline = { environment: { deadlineSeconds: 8 } };
    const recorder = new Recorder(partsOf(scenario(id, deadline)));
    const { activities, submissions, needs } = atOnce(recorder.record(1e6, 1e6));
    const unrecorded = run(id, deadline);
    expect(metricValues(recorder.world)).toEqual(unrecorded);
    const tokens = activities.tokens.reduce((sum, value) => sum + value, 0);
    expect(tokens / 20).toBeCloseTo(unrecorded['environment.tokens'], 6);
    expect([needs.length, submissions.count]).toEqual([240, 240]);
    const right = submissions.result.reduce((sum, result) => sum + (result === RIGHT ? 1 : 0), 0);
    expect((100 * right) / 240).toBeCloseTo(unrecorded['environment.stepsRight'], 6);
    // An agent's reading and working activities do not overlap.
    for (let agent = 0; agent < 4; agent++) {
      let freeAt = 0;
      for (let i = 0; i < activities.count; i++) {
        if (activities.agent[i] !== agent || ![UNDERSTANDING, WORKING].includes(activities.account[i]))
          continue;
        expect(activities.from[i]).toBeGreaterThanOrEqual(freeAt - 1e-9);
        freeAt = activities.to[i];
      }
    }
  });

  it.each(TEAM_DESIGNS)('%s: time and tokens by activity add up to the totals', (id) => {
    const metrics = run(id, { environment: { deadlineSeconds: 8 } });
    expect(
      metrics['architecture.tokensUnderstanding'] +
        metrics['architecture.tokensWork'] +
        metrics['architecture.tokensListening'],
    ).toBeCloseTo(metrics['environment.tokens'], 6);
    const time =
      metrics['architecture.timeUnderstanding'] +
      metrics['architecture.timeWork'] +
      metrics['architecture.timeListening'] +
      metrics['architecture.timeWaiting'];
    // In a pool only one agent counts towards a task.
    const agents = id === 'pool' ? 1 : 4;
    expect(time).toBeCloseTo(agents * metrics['environment.seconds'], 6);
    expect(metrics['architecture.timeWaiting']).toBeGreaterThanOrEqual(0);
  });

  it.each(TEAM_DESIGNS)('%s: all tasks are answered although agents crash and restart', (id) => {
    const world = openWorld(scenario(id, { agents: 7 }), [
      { time: 3, do: 'crash', agent: 0 },
      { time: 8, do: 'crash', agent: 1 },
      { time: 60, do: 'restart', agent: 0 },
    ]);
    world.advance(1e6, 1e6, () => verdictOf(world).state !== 'running');
    expect(verdictOf(world).state).toBe('done');
    expect(metricValues(world)['environment.answered-tasks']).toBe(20);
  });

  it('identical errors make a vote less accurate', () => {
    const vote = (sameError: number) =>
      run('independent', {
        agents: 9,
        environment: { limit: 200, steps: 1 },
        architecture: { tests: false, voting: 'alike', sameError },
      })['environment.stepsRight'];
    expect(vote(0) - vote(1)).toBeGreaterThan(5);
  });

  it('results improve with skill and honesty, and with less time spent reading', () => {
    const deadline = { deadlineSeconds: 8, limit: 50 };
    const honest = run('decentralized', { environment: deadline })['environment.stepsRight'];
    expect(
      run('decentralized', { environment: deadline, population: { dishonest: 0.5 } })[
        'environment.stepsRight'
      ],
    ).toBeLessThan(honest - 5);
    expect(
      run('decentralized', { environment: deadline, population: { skill: 0.9 } })['environment.stepsRight'],
    ).toBeGreaterThan(honest + 5);
    expect(
      run('centralized', { environment: deadline, architecture: { firstTurn: 0 } })['environment.stepsRight'],
    ).toBeGreaterThan(run('centralized', { environment: deadline })['environment.stepsRight'] + 5);
  });

  it('with spare tokens and no deadline, more passes and compaction help a single agent', () => {
    const oneAgent = { agents: 1, environment: { limit: 200 } };
    const accuracy = (architecture: object) =>
      run('single', { ...oneAgent, architecture: { budget: 60, tries: 'all', ...architecture } })[
        'environment.stepsRight'
      ];
    expect(accuracy({ again: 4, notes: true })).toBeGreaterThan(accuracy({}) + 1);
    expect(accuracy({ tests: false, notes: true })).toBeGreaterThan(accuracy({ tests: false }) + 3);
    // Self-review has almost no effect.
    const once = accuracy({ tests: false, tries: 'once' });
    expect(Math.abs(accuracy({ tests: false, tries: 'reading' }) - once)).toBeLessThan(4);
  });

  it('a pipeline takes one turn per step, plus reading and one message per handoff', () => {
    const { 'environment.turns': turns } = run('chain', { ...errorFree, agents: 4 });
    expect(turns).toBeCloseTo(12 + 4 + 3 * 0.25, 1);
  });

  it('managers review more results before a deadline than a lone orchestrator can', () => {
    const busy = {
      agents: 31,
      environment: { steps: 24, deadlineSeconds: 7, limit: 100 },
      architecture: { tests: false, budget: 200, word: 0.5 },
    };
    const reviewSeconds = (id: string) => run(id, busy)['architecture.timeListening'];
    expect(reviewSeconds('hierarchy')).toBeGreaterThan(reviewSeconds('centralized') + 1);
  });

  it('after the orchestrator crashes, the task is submitted as it is and the next gets a new one', () => {
    const recording = record(scenario('centralized', { environment: { limit: 2 } }), [
      { time: 4, do: 'crash', agent: 0 },
    ]);
    expect([...recording.leads.agent]).toEqual([0, 1]);
    expect(recording.verdict.state).toBe('done');
  });
});
