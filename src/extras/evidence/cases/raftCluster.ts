/** The simulated cluster that the Raft cases share. */
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { World } from '../../../engine/kernel/world.ts';
import type { State } from '../../../engine/modules/protocols/consensus/raft/state.ts';
import { layerState } from '../layerState.ts';
import { defaultScenario } from '../simulation.ts';

export const raftState = (world: World): State => layerState<State>(world);

/** A cluster with almost no background client load. Cases inject the commands they need. */
export const clusterScenario = (
  n: number,
  protocol: JsonObject,
  network: JsonObject = { id: 'constant', meanSeconds: 0.0075 },
): JsonObject => ({
  ...defaultScenario,
  agents: n,
  network,
  protocol: { id: 'raft', ...protocol },
  environment: { id: 'records', rate: 0.01, writeShare: 1 },
});
