/**
 * The pictures of federated rounds, and what recorded runs keep for them. The trace plots each model's first weight
 * as moves from one [round, weight] to another: training in the first half of a round, and merging in the second.
 */
import type { Host } from '../../../../contract/host.ts';
import type { Scene } from '../../../../contract/scene.ts';
import { hasAttackers } from '../shared/glyphs.ts';
import { agentModel } from '../shared/models.ts';
import { modelScenes, withTrace } from '../shared/scenes.ts';
import { MID_ROUND, traceMove } from '../shared/trace.ts';
import { nameTrace } from './explanation.ts';
import { type ClientValues, firstClient } from './params.ts';
import { poisoningScene, recordPoisoning } from './poisoning.ts';
import {
  type ClientServerState,
  type ClientUpdate,
  type ReceivedUpdate,
  SERVER,
  type TrainingRequest,
} from './state.ts';

export function recordTraining(
  { trace }: ClientServerState,
  host: Host,
  client: number,
  request: TrainingRequest,
  update: ClientUpdate,
): void {
  traceMove(trace, host, {
    kind: 'train',
    agent: client,
    from: [request.round, request.model[0]],
    to: [request.round + MID_ROUND, update.model[0]],
  });
}

/** Call it after the updates have been aggregated. */
export function recordRound(
  state: ClientServerState,
  host: Host,
  { attack }: ClientValues,
  updates: readonly ReceivedUpdate[],
  modelBefore: Float64Array,
): void {
  const { trace, rounds } = state;
  const to = [rounds + 1, agentModel(state, SERVER)[0]] as const;
  for (const { from: agent, update } of updates)
    traceMove(trace, host, { kind: 'merge', agent, from: [rounds + MID_ROUND, update.model[0]], to });
  traceMove(trace, host, { kind: 'global', agent: SERVER, from: [rounds, modelBefore[0]], to });
  state.latestTrainers = updates.map(({ from }) => from);
  for (const agent of state.latestTrainers) state.roundsTrained[agent] += 1;
  if (hasAttackers(host)) recordPoisoning(state, host, attack, updates, modelBefore);
}

export function listScenes(state: ClientServerState, host: Host, values: ClientValues): Scene[] {
  const models = modelScenes(
    state,
    host,
    SERVER,
    firstClient(host, values),
    state.roundsTrained,
    state.latestTrainers,
  );
  const scenes = withTrace(models, state, host, nameTrace(values));
  return host.training && hasAttackers(host)
    ? [...scenes, poisoningScene(state, host, values.attack)]
    : scenes;
}
