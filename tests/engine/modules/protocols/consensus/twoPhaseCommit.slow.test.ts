import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { State } from '../../../../../src/engine/modules/protocols/consensus/twoPhaseCommit/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { reachableStates } from '../../../../../src/extras/evidence/theory/twoPhaseModel.ts';
import { trialCount } from '../../../../helpers/sample.ts';
import { twoPhaseMutants } from '../../../../tools/swarm/mutants/twoPhaseCommit.ts';
import { findProfile } from '../../../../tools/swarm/profiles.ts';
import { randomScenario } from '../../../../tools/swarm/randomScenario.ts';
import { runTrial } from '../../../../tools/swarm/trial.ts';
import { checkLinearizability } from '../../../../helpers/linearizability.ts';

function twoPhaseWorld(commands: Command[] = [], protocol: Record<string, unknown> = {}, rate = 10): World {
  return openWorld(
    {
      version: 1,
      seed: 1,
      agents: 4,
      topology: { id: 'complete' },
      network: { id: 'constant', meanSeconds: 0.01 },
      protocol: { id: 'two-phase-commit', timeoutSeconds: 0.5, ...protocol },
      environment: { id: 'records', rate },
    },
    commands,
  );
}

const twoPhaseState = (world: World): State => layerState<State>(world);
const appliedCounts = (world: World): number[] =>
  twoPhaseState(world).participants.map(({ applied }) => applied);

describe('two-phase commit', () => {
  it('commits a transaction with 4 messages per remote participant', () => {
    const world = twoPhaseWorld([], {}, 0.01);
    world.layers[0].host.agree(0, 'x');
    world.advance(1);
    expect(appliedCounts(world)).toEqual([1, 1, 1, 1]);
    expect(world.transport.sent).toBe(12);
  });

  it('a vote to abort aborts the transaction everywhere', () => {
    const world = twoPhaseWorld([], { refusal: 1 });
    world.advance(10);
    expect(appliedCounts(world)).toEqual([0, 0, 0, 0]);
    expect(twoPhaseState(world).aborted).toBeGreaterThan(50);
    expect(world.verdict).toBeNull();
  });

  it('prepared participants block while the coordinator is down, and agree after it restarts', () => {
    const world = twoPhaseWorld();
    world.advance(5, Infinity, () => twoPhaseState(world).participants[2].prepared.size > 0);
    world.crash(0);
    world.advance(60);
    expect(twoPhaseState(world).participants[2].prepared.size).toBeGreaterThan(0);
    world.restart(0);
    world.advance(70);
    expect(new Set(appliedCounts(world)).size).toBe(1);
    expect(appliedCounts(world)[0]).toBeGreaterThan(20);
  });

  it('nothing commits while a participant is down, and commits resume after it restarts', () => {
    const world = twoPhaseWorld([
      { time: 2, do: 'crash', agent: 3 },
      { time: 6, do: 'restart', agent: 3 },
    ]);
    world.advance(2.1);
    const before = appliedCounts(world)[0];
    world.advance(6);
    expect(appliedCounts(world)[0]).toBe(before);
    world.advance(12);
    expect(new Set(appliedCounts(world)).size).toBe(1);
    expect(appliedCounts(world)[0]).toBeGreaterThan(before + 30);
  });
});

describe('two-phase commit under random faults', () => {
  const profile = findProfile('two-phase-commit');

  it('is atomic and linearizable', () => {
    const trials = Array.from({ length: trialCount(20, 60) }, (_, i) =>
      runTrial(profile, randomScenario(profile, i + 1), undefined, checkLinearizability),
    );
    expect(trials.flatMap(({ violation }) => violation?.text ?? [])).toEqual([]);
  });

  it.each(twoPhaseMutants)('the invariant checks catch the mutant $id', (mutant) => {
    const seeds = Array.from({ length: mutant.seedsWithin }, (_, i) => i + 1);
    expect(
      seeds.find(
        (seed) => runTrial(profile, randomScenario(profile, seed), mutant.protocol).violation !== null,
      ),
    ).toBeDefined();
  });
});

describe('the TwoPhase.tla model', () => {
  it.each([
    [3, 288],
    [5, 8832],
  ])(
    'with %i resource managers has %i reachable states, all consistent, matching Stateright',
    (participants, states) => {
      expect(reachableStates(participants)).toEqual({ states, inconsistent: 0 });
    },
  );
});
