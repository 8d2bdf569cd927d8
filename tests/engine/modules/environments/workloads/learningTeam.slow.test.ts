import { cross, range, sum } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  createNotes,
  learn,
  NO_METHOD,
  noteOn,
} from '../../../../../src/engine/modules/environments/workloads/learningTeam/notes.ts';
import type { TeamState } from '../../../../../src/engine/modules/environments/workloads/learningTeam/state.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { sampled } from '../../../../helpers/sample.ts';
import { average, type Design, measure, MODELS, ROLES, RULES, scenarioOf, TALKS } from './teamDesigns.ts';

const stateOf = (world: World) => world.layer('environment')!.state as TeamState;
const tasksPerSecond = ({ output, failed }: Record<string, number>): number => output / (1 - failed / 100);
const totalTime = (metrics: Record<string, number>): number =>
  sum(Object.entries(metrics), ([id, share]) => (id.startsWith('time') ? share : 0));

describe('the closed forms', () => {
  it('give one agent without useful notes its chance of luck, once per work and context', () => {
    // Every method is as good as any other, and a task takes 1 s + 24 × 20 ms.
    const metrics = measure(scenarioOf({ agents: 1, cheapSuccess: 0.4, luck: 0.4 }), 20_000);
    const standardError = Math.sqrt((0.4 * 0.6) / (20_000 / 1.48)) / 1.48;
    expect(Math.abs(metrics.output - 0.4 / 1.48)).toBeLessThan(3 * standardError);
    expect(metrics.timeContext).toBeCloseTo((100 * 0.48) / 1.48, 0);
  });

  it('give one agent whose notes go stale at once the success of a blind guess', () => {
    const metrics = measure(scenarioOf({ agents: 1, changes: true, changeSeconds: 1 }), 10_000);
    expect(Math.abs(100 - metrics.failed - (85 + 5 * 10) / 6)).toBeLessThan(1.5);
  });

  it('limit an orchestrator to a task for each briefing', () => {
    const rate = tasksPerSecond(measure(scenarioOf({ agents: 64, roles: 'orchestrator', talk: 'Hub' }), 300));
    expect(rate).toBeLessThanOrEqual(20);
    expect(rate).toBeGreaterThan(19.8);
  });

  it.each([16, 64, 128])('limit %i agents who all read every outcome', (agents) => {
    // Each task takes 1.48 s of one agent and 40 ms of every other, so no team does more than 25 a second.
    const expected = agents / (1.48 + 0.04 * (agents - 1));
    expect(tasksPerSecond(measure(scenarioOf({ agents }), 300)) / expected).toBeCloseTo(1, 1);
  });

  it('add up the prices', () => {
    const costs = MODELS.map((models) => measure(scenarioOf({ agents: 10, models }), 1).cost);
    expect(costs).toEqual([10, 8 + 2 * 4, 40]);
  });
});

it.each([
  ['stick', [NO_METHOD, 2, 2, 2, 2, 2]],
  ['switch', [NO_METHOD, 2, 2, NO_METHOD, NO_METHOD, 4]],
  // After its first failure, method 2 scores (0.81 + 0.3) / (1.81 + 1) = 39.5%, and method 4 has 63%.
  ['score', [NO_METHOD, 2, 4, 4, 4, 4]],
] as const)('the rule %s changes a note as worked out by hand', (rule, expected) => {
  const notes = createNotes(1);
  const outcomes = [
    [1, false],
    [2, true],
    [4, true],
    [2, false],
    [2, false],
    [4, true],
  ] as const;
  const held = outcomes.map(([method, isSuccess]) => {
    learn(notes, { rule, fading: 0.1 }, 0, { kind: 3, method, isSuccess, isWrong: false });
    return noteOn(notes, 0, 3);
  });
  expect(held).toEqual(expected);
});

it.each(cross(ROLES, [false, true], [1, 2, 7, 30]))(
  'no task of %s is lost or done twice, and the time adds up, with standby %s and %i agents that often crash',
  (roles, standby, agents) => {
    const faults = [{ id: 'crash', each: true, betweenSeconds: 3, lastsSeconds: 2, wiped: 0.5 }];
    const world = openWorld({
      ...scenarioOf({ agents, roles, standby, checks: true, talk: 'Gossip' }),
      faults,
    });
    const state = stateOf(world);
    for (const time of range(0.25, 60, 0.25)) {
      world.advance(time);
      expect(state.queues.flat().length + state.jobs.filter(Boolean).length).toBe(3 * agents);
      expect(state.jobs.filter((job, agent) => job && !world.alive[agent])).toEqual([]);
    }
    expect(state.finished).toBeGreaterThan(0);
    const metrics = measure(world.scenario);
    expect(metrics.timeDown).toBeGreaterThan(5);
    expect(totalTime(metrics)).toBeCloseTo(100, 8);
  },
);

it.each(['specialists', 'orchestrator'] as const)(
  '%s carry on without agent 0 only with standby',
  (roles) => {
    const [without, withStandby] = [false, true].map((standby) => {
      const world = openWorld(scenarioOf({ agents: 6, roles, standby }));
      world.advance(1);
      world.crash(0);
      world.advance(100);
      const before = stateOf(world).finished;
      world.advance(120);
      return stateOf(world).finished - before;
    });
    expect(without).toBe(0);
    expect(withStandby).toBeGreaterThan(30);
  },
);

const obstacles: Design[] = [{}, { crashes: true }, { liars: true }, { changes: true }, { surges: true }];
const combinations = cross([1, 2, 16, 64], ROLES, TALKS, RULES, obstacles).map(
  ([agents, roles, talk, rule, obstacle]): Design => ({ agents, roles, talk, rule, ...obstacle }),
);

it.each(sampled(combinations, JSON.stringify, 30))('%j has a result', (design) => {
  const metrics = measure(scenarioOf(design));
  expect(Object.values(metrics).filter((value) => !(value >= 0))).toEqual([]);
  expect(totalTime(metrics)).toBeCloseTo(100, 8);
});

describe('on seeds that were not used for tuning', () => {
  const options: Record<string, readonly string[]> = { roles: ROLES, talk: TALKS, rule: RULES };

  it.each<[string, string, Design]>([
    ['roles', 'generalists', { agents: 64, talk: 'Hub', surges: true }],
    ['roles', 'specialists', { agents: 64, talk: 'Hub' }],
    ['roles', 'orchestrator', { agents: 16, talk: 'Hub' }],
    ['talk', 'Nobody', { agents: 32, roles: 'specialists', rule: 'stick', liars: true }],
    ['talk', 'Everyone', { agents: 64, roles: 'orchestrator', rule: 'switch', liars: true }],
    ['talk', 'Hub', { agents: 64, changes: true }],
    ['talk', 'Gossip', { agents: 16, roles: 'specialists', crashes: true }],
    ['rule', 'stick', { agents: 64, models: 'strong' }],
    ['rule', 'switch', { agents: 32, models: 'strong', changes: true }],
    ['rule', 'score', { agents: 32, talk: 'Gossip' }],
  ])('%s: %s solves 5% more than every alternative in %j', (row, winner, design) => {
    const outputOf = (option: string): number => average({ ...design, [row]: option }).output;
    const rivals = options[row].filter((option) => option !== winner).map(outputOf);
    expect(outputOf(winner)).toBeGreaterThan(1.05 * Math.max(...rivals));
  });

  it.each<[string, Design]>([
    ['standby', { agents: 32, roles: 'orchestrator', talk: 'Gossip', crashes: true }],
    ['checks', { agents: 32, rule: 'stick', talk: 'Gossip', liars: true }],
  ])('%s helps by a fifth in %j, and costs something without the obstacle', (remedy, design) => {
    expect(average({ ...design, [remedy]: true }).output).toBeGreaterThan(1.2 * average(design).output);
    const calm = average({ ...design, crashes: false, liars: false, [remedy]: true });
    expect(calm.timeProtection).toBeGreaterThan(0);
  });
});
