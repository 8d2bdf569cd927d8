import { describe, expect, it } from 'vitest';
import { readOutputs } from '../../../src/analysis/conformance/worlds.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Choice, Scenario } from '../../../src/engine/contract/scenario.ts';
import { offerActions, readTags } from '../../../src/engine/kernel/actions.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../src/engine/open.ts';

const scenarioOf = (protocol: string, environment: string, rest: Partial<Scenario> = {}): Scenario => ({
  version: 1,
  seed: 3,
  agents: 7,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.01 },
  protocol: { id: protocol },
  environment: { id: environment },
  ...rest,
});
const raft = scenarioOf('raft', 'records', { protocol: { id: 'raft', leaderAtStart: 0 } });
const team = scenarioOf('flooding', 'tasks', { architecture: { id: 'independent' } });
const learning = (environment: string, learner: Choice): Scenario =>
  scenarioOf('flooding', environment, { learner, agents: 4 });

const act = (time: number, agent: number, action: string, value?: number): Command => ({
  time,
  do: 'act',
  agent,
  action,
  value,
});

function runUntil(scenario: Scenario, commands: readonly Command[], until: number): World {
  const world = openWorld(scenario, commands, { digest: true });
  world.advance(until);
  return world;
}

const offeredIds = (world: World, agent: number): string[] => offerActions(world, agent).map(({ id }) => id);

describe('the act command', () => {
  it.each([
    [raft, act(1, 9, 'time-out'), 'command.agent: 9; expected the number of an agent, 0 to 6'],
    [raft, act(1, 0, 'explode'), 'command.action: "explode"; expected time-out'],
    [raft, act(1, 0, 'time-out', 2), 'command.value: 2; expected no value for time-out'],
    [team, act(1, 0, 'set-skill', 2), 'command.value (set-skill): 2; expected a number from 0 to 1'],
    [team, act(1, 0, 'set-skill'), 'command.value (set-skill): nothing; expected a number from 0 to 1'],
    [
      scenarioOf('gossip', 'facts'),
      act(1, 0, 'start-here'),
      'command.action: "start-here"; no module of this scenario has actions',
    ],
  ])('names the field, the value and what was expected (%#)', (scenario, command, message) => {
    expect(() => openWorld(scenario, [command])).toThrow(message);
  });

  it('makes the chosen Raft server the next leader', () => {
    const { notes } = runUntil(raft, [act(1, 4, 'time-out')], 1.1);
    expect(notes.find(({ kind }) => kind === 'elected')).toMatchObject({ agent: 4 });
  });

  it('splits the vote if all followers time out at once, and says so', () => {
    const commands = [1, 2, 3, 4, 5, 6].map((agent) => act(1, agent, 'time-out'));
    const notes = runUntil(raft, commands, 2).notes.filter(({ kind }) => kind === 'split vote');
    expect(notes).toMatchObject([{ text: 'Split vote: none of 6 candidates has won term 2.' }]);
  });

  it('says so if the action is not available at its time', () => {
    const commands: Command[] = [
      act(1, 0, 'time-out'),
      { time: 1, do: 'crash', agent: 2 },
      act(1, 2, 'time-out'),
    ];
    const { notes } = runUntil(raft, commands, 2);
    expect(notes.filter(({ kind }) => kind === 'no effect').map(({ agent }) => agent)).toEqual([0, 2]);
    expect(notes.some(({ kind }) => kind === 'elected')).toBe(false);
  });
});

describe('the offered actions', () => {
  it.each<[string, Scenario, string[]]>([
    ['a Raft follower', raft, ['time-out', 'inject']],
    ['gossip', scenarioOf('gossip', 'facts'), ['start-here', 'inject']],
    [
      'gossip with many sources',
      scenarioOf('gossip', 'facts', { environment: { id: 'facts', own: 1 } }),
      ['inject'],
    ],
    [
      'a protocol that spreads nothing',
      scenarioOf('raft', 'facts', { protocol: raft.protocol }),
      ['time-out'],
    ],
    ['a team', team, ['inject', 'set-skill', 'make-dishonest', 'make-selfish']],
    ['learners that share nothing', learning('bandit', { id: 'q-learning' }), []],
    [
      'learners that share',
      learning('bandit', { id: 'q-learning', shares: 'experience' }),
      ['make-dishonest'],
    ],
  ])('suit %s', (_name, scenario, ids) => {
    expect(offeredIds(runUntil(scenario, [], 0.5), 1)).toEqual(ids);
  });

  it('leave out a federated server and a Raft leader', () => {
    const fedAvg = runUntil(learning('dataset', { id: 'fedavg' }), [], 0);
    expect([offeredIds(fedAvg, 0), offeredIds(fedAvg, 1)]).toEqual([[], ['make-dishonest']]);
    expect(offeredIds(runUntil(raft, [], 1), 0)).toEqual(['inject']);
  });
});

describe('trait actions', () => {
  it('tag the changed agents, and offer the way back', () => {
    const commands = [
      act(1, 1, 'set-skill', 0.2),
      act(1, 1, 'make-dishonest'),
      act(1, 2, 'make-selfish'),
      act(2, 2, 'make-cooperative'),
    ];
    const world = runUntil(team, commands, 3);
    expect(readTags(world, commands)).toEqual([
      { agent: 1, text: 'skill 0.2, dishonest', harmful: true },
      { agent: 2, text: 'cooperative', harmful: false },
    ]);
    expect(offeredIds(world, 1)).toContain('make-honest');
  });

  it('have no lasting effect if they are taken back at once', () => {
    const outputs = (...commands: Command[]): unknown => readOutputs(runUntil(team, commands, 200));
    expect(outputs(act(1, 1, 'make-dishonest'), act(1, 1, 'make-honest'))).toEqual(outputs());
    expect(outputs(act(1, 1, 'make-dishonest'))).not.toEqual(outputs());
  });

  it('let a reinforcement learner poison what it shares', () => {
    const scenario = learning('bandit', { id: 'q-learning', shares: 'experience' });
    const outputs = (...commands: Command[]): unknown => readOutputs(runUntil(scenario, commands, 200));
    expect(outputs(act(1, 1, 'make-dishonest'))).not.toEqual(outputs());
  });
});

it.each([
  ['pbft', 'records'],
  ['hotstuff', 'records'],
  ['bracha', 'facts'],
  ['bracha-agreement', 'facts'],
  ['ben-or', 'facts'],
  ['oral-messages', 'facts'],
  ['push-sum', 'facts'],
  ['pairwise-averaging', 'facts'],
  ['linear-consensus', 'facts'],
  ['majority-gossip', 'facts'],
])('%s violates no invariant when one of seven agents turns Byzantine', (protocol, environment) => {
  for (const action of ['make-dishonest', 'equivocate'])
    for (const time of [0, 0.015, 1.005]) {
      const world = runUntil(scenarioOf(protocol, environment), [act(time, 0, action)], 4);
      expect([world.byzantine[0] > 0, world.verdict]).toEqual([true, null]);
    }
});
