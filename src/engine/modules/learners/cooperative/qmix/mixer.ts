/**
 * QMIX's mixing network, which combines the Q-values of a team's members into one team value, Q_tot. A
 * training step calls `forward`, `backpropagate` and `applyGradient`. Long loops yield, so that they can be
 * paused.
 */
import type { Chance } from '../../../../contract/chance.ts';
import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { exp } from '../../../../math/index.ts';

/**
 * A monotonic mixing network: Q_tot = Σⱼ |w₂ⱼ| elu(Σᵢ |W₁ᵢⱼ| qᵢ + b₁ⱼ) + v (Rashid et al. 2018, section 4).
 *
 * Linear hypernetworks produce W₁, b₁ and w₂ from the state. The state is a few active binary features, so
 * each of them is a sum of hypernetwork weights. The final bias v = Σⱼ rⱼ max(0, hⱼ) + r₀ comes from a
 * two-layer hypernetwork with a ReLU.
 */
export interface Mixer {
  teamSize: number;
  /** Units per hidden layer. In the formula, j is a unit, i a member and qᵢ its Q-value. */
  width: number;
  /** Hypernetwork weights per feature: W₁ (by member and unit), then b₁, w₂ and h. */
  blockSize: number;
  /** Features × blockSize. */
  hyperWeights: Float64Array;
  /** r by unit, then r₀. These do not depend on the state. */
  readout: Float64Array;
}

/** The results of a forward pass that backpropagation needs. */
export interface Activations {
  /** The hypernetworks' outputs, before absolute values are taken. */
  weights: Float64Array;
  /** The hidden units' inputs to the ELU. */
  preActivations: Float64Array;
  value: number;
}

/** The gradient of Q_tot. */
export interface Gradient {
  /** With respect to each member's Q-value. */
  values: Float64Array;
  /** With respect to one feature's hypernetwork weights. It is the same for all active features. */
  hyperWeights: Float64Array;
  readout: Float64Array;
}

/** Each unit has one weight of W₁ per member, and one each of b₁, w₂ and h. */
export const weightsPerFeature = (teamSize: number, width: number): number => (teamSize + 3) * width;

/** Where b₁, w₂ and h start in a block of weights. W₁ comes first, indexed by member × width + unit. */
const blockOffsets = (teamSize: number, width: number) => ({
  b1: teamSize * width,
  w2: (teamSize + 1) * width,
  h: (teamSize + 2) * width,
});

/**
 * Initializes the network close to a plain sum, with noise to break the symmetry between units. Biases are 0.
 */
export function* createMixer(
  teamSize: number,
  width: number,
  features: number,
  chance: Chance,
): Resumable<Mixer> {
  const blockSize = weightsPerFeature(teamSize, width);
  const hyperWeights = new Float64Array(features * blockSize);
  const typicalWeight = 1 / (Math.sqrt(width) * teamSize);
  const { b1, w2 } = blockOffsets(teamSize, width);
  for (let feature = 0; feature < features; feature++) {
    for (let i = 0; i < blockSize; i++) {
      const isBias = i >= b1 && i < w2;
      if (!isBias) hyperWeights[feature * blockSize + i] = typicalWeight * (0.5 + chance.uniform());
    }
    yield;
  }
  return { teamSize, width, blockSize, hyperWeights, readout: new Float64Array(width + 1) };
}

export const createActivations = ({ blockSize, width }: Mixer): Activations => ({
  weights: new Float64Array(blockSize),
  preActivations: new Float64Array(width),
  value: 0,
});

export const createGradient = ({ teamSize, blockSize, width }: Mixer): Gradient => ({
  values: new Float64Array(teamSize),
  hyperWeights: new Float64Array(blockSize),
  readout: new Float64Array(width + 1),
});

const elu = (x: number): number => (x > 0 ? x : exp(x) - 1);
const eluDerivative = (x: number): number => (x > 0 ? 1 : exp(x));

/** Adds `scale` times `count` entries of `source` to `target`, each from its own offset. */
function addScaled(
  target: Float64Array,
  targetOffset: number,
  source: Float64Array,
  sourceOffset: number,
  count: number,
  scale: number,
): void {
  for (let i = 0; i < count; i++) target[targetOffset + i] += scale * source[sourceOffset + i];
}

/** Computes Q_tot from the members' values `q` (0 for an absent member) and the active state features. */
export function* forward(
  mixer: Mixer,
  features: readonly number[],
  q: Float64Array,
  activations: Activations,
): Resumable<number> {
  const { teamSize, width, blockSize, hyperWeights, readout } = mixer;
  const { weights, preActivations } = activations;
  weights.fill(0);
  for (let k = 0; k < features.length; k++) {
    addScaled(weights, 0, hyperWeights, features[k] * blockSize, blockSize, 1);
    if (isPauseDue(k)) yield;
  }
  const { b1, w2, h } = blockOffsets(teamSize, width);
  let value = readout[width];
  for (let unit = 0; unit < width; unit++) {
    let sum = weights[b1 + unit];
    for (let member = 0; member < teamSize; member++)
      sum += Math.abs(weights[member * width + unit]) * q[member];
    preActivations[unit] = sum;
    value += Math.abs(weights[w2 + unit]) * elu(sum);
    value += readout[unit] * Math.max(0, weights[h + unit]);
  }
  activations.value = value;
  return value;
}

/**
 * Computes the gradient of the latest forward pass and returns its squared norm. Every active feature has a block of
 * weights with the same gradient, so that block counts once per feature.
 */
export function backpropagate(
  { teamSize, width, readout }: Mixer,
  features: readonly number[],
  q: Float64Array,
  { weights, preActivations }: Activations,
  gradient: Gradient,
): number {
  const { b1, w2, h } = blockOffsets(teamSize, width);
  gradient.values.fill(0);
  gradient.readout[width] = 1;
  for (let unit = 0; unit < width; unit++) {
    const hiddenGradient = Math.abs(weights[w2 + unit]) * eluDerivative(preActivations[unit]);
    gradient.hyperWeights[w2 + unit] = absDerivative(weights[w2 + unit]) * elu(preActivations[unit]);
    gradient.hyperWeights[b1 + unit] = hiddenGradient;
    for (let member = 0; member < teamSize; member++) {
      const index = member * width + unit;
      gradient.values[member] += hiddenGradient * Math.abs(weights[index]);
      gradient.hyperWeights[index] = hiddenGradient * absDerivative(weights[index]) * q[member];
    }
    const hidden = weights[h + unit];
    gradient.hyperWeights[h + unit] = hidden > 0 ? readout[unit] : 0;
    gradient.readout[unit] = Math.max(0, hidden);
  }
  return (
    squaredNorm(gradient.hyperWeights) * features.length +
    squaredNorm(gradient.readout) +
    squaredNorm(gradient.values)
  );
}

function squaredNorm(values: Float64Array): number {
  let sum = 0;
  for (let i = 0; i < values.length; i++) sum += values[i] * values[i];
  return sum;
}

/** Taken as 1 at 0, so that a weight can move away from 0. */
const absDerivative = (x: number): number => (x < 0 ? -1 : 1);

/** Adds `step` × gradient to the readout and to the hypernetwork weights of the active features. */
export function* applyGradient(
  { blockSize, hyperWeights, readout }: Mixer,
  features: readonly number[],
  gradient: Gradient,
  step: number,
): Resumable {
  for (let k = 0; k < features.length; k++) {
    addScaled(hyperWeights, features[k] * blockSize, gradient.hyperWeights, 0, blockSize, step);
    if (isPauseDue(k)) yield;
  }
  for (let i = 0; i < readout.length; i++) readout[i] += step * gradient.readout[i];
}
