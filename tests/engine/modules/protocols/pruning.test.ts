import { expect, it } from 'vitest';
import { checkStableCheckpoint } from '../../../../src/engine/modules/protocols/byzantine/pbft/invariants.ts';
import type { Pbft } from '../../../../src/engine/modules/protocols/byzantine/pbft/rules.ts';
import { recordAcceptance } from '../../../../src/engine/modules/protocols/consensus/paxos/invariants.ts';
import type { Paxos } from '../../../../src/engine/modules/protocols/consensus/paxos/rules.ts';
import { checkQC } from '../../../../src/engine/modules/protocols/byzantine/hotstuff/invariants.ts';
import type { HotStuff } from '../../../../src/engine/modules/protocols/byzantine/hotstuff/rules.ts';
import { partial } from '../../../helpers/partial.ts';
import { openLayer } from '../../../helpers/layers.ts';

const honestHost = { byzantine: new Uint8Array(1) };
const mapOf = <T>(keys: number[], create: () => T) => new Map(keys.map((key) => [key, create()]));

it.each([
  { active: true, cited: 4000, oldest: 5000 },
  { active: false, cited: 4000, oldest: 4000 },
  { active: false, cited: 0, oldest: 5000 - 4096 },
])(
  'PBFT keeps eight checkpoints, and up to 4,096 more entries for a view change: %j',
  ({ active, cited, oldest }) => {
    const { state } = openLayer<Pbft['state']>('protocol', { protocol: { id: 'pbft' } });
    state.signatures = mapOf([oldest - 1, oldest], () => new Map());
    state.preparedDigests = mapOf([oldest - 1, oldest], () => new Map());
    Object.assign(state.replicas[0], { active, viewChanges: [{ stableCheckpoint: { sequence: cited } }] });
    checkStableCheckpoint(
      partial<Pbft>({ state, host: honestHost, values: { checkpointPeriod: 10 } }),
      0,
      partial({ sequence: 5080 }),
    );
    expect([...state.signatures.keys(), ...state.preparedDigests.keys()]).toEqual([oldest, oldest]);
  },
);

it.each([
  { pruneThreshold: 3, kept: [1, 2, 3] },
  { pruneThreshold: 2, kept: [2, 3] },
])(
  'Paxos forgets what all have executed once it holds over $pruneThreshold slots',
  ({ pruneThreshold, kept }) => {
    const { state, host } = openLayer<Paxos['state']>('protocol', {
      agents: 3,
      protocol: { id: 'multi-paxos' },
    });
    state.pruneThreshold = pruneThreshold;
    for (const [agent, server] of state.servers.entries()) server.slotOut = 2 + agent;
    for (const slot of [1, 2, 3])
      for (const agent of [0, 1])
        recordAcceptance(partial<Paxos>({ state, host }), agent, slot, 1, partial({ sequence: slot }));
    expect([...state.acceptances.keys()]).toEqual(kept);
    expect([...state.chosenValues.keys()]).toEqual(kept);
  },
);

it.each([
  { views: 8191, isChecked: true },
  { views: 8192, isChecked: false },
])(
  'HotStuff forgets its first certificate at the 8,192nd, and keeps recent ones: %j',
  ({ views, isChecked }) => {
    const conflictsAt = (conflicting: number) => {
      const hotstuff = partial<HotStuff>({
        host: honestHost,
        state: { certifiedBlocks: new Map(), violation: null },
      });
      for (let view = 1; view <= views; view++) checkQC(hotstuff, 0, partial({ phase: 0, view, block: 1 }));
      checkQC(hotstuff, 0, partial({ phase: 0, view: conflicting, block: 2 }));
      return hotstuff.state.violation !== null;
    };
    expect([conflictsAt(1), conflictsAt(8000)]).toEqual([isChecked, true]);
  },
);
