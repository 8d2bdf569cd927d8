/** What happens to a trained model on its way to the server: poisoning, privacy noise and compression. */
import type { Host } from '../../../../contract/host.ts';
import type { CompressionValues } from '../compression/compressor.ts';
import { selectCompressor } from '../compression/index.ts';
import { agentVector, type ModelState } from './models.ts';
import { isLying, poisonedModel } from './unreliableAgents.ts';
import { addGaussianNoise, clipNorm, type PrivacyValues } from './privacy.ts';

/** `merging` is the id of the aggregation rule, and `attack` the value of every weight of a poisoned model. */
type Values = CompressionValues & Partial<PrivacyValues> & { merging: string; attack: number };

/**
 * Who adds privacy noise: 'none', 'agents' (local privacy) or 'server' (central privacy). The server can do so only for
 * the mean, because no sensitivity bound is known for the robust rules.
 */
export const noiseSource = ({
  privacy = 'none',
  merging,
}: Partial<PrivacyValues> & { merging: string }): string =>
  privacy === 'server' && merging !== 'mean' ? 'agents' : privacy;

/**
 * The agent's model as the server will decode it, after local training from `base`. Local privacy clips the delta
 * and adds noise before compression. Central privacy only clips it here, after compression, because the server adds
 * its noise to the mean. Also counts the bytes sent, and the update towards the agent's privacy loss.
 */
export function encodeUpdate(
  state: ModelState,
  host: Host,
  values: Values,
  agent: number,
  base: Float64Array,
  model: Float64Array,
): Float64Array {
  state.bytes += updateBytes(state, values);
  const noiseAddedBy = noiseSource(values);
  const { clip: maxNorm = 1 } = values;
  if (noiseAddedBy !== 'none') state.releases[agent] += 1;
  if (isLying(host, agent)) {
    const poisoned = poisonedModel(host, values.attack, model.length);
    return noiseAddedBy === 'server' ? clipAround(poisoned, base, maxNorm) : poisoned;
  }
  const compressor = selectCompressor(values);
  if (noiseAddedBy === 'none' && compressor.id === 'none') return model.slice();
  const delta = difference(model, base);
  if (noiseAddedBy === 'agents') clipAndAddNoise(host, values, agent, delta);
  const decoded = compressor.id === 'none' ? delta : compressWithFeedback(state, host, values, agent, delta);
  if (noiseAddedBy === 'server') clipNorm(decoded, maxNorm);
  return addTo(decoded, base);
}

/** Limits the model's distance from `base` to `maxNorm`. */
function clipAround(model: Float64Array, base: Float64Array, maxNorm: number): Float64Array {
  const delta = difference(model, base);
  clipNorm(delta, maxNorm);
  return addTo(delta, base);
}

export function difference(model: Float64Array, base: Float64Array): Float64Array {
  const delta = new Float64Array(model.length);
  for (let d = 0; d < delta.length; d++) delta[d] = model[d] - base[d];
  return delta;
}

/** Turns a delta into a model, in place. */
export function addTo(delta: Float64Array, base: Float64Array): Float64Array {
  for (let d = 0; d < delta.length; d++) delta[d] += base[d];
  return delta;
}

/** The size of one compressed update. */
export const updateBytes = (state: ModelState, values: CompressionValues): number =>
  selectCompressor(values).bytes(state.dimension, values);

/** Applies local differential privacy to a delta, in place. */
export function clipAndAddNoise(
  host: Host,
  { clip: maxNorm = 1, noise = 0 }: Partial<PrivacyValues>,
  agent: number,
  delta: Float64Array,
): void {
  clipNorm(delta, maxNorm);
  addGaussianNoise(delta, noise * maxNorm, host.chance.at(agent));
}

/**
 * The vector as a receiver decodes it. A biased compressor's error is carried over to the agent's next call
 * (error feedback; Stich et al. 2018, algorithm 1).
 */
export function compressWithFeedback(
  state: ModelState,
  host: Host,
  values: CompressionValues,
  agent: number,
  vector: Float64Array,
): Float64Array {
  const compressor = selectCompressor(values);
  const decoded = new Float64Array(vector.length);
  if (compressor.unbiased) {
    compressor.compress(vector, values, host.chance.at(agent), decoded);
    return decoded;
  }
  if (state.residuals.length === 0) state.residuals = new Float64Array(state.models.length);
  const residual = agentVector(state.residuals, state.dimension, agent);
  for (let d = 0; d < vector.length; d++) residual[d] += vector[d];
  compressor.compress(residual, values, host.chance.at(agent), decoded);
  for (let d = 0; d < vector.length; d++) residual[d] -= decoded[d];
  return decoded;
}
