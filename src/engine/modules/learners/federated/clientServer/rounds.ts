/**
 * The synchronous rounds of FedAvg and SCAFFOLD. The server sends the global model to a sample of clients, each
 * trains it and replies, and the next round begins by aggregating the replies that have arrived. What a client
 * computes is up to the `ClientAlgorithm`. `clientServerHooks`, at the end, connects all this to the simulator.
 */
import type { LearnerCommand } from '../../../../contract/command.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import { BYTES_PER_NUMBER } from '../compression/compressor.ts';
import { trainingActions } from '../shared/actions.ts';
import { noiseSource } from '../shared/encodeUpdate.ts';
import { trainingGlyphs } from '../shared/glyphs.ts';
import { agentModel, aggregateModels, applyCommand, checkModelDivergence } from '../shared/models.ts';
import { claimedModel, computeSeconds, sampleDropout } from '../shared/unreliableAgents.ts';
import { addGaussianNoise } from '../shared/privacy.ts';
import { isWrongMessage, RULES } from './explanation.ts';
import { measureSpread } from './metrics.ts';
import { type ClientValues, countSampled, firstClient } from './params.ts';
import { listScenes, recordRound, recordTraining } from './scenes.ts';
import {
  type ClientAlgorithm,
  type ClientReply,
  type ClientServerState,
  MODEL,
  type ReceivedUpdate,
  SERVER,
  type TrainingRequest,
  UPDATE,
} from './state.ts';

/** The timer that fires when a client finishes local training. */
const TRAINED = 0;

/** Aggregates the updates that arrived during the last round, then starts the next one. */
function* serverRound(
  state: ClientServerState,
  host: Host,
  values: ClientValues,
  algorithm: ClientAlgorithm,
): Resumable {
  if (state.sampledCount > 0) state.onTimeFraction = state.received.length / state.sampledCount;
  if (state.received.length > 0) updateGlobalModel(state, host, values, algorithm);
  state.received = [];
  state.sampledCount = 0;
  if (!host.alive[SERVER] || !host.training) return;
  yield* sendRequests(state, host, values, algorithm);
}

function updateGlobalModel(
  state: ClientServerState,
  host: Host,
  values: ClientValues,
  algorithm: ClientAlgorithm,
): void {
  // Sorting makes the floating-point result independent of the order of arrival.
  const updates = state.received.sort((a, b) => a.from - b.from);
  state.updateSpread = measureSpread(updates);
  if (state.frozen[SERVER]) {
    state.rounds += 1;
    return;
  }
  // For the scenes only.
  const modelBefore = host.log && agentModel(state, SERVER).slice();
  aggregate(state, host, values, updates);
  if (modelBefore) recordRound(state, host, values, updates, modelBefore);
  host.log?.followed(SERVER, RULES.aggregate);
  algorithm.afterAggregation?.(updates);
  state.rounds += 1;
  checkModelDivergence(host, algorithm.name, state, SERVER);
}

/** The clients of a round, in ascending order. Those without data have nothing to contribute and are left out. */
function sampleClients(host: Host, values: ClientValues): number[] {
  const first = firstClient(host, values);
  const clientCount = host.n - first;
  const count = countSampled(values, clientCount);
  const sampled =
    count === clientCount
      ? Array.from({ length: clientCount }, (_, i) => first + i)
      : Array.from(host.moduleRandom.sample(clientCount, count), (i) => first + i).sort((a, b) => a - b);
  return sampled.filter((client) => host.training?.weight(client) !== 0);
}

function* sendRequests(
  state: ClientServerState,
  host: Host,
  values: ClientValues,
  algorithm: ClientAlgorithm,
): Resumable {
  const clients = sampleClients(host, values);
  state.sampledCount = clients.length;
  state.attempt += 1;
  host.log?.followed(SERVER, RULES.sample);
  const model = agentModel(state, SERVER).slice();
  const bytes = (1 + algorithm.extraVectors) * state.dimension * BYTES_PER_NUMBER;
  for (const client of clients) {
    const request = Object.freeze({
      round: state.rounds,
      attempt: state.attempt,
      model,
      extra: algorithm.requestExtra(client),
    });
    if (client === SERVER) yield* onRequest(state, host, values, algorithm, client, request);
    else {
      state.bytes += bytes;
      host.route(SERVER, client, MODEL, state.rounds, request, bytes);
    }
  }
}

/**
 * A client receives a request. It waits for as long as training takes, and only then computes its update. A new request
 * replaces any training in progress.
 */
function* onRequest(
  state: ClientServerState,
  host: Host,
  values: ClientValues,
  algorithm: ClientAlgorithm,
  client: number,
  request: TrainingRequest,
): Resumable {
  if (request.attempt < state.resetAttempt || sampleDropout(host, values, client)) return;
  host.log?.followed(client, algorithm.trainingRule ?? RULES.train);
  const seconds = computeSeconds(host, values, client, values.localSteps);
  if (seconds > 0) {
    state.activeRequests[client] = request;
    host.after(client, TRAINED, seconds);
  } else yield* trainAndReply(state, host, algorithm, client, request);
}

function* trainAndReply(
  state: ClientServerState,
  host: Host,
  algorithm: ClientAlgorithm,
  client: number,
  request: TrainingRequest,
): Resumable {
  state.activeRequests[client] = null;
  // Training encodes the update, which adds its size to `state.bytes`.
  const bytesBefore = state.bytes;
  const update = Object.freeze({ ...(yield* algorithm.train(client, request)), attempt: request.attempt });
  const bytes = state.bytes - bytesBefore;
  host.log?.followed(client, RULES.reply);
  if (host.log) recordTraining(state, host, client, request, update);
  if (client !== SERVER) {
    checkModelDivergence(host, algorithm.name, state, client);
    host.route(client, SERVER, UPDATE, request.round, update, bytes);
    return;
  }
  // The server's own update needs no message.
  state.bytes = bytesBefore;
  onUpdate(state, host, client, request.round, update);
}

/** Drops duplicates and updates that missed their deadline. */
function onUpdate(
  state: ClientServerState,
  host: Host,
  from: number,
  round: number,
  update: ClientReply,
): void {
  // A round in which no update arrives is repeated under the same number, so `attempt` tells its requests apart.
  const isLate = round !== state.rounds || update.attempt !== state.attempt;
  const isDuplicate = state.lastReplyRound[from] === round;
  if (isLate || isDuplicate) return;
  state.lastReplyRound[from] = round;
  state.received.push({ from, update });
  host.log?.followed(SERVER, RULES.collect);
}

/** Replaces the global model with the aggregate. A mean may weight the clients by their numbers of samples. */
function aggregate(
  state: ClientServerState,
  host: Host,
  values: ClientValues,
  updates: readonly ReceivedUpdate[],
): void {
  const models = updates.map(({ update }) => update.model);
  const into = agentModel(state, SERVER);
  if (values.merging !== 'mean' || values.weights === 'uniform') {
    aggregateModels(values, models, into);
    addServerNoise(host, values, 1 / models.length, into);
    return;
  }
  const sampleCounts = updates.map(({ from }) => host.training?.weight(from) ?? 1);
  const total = sampleCounts.reduce((sum, count) => sum + count, 0);
  // None of these clients has data, so the model stays unchanged.
  if (!(total > 0)) return;
  into.fill(0);
  let maxCount = 0;
  for (let i = 0; i < models.length; i++) {
    const model = models[i];
    maxCount = Math.max(maxCount, sampleCounts[i]);
    for (let d = 0; d < into.length; d++) into[d] += sampleCounts[i] * model[d];
  }
  for (let d = 0; d < into.length; d++) into[d] /= total;
  addServerNoise(host, values, maxCount / total, into);
}

/**
 * Central differential privacy. The noise is σ times the sensitivity of the mean, which is the largest share
 * of one client times the clipping norm (McMahan et al., ICLR 2018).
 */
function addServerNoise(host: Host, values: ClientValues, largestShare: number, model: Float64Array): void {
  if (noiseSource(values) === 'server')
    addGaussianNoise(model, (values.noise ?? 0) * (values.clip ?? 1) * largestShare, host.moduleRandom);
}

/** Discards the updates that the server has collected. Those still on their way will count as late. */
function abandonRound(state: ClientServerState): void {
  state.received = [];
  state.sampledCount = 0;
  state.lastReplyRound.fill(-1);
  state.attempt += 1;
}

/** Resets an agent. A reset of the server also cancels the round, whose replies would bring the old model back. */
function forget(state: ClientServerState, host: Host, algorithm: ClientAlgorithm, agent: number): void {
  applyCommand(state, host, 'forget', agent, true);
  algorithm.forget?.(agent);
  if (agent !== SERVER) return;
  abandonRound(state);
  state.resetAttempt = state.attempt;
  state.activeRequests.fill(null);
}

/**
 * The module hooks for synchronous federated rounds. Agent 0 is the server. `toClientValues` supplies any
 * common parameters that the learner does not declare.
 */
export function clientServerHooks<S extends ClientServerState, V extends Pick<ClientValues, 'periodSeconds'>>(
  createAlgorithm: (state: S, host: Host, values: V) => ClientAlgorithm,
  toClientValues: (values: V) => ClientValues,
) {
  return {
    timers: ['trained'],
    physicalTimers: ['trained'],
    timerSeconds(values: V) {
      const { localSteps, stepSeconds } = toClientValues(values);
      return { trained: localSteps * stepSeconds };
    },
    rules: RULES,
    actions: trainingActions(SERVER),
    claimedModel,
    glyphs: trainingGlyphs(SERVER),
    scenes: (state: S, host: Host, values: V) => listScenes(state, host, toClientValues(values)),
    isWrongMessage,
    roundSeconds: ({ periodSeconds }: V) => periodSeconds,
    round: (state: S, host: Host, values: V) =>
      serverRound(state, host, toClientValues(values), createAlgorithm(state, host, values)),
    receive(
      state: S,
      host: Host,
      values: V,
      to: number,
      from: number,
      kind: number,
      round: number,
      payload: unknown,
    ): void | Resumable {
      if (kind === MODEL)
        return onRequest(
          state,
          host,
          toClientValues(values),
          createAlgorithm(state, host, values),
          to,
          payload as TrainingRequest,
        );
      onUpdate(state, host, from, round, payload as ClientReply);
    },
    *onTimer(state: S, host: Host, values: V, agent: number) {
      const request = state.activeRequests[agent];
      if (request) yield* trainAndReply(state, host, createAlgorithm(state, host, values), agent, request);
    },
    crash(state: S, _host: Host, _values: V, agent: number) {
      state.activeRequests[agent] = null;
      if (agent === SERVER) abandonRound(state);
    },
    restart(state: S, host: Host, values: V, agent: number, wiped: boolean) {
      if (wiped) forget(state, host, createAlgorithm(state, host, values), agent);
    },
    hand(state: S, host: Host, values: V, command: LearnerCommand, agent: number, on: boolean) {
      if (command === 'forget') forget(state, host, createAlgorithm(state, host, values), agent);
      else applyCommand(state, host, command, agent, on);
    },
  };
}
