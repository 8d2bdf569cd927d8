/**
 * Loss functions. Each returns the loss of one sample, and overwrites `scores` with the loss's derivative
 * with respect to each score.
 */
import { exp, log, log1p } from '../../../../math/index.ts';
import type { LossFunction } from './model.ts';

/** Half the squared error. */
export const squaredLoss: LossFunction = (scores, target) => {
  const error = scores[0] - target;
  scores[0] = error;
  return (error * error) / 2;
};

/** Half the squared error against the one-hot label (least-squares classification). */
export const oneHotSquaredLoss: LossFunction = (scores, target) => {
  let sum = 0;
  for (let c = 0; c < scores.length; c++) {
    const error = scores[c] - (c === target ? 1 : 0);
    scores[c] = error;
    sum += error * error;
  }
  return sum / 2;
};

/** Binary cross-entropy: of a single score for two classes, and summed one-vs-rest for more. */
export const logisticLoss: LossFunction = (scores, target, needsLoss) => {
  let sum = 0;
  for (let c = 0; c < scores.length; c++) {
    const label = scores.length === 1 ? target : Number(c === target);
    const z = scores[c];
    const expNegAbs = exp(-Math.abs(z));
    // Computes ln(1 + e^z) - label × z without overflow for either sign of z.
    if (needsLoss) sum += Math.max(0, z) + log1p(expNegAbs) - label * z;
    const sigmoid = z >= 0 ? 1 / (1 + expNegAbs) : expNegAbs / (1 + expNegAbs);
    scores[c] = sigmoid - label;
  }
  return sum;
};

/** Softmax cross-entropy. Scores are shifted by their maximum to avoid overflow. */
export const softmaxLoss: LossFunction = (scores, target, needsLoss) => {
  const classes = scores.length;
  let maxScore = scores[0];
  for (let c = 1; c < classes; c++) maxScore = Math.max(maxScore, scores[c]);
  const targetScore = scores[target] - maxScore;
  let sum = 0;
  for (let c = 0; c < classes; c++) {
    const shifted = scores[c] - maxScore;
    scores[c] = shifted === 0 ? 1 : exp(shifted);
    sum += scores[c];
  }
  for (let c = 0; c < classes; c++) scores[c] /= sum;
  scores[target] -= 1;
  return needsLoss ? log(sum) - targetScore : 0;
};
