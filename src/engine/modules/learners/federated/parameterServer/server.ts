/**
 * The server's side of the parameter server: it buffers pushes, applies them, and decides when a worker may
 * go on. A push is a worker's update, and its clock counts that worker's pushes. The server is also a worker.
 * Each aggregation makes a new version of the model, and a push's `baseVersion` is the one that it was trained from.
 */
import type { Host } from '../../../../contract/host.ts';
import { BYTES_PER_NUMBER } from '../compression/compressor.ts';
import { addTo } from '../shared/encodeUpdate.ts';
import { agentModel, aggregateModels, checkModelDivergence, toNumbers } from '../shared/models.ts';
import { onModel } from './compute.ts';
import type { ServerValues } from './params.ts';
import { RULES } from './rules.ts';
import { BARRIER_TIMER, MODEL, type ParameterServerState, type Push, SERVER } from './state.ts';
import { observeServer } from './timeline.ts';

/**
 * Buffers a worker's update, and aggregates the buffer once it is full. A push whose clock is not new is
 * ignored. In synchronous mode, an update from an older version is discarded and its worker gets the current
 * model.
 */
export function onPush(
  state: ParameterServerState,
  host: Host,
  values: ServerValues,
  from: number,
  { baseVersion, clock, delta }: Push,
): void {
  if (!host.alive[SERVER] || clock <= state.receivedClock[from]) return;
  state.receivedClock[from] = clock;
  if (isSynchronous(values) && baseVersion !== state.version) {
    reply(state, host, values, from);
    return;
  }
  const staleness = state.version - baseVersion;
  state.stalenessSum += staleness;
  state.acceptedPushes += 1;
  const weight = !isSynchronous(values) && values.byStaleness === 'inverse' ? 1 / Math.max(1, staleness) : 1;
  const weighted = new Float64Array(delta.length);
  for (let d = 0; d < delta.length; d++) weighted[d] = weight * delta[d];
  state.buffered.push({ from, delta: weighted });
  // The worker gets no new model until `reply` releases it.
  state.blocked[from] = 1;
  host.log?.followed(SERVER, RULES.buffer);
  const required = isSynchronous(values) ? countAlive(host) : Math.min(values.buffer, countAlive(host));
  if (state.buffered.length >= required) aggregate(state, host, values);
  releaseWorkers(state, host, values);
}

const isSynchronous = ({ pace }: ServerValues): boolean => pace === 'together';

const countAlive = ({ n, down }: Host): number => n - down;

/**
 * Applies the buffered updates in worker order. In synchronous mode, their workers then get the new version.
 */
function aggregate(state: ParameterServerState, host: Host, values: ServerValues): void {
  const model = agentModel(state, SERVER);
  const sorted = state.buffered.sort((a, b) => a.from - b.from);
  state.buffered = [];
  const observer = observeServer(state, host);
  // Aggregation rules combine models, so each delta is first added to the global model.
  const proposals = sorted.map(({ delta }) => addTo(delta, model));
  aggregateModels(values, proposals, model);
  observer?.aggregated(sorted);
  host.log?.followed(SERVER, RULES.aggregate);
  state.version += 1;
  state.rounds += 1;
  checkModelDivergence(host, 'Parameter server', state, SERVER);
  if (!isSynchronous(values)) return;
  restartBarrierTimer(host, values);
  for (const { from } of sorted) reply(state, host, values, from);
}

/**
 * Replies to the blocked workers that are within the staleness bound. Crashed workers do not count as
 * slowest: the server is assumed to detect crashes.
 */
export function releaseWorkers(state: ParameterServerState, host: Host, values: ServerValues): void {
  if (isSynchronous(values)) return;
  let slowest = Infinity;
  for (let agent = 0; agent < host.n; agent++)
    if (host.alive[agent]) slowest = Math.min(slowest, state.receivedClock[agent]);
  const maxClock = values.pace === 'bounded' ? slowest + values.bound : Infinity;
  for (let agent = 0; agent < host.n; agent++)
    if (state.blocked[agent] && state.receivedClock[agent] <= maxClock) reply(state, host, values, agent);
}

/** A worker asks for the model again. A blocked one gets it only when it is released. */
export function onPull(state: ParameterServerState, host: Host, agent: number): void {
  if (host.alive[SERVER] && !state.blocked[agent]) sendModel(state, host, agent);
}

/** Unblocks a worker and gives it the current model. */
function reply(state: ParameterServerState, host: Host, values: ServerValues, agent: number): void {
  state.blocked[agent] = 0;
  host.log?.followed(SERVER, RULES.release);
  if (agent === SERVER)
    onModel(state, host, values, SERVER, state.version, toNumbers(agentModel(state, SERVER)));
  else sendModel(state, host, agent);
}

function sendModel(state: ParameterServerState, host: Host, agent: number): void {
  const bytes = state.dimension * BYTES_PER_NUMBER;
  state.bytes += bytes;
  host.route(SERVER, agent, MODEL, state.version, Object.freeze(toNumbers(agentModel(state, SERVER))), bytes);
}

/** In synchronous mode, limits how long the server waits for missing updates. */
export function restartBarrierTimer(host: Host, values: ServerValues): void {
  if (isSynchronous(values)) host.after(SERVER, BARRIER_TIMER, values.patienceSeconds);
}

/** Aggregates the updates that have arrived, or keeps waiting if there are none. */
export function onBarrierTimeout(state: ParameterServerState, host: Host, values: ServerValues): void {
  if (state.buffered.length > 0) aggregate(state, host, values);
  else restartBarrierTimer(host, values);
}
