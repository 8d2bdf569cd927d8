/** Generators of the synthetic datasets. */
import type { Chance } from '../../../../contract/chance.ts';
import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { cos, sin } from '../../../../math/index.ts';

/**
 * Samples before partitioning. `x` is the row-major feature matrix, and `y` holds class indices or targets.
 */
export interface Samples {
  rows: number;
  features: number;
  /** The number of classes, or 0 for regression. */
  classes: number;
  x: Float64Array;
  y: Float64Array;
  classNames: string[];
  /** Names of the features. */
  columns: string[];
  /** Per feature, the category names that its values index, or null if it is numeric. */
  categories?: (string[] | null)[];
}

interface GeneratorOptions {
  rows: number;
  classes: number;
  features: number;
  distance: number;
  noise: number;
}

export const ROWS_PER_YIELD = 256;

const PI = Math.PI;
const allocateSamples = (rows: number, features: number, classes: number): Samples => ({
  rows,
  features,
  classes,
  x: new Float64Array(rows * features),
  y: new Float64Array(rows),
  classNames: Array.from({ length: classes }, (_, c) => String(c)),
  columns: Array.from({ length: features }, (_, f) => `feature ${f + 1}`),
});

/** One unit-variance Gaussian per class. The centres are normal with standard deviation `distance`. */
function* gaussianBlobs(
  { rows, classes, features, distance }: GeneratorOptions,
  random: Chance,
): Resumable<Samples> {
  const samples = allocateSamples(rows, features, classes);
  const centres = Float64Array.from({ length: classes * features }, () => distance * random.normal(0, 1));
  for (let row = 0; row < rows; row++) {
    if (isPauseDue(row, ROWS_PER_YIELD)) yield;
    const label = random.below(classes);
    samples.y[row] = label;
    for (let f = 0; f < features; f++)
      samples.x[row * features + f] = centres[label * features + f] + random.normal(0, 1);
  }
  return samples;
}

/** Two interleaving half circles, which are not linearly separable. */
function* twoMoons({ rows, noise }: GeneratorOptions, random: Chance): Resumable<Samples> {
  const samples = allocateSamples(rows, 2, 2);
  for (let row = 0; row < rows; row++) {
    if (isPauseDue(row, ROWS_PER_YIELD)) yield;
    const label = random.below(2);
    const angle = PI * random.uniform();
    samples.y[row] = label;
    // The second moon is the first turned upside down. The offsets 0.5 and 0.25 centre the pair on the origin.
    const x = label === 0 ? cos(angle) : 1 - cos(angle);
    const y = label === 0 ? sin(angle) : 0.5 - sin(angle);
    samples.x[2 * row] = x - 0.5 + noise * random.normal(0, 1);
    samples.x[2 * row + 1] = y - 0.25 + noise * random.normal(0, 1);
  }
  return samples;
}

/** Concentric rings of radius 0.5, 1.5, 2.5 and so on, one per class. They are not linearly separable. */
function* rings({ rows, classes, noise }: GeneratorOptions, random: Chance): Resumable<Samples> {
  const samples = allocateSamples(rows, 2, classes);
  for (let row = 0; row < rows; row++) {
    if (isPauseDue(row, ROWS_PER_YIELD)) yield;
    const label = random.below(classes);
    const angle = 2 * PI * random.uniform();
    const radius = label + 0.5;
    samples.y[row] = label;
    samples.x[2 * row] = radius * cos(angle) + noise * random.normal(0, 1);
    samples.x[2 * row + 1] = radius * sin(angle) + noise * random.normal(0, 1);
  }
  return samples;
}

/** y = w·x + b + noise, where the features and the true weights are standard normal. */
function* linearTarget({ rows, features, noise }: GeneratorOptions, random: Chance): Resumable<Samples> {
  const samples = allocateSamples(rows, features, 0);
  const trueWeights = Float64Array.from({ length: features + 1 }, () => random.normal(0, 1));
  for (let row = 0; row < rows; row++) {
    if (isPauseDue(row, ROWS_PER_YIELD)) yield;
    let sum = trueWeights[features];
    for (let f = 0; f < features; f++) {
      const x = random.normal(0, 1);
      samples.x[row * features + f] = x;
      sum += trueWeights[f] * x;
    }
    samples.y[row] = sum + noise * random.normal(0, 1);
  }
  return samples;
}

/** y = sin 2x + noise for x in [-2, 2], which a linear model cannot fit. */
function* sineWave({ rows, noise }: GeneratorOptions, random: Chance): Resumable<Samples> {
  const samples = allocateSamples(rows, 1, 0);
  for (let row = 0; row < rows; row++) {
    if (isPauseDue(row, ROWS_PER_YIELD)) yield;
    const x = 4 * random.uniform() - 2;
    samples.x[row] = x;
    samples.y[row] = sin(2 * x) + noise * random.normal(0, 1);
  }
  return samples;
}

export const generators = {
  clouds: gaussianBlobs,
  moons: twoMoons,
  rings,
  line: linearTarget,
  wave: sineWave,
};
