import type { Host } from '../../../../contract/host.ts';
import type { CompressionValues } from '../compression/compressor.ts';
import { selectCompressor } from '../compression/index.ts';
import { varianceBound } from '../compression/qsgd.ts';
import { agentModel, agentVector, type ModelState } from '../shared/models.ts';

/**
 * CHOCO-SGD's state. Neighbours know each model only through a public copy x̂, which compressed deltas
 * update. In the paper every neighbour stores its own x̂. Those of one version are equal, so the simulation stores one
 * copy per model, and tracks only which version each neighbour has reached.
 */
export interface ChocoState extends ModelState {
  /** The public copies, laid out like `models`. Empty without compression. */
  publicCopies: Float64Array;
  /** The number of deltas that each agent has published. */
  publishedVersion: Int32Array;
  /** For each agent, the version of each neighbour's public copy that it holds. */
  receivedVersions: Map<number, number>[];
}

export const createChocoState = (
  n: number,
): Pick<ChocoState, 'publicCopies' | 'publishedVersion' | 'receivedVersions'> => ({
  publicCopies: new Float64Array(0),
  publishedVersion: new Int32Array(n),
  receivedVersions: Array.from({ length: n }, () => new Map<number, number>()),
});

/**
 * Advances the agent's version of a neighbour's public copy, if the delta is the next in sequence. No weights change
 * here: the message carries the resulting copy, which the caller uses if the outcome is 'applied'. After a gap, the
 * agent must request the full copy.
 */
export function acceptDelta(
  { receivedVersions }: ChocoState,
  agent: number,
  neighbour: number,
  version: number,
): 'applied' | 'gap' | 'duplicate' {
  const last = receivedVersions[agent].get(neighbour) ?? 0;
  if (version <= last) return 'duplicate';
  if (version > last + 1) return 'gap';
  receivedVersions[agent].set(neighbour, version);
  return 'applied';
}

export const publicCopy = (state: ChocoState, agent: number): Float64Array => {
  // First used before any training, when all agents know each other's initial model.
  if (state.publicCopies.length === 0) state.publicCopies = state.models.slice();
  return agentVector(state.publicCopies, state.dimension, agent);
};

/**
 * Moves the agent's public copy towards its model by a compressed delta, and returns the copy (Koloskova,
 * Stich & Jaggi, ICML 2019, algorithm 2, lines 5 to 8). QSGD is unbiased but can overshoot, so it is scaled
 * by 1 / (1 + its variance bound) to make it a contraction in expectation.
 */
export function publishDelta(
  state: ChocoState,
  host: Host,
  values: CompressionValues,
  agent: number,
): Float64Array {
  state.publishedVersion[agent] += 1;
  const model = agentModel(state, agent);
  const copy = publicCopy(state, agent);
  const compressor = selectCompressor(values);
  const delta = model.map((weight, d) => weight - copy[d]);
  const decoded = new Float64Array(model.length);
  compressor.compress(delta, values, host.chance.at(agent), decoded);
  const scale = compressor.id === 'qsgd' ? 1 / (1 + varianceBound(model.length, values.levels)) : 1;
  for (let d = 0; d < model.length; d++) copy[d] += scale * decoded[d];
  return copy;
}
