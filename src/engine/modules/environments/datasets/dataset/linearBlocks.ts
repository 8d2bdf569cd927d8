import type { Dataset } from './data.ts';
import type { LossFunction, ModelShape } from './model.ts';

export const BLOCK_SIZE = 4;

/**
 * The gradient of a linear model, four samples at a time. The samples are read in place and share each read and
 * write of a weight. Every sum keeps the order of `linearPredictor`, so the results have the same bits.
 */
export class LinearBlocks {
  private readonly data: Dataset;
  private readonly lossFunction: LossFunction;
  /** Per sample of the block: its scores, and then the loss's derivatives. */
  private readonly scores: Float64Array[];

  constructor(data: Dataset, { outputs }: ModelShape, lossFunction: LossFunction) {
    this.data = data;
    this.lossFunction = lossFunction;
    this.scores = [];
    for (let i = 0; i < BLOCK_SIZE; i++) this.scores.push(new Float64Array(outputs));
  }

  /** Adds `scale` × the gradients of the samples a, b, c and d to `into`. */
  addGradient(
    weights: Float64Array,
    a: number,
    b: number,
    c: number,
    d: number,
    scale: number,
    into: Float64Array,
  ): void {
    const { x, y, features } = this.data;
    const { 0: scoresA, 1: scoresB, 2: scoresC, 3: scoresD } = this.scores;
    const startA = a * features;
    const startB = b * features;
    const startC = c * features;
    const startD = d * features;
    // The forward pass. Each output has a row of weights, with the bias last.
    for (let output = 0; output < scoresA.length; output++) {
      const row = output * (features + 1);
      let sumA = weights[row + features];
      let sumB = sumA;
      let sumC = sumA;
      let sumD = sumA;
      for (let i = 0; i < features; i++) {
        const weight = weights[row + i];
        sumA += weight * x[startA + i];
        sumB += weight * x[startB + i];
        sumC += weight * x[startC + i];
        sumD += weight * x[startD + i];
      }
      scoresA[output] = sumA;
      scoresB[output] = sumB;
      scoresC[output] = sumC;
      scoresD[output] = sumD;
    }
    // These overwrite the scores with the loss's derivatives. The loss itself is not needed.
    this.lossFunction(scoresA, y[a], false);
    this.lossFunction(scoresB, y[b], false);
    this.lossFunction(scoresC, y[c], false);
    this.lossFunction(scoresD, y[d], false);
    // The backward pass. `+=` would change the order of the additions.
    for (let output = 0; output < scoresA.length; output++) {
      const row = output * (features + 1);
      const factorA = scale * scoresA[output];
      const factorB = scale * scoresB[output];
      const factorC = scale * scoresC[output];
      const factorD = scale * scoresD[output];
      for (let i = 0; i < features; i++)
        into[row + i] =
          into[row + i] +
          factorA * x[startA + i] +
          factorB * x[startB + i] +
          factorC * x[startC + i] +
          factorD * x[startD + i];
      into[row + features] = into[row + features] + factorA + factorB + factorC + factorD;
    }
  }
}
