/**
 * The forward and backward passes of the two model families: linear, and a neural network with one hidden
 * layer. A model's weights are one flat array. `forward` reads the features from `scratch.x` and writes
 * `scratch.scores`. `backward` expects the gradient of the loss in `scratch.scores` instead, and adds `scale`
 * times the gradient of the weights to `into`.
 */
import { tanh } from '../../../../math/index.ts';
import type { Predictor } from './model.ts';

/** Computes W x + b. Each output has a row of features + 1 weights, with the bias last. */
export const linearPredictor: Predictor = {
  size: ({ features, outputs }) => outputs * (features + 1),
  initialize: (into) => void into.fill(0),
  forward: (weights, { features, outputs }, { x, scores }) =>
    applyLayer(weights, 0, x, features, scores, outputs),
  backward(_weights, { features }, { x, scores }, scale, into) {
    addLayerGradient(into, 0, x, features, scores, scale);
  },
  isBias: (weight, { features }) => weight % (features + 1) === features,
};

/**
 * Computes W₂ a(W₁ x + b₁) + b₂, with one hidden layer. Initial weights are normal with variance 1 / fan-in
 * (LeCun et al., Efficient BackProp, 1998), or 2 / fan-in before a ReLU (He et al. 2015). Biases start at 0.
 */
export const mlpPredictor: Predictor = {
  size: ({ features, outputs, hidden }) => hidden * (features + 1) + outputs * (hidden + 1),
  initialize(into, shape, chance) {
    const { features, hidden, activation } = shape;
    const outputLayerStart = hidden * (features + 1);
    const gain = activation === 'relu' ? 2 : 1;
    for (let w = 0; w < into.length; w++) {
      const variance = w < outputLayerStart ? gain / features : 1 / hidden;
      into[w] = mlpPredictor.isBias(w, shape) ? 0 : Math.sqrt(variance) * chance.normal(0, 1);
    }
  },
  forward(weights, { features, outputs, hidden, activation }, scratch) {
    applyLayer(weights, 0, scratch.x, features, scratch.hidden, hidden);
    for (let h = 0; h < hidden; h++) {
      const sum = scratch.hidden[h];
      scratch.hidden[h] = activation === 'relu' ? Math.max(0, sum) : tanh(sum);
    }
    applyLayer(weights, hidden * (features + 1), scratch.hidden, hidden, scratch.scores, outputs);
  },
  backward(weights, { features, outputs, hidden, activation }, scratch, scale, into) {
    const outputLayerStart = hidden * (features + 1);
    addLayerGradient(into, outputLayerStart, scratch.hidden, hidden, scratch.scores, scale);
    for (let h = 0; h < hidden; h++) {
      const activated = scratch.hidden[h];
      const derivative = activation === 'relu' ? Number(activated > 0) : 1 - activated * activated;
      if (derivative === 0) continue;
      let upstream = 0;
      for (let output = 0; output < outputs; output++)
        upstream += scratch.scores[output] * weights[outputLayerStart + output * (hidden + 1) + h];
      addRowGradient(into, h * (features + 1), scratch.x, features, scale * derivative * upstream);
    }
  },
  isBias(weight, { features, hidden }) {
    const outputLayerStart = hidden * (features + 1);
    return weight < outputLayerStart
      ? weight % (features + 1) === features
      : (weight - outputLayerStart) % (hidden + 1) === hidden;
  },
};

/** Writes W x + b to `into`, for the layer whose weights begin at index `start`. */
function applyLayer(
  weights: Float64Array,
  start: number,
  x: Float64Array,
  inputs: number,
  into: Float64Array,
  outputs: number,
): void {
  let output = 0;
  // Two rows at a time share the reads of x, and the processor can overlap their sums.
  for (; output + 1 < outputs; output += 2) {
    const row = start + output * (inputs + 1);
    const nextRow = row + inputs + 1;
    let sum = weights[row + inputs];
    let nextSum = weights[nextRow + inputs];
    for (let i = 0; i < inputs; i++) {
      const input = x[i];
      sum += weights[row + i] * input;
      nextSum += weights[nextRow + i] * input;
    }
    into[output] = sum;
    into[output + 1] = nextSum;
  }
  if (output < outputs) {
    const row = start + output * (inputs + 1);
    let sum = weights[row + inputs];
    for (let i = 0; i < inputs; i++) sum += weights[row + i] * x[i];
    into[output] = sum;
  }
}

/**
 * Adds scale × outputGradients[o] × (x, 1) to each row o of a layer, two rows at a time like `applyLayer`.
 */
function addLayerGradient(
  into: Float64Array,
  start: number,
  x: Float64Array,
  inputs: number,
  outputGradients: Float64Array,
  scale: number,
): void {
  let output = 0;
  for (; output + 1 < outputGradients.length; output += 2) {
    const row = start + output * (inputs + 1);
    const nextRow = row + inputs + 1;
    const factor = scale * outputGradients[output];
    const nextFactor = scale * outputGradients[output + 1];
    for (let i = 0; i < inputs; i++) {
      const input = x[i];
      into[row + i] += factor * input;
      into[nextRow + i] += nextFactor * input;
    }
    into[row + inputs] += factor;
    into[nextRow + inputs] += nextFactor;
  }
  if (output < outputGradients.length)
    addRowGradient(into, start + output * (inputs + 1), x, inputs, scale * outputGradients[output]);
}

function addRowGradient(
  into: Float64Array,
  row: number,
  x: Float64Array,
  inputs: number,
  factor: number,
): void {
  for (let i = 0; i < inputs; i++) into[row + i] += factor * x[i];
  into[row + inputs] += factor;
}
