import { choice, integer, number, text, type ValuesOf } from '../../../../contract/params.ts';
import { exampleTable } from './example.ts';
import { modelOptions } from './models.ts';
import { MAX_CLASSES, givenTables } from './readTable.ts';

const SYNTHETIC_SOURCES = ['clouds', 'moons', 'rings', 'line', 'wave'] as const;

/** Whether these values of the parameters make the target a number and not a class. */
export const isRegression = ({ source, task }: { source: string; task: string }): boolean =>
  source === 'line' || source === 'wave' || (source === 'table' && task === 'numbers');

/** The data source, its partition across agents, concept drift and the model. */
export const params = {
  source: choice({
    label: 'Dataset',
    help: 'A synthetic dataset, or your own CSV data.',
    default: 'clouds',
    options: [
      { value: 'clouds', label: 'Gaussian blobs', help: 'One Gaussian cluster per class.' },
      { value: 'moons', label: 'Two moons', help: 'Two half circles that are not linearly separable.' },
      { value: 'rings', label: 'Rings', help: 'Concentric rings, one per class.' },
      {
        value: 'line',
        label: 'Linear target',
        help: 'Regression on a weighted sum of the features, with noise.',
      },
      { value: 'wave', label: 'Sine wave', help: 'Regression on a sine function, with noise.' },
      { value: 'table', label: 'Custom (CSV)', help: 'Samples from a file or typed in.' },
    ],
  }),
  table: text({
    label: 'CSV data',
    help: 'A header row, then one row per sample, with features that are numbers or categories and one target column.',
    default: exampleTable,
    maxLength: 24_000_000,
    placeholder: 'length,width,plant',
    holdsRecords: true,
    check: (csv) => givenTables.check(csv),
    when: { key: 'source', is: ['table'] },
  }),
  // These two are applied when the table is imported (src/input), so the engine sees only the chosen columns.
  targetColumn: text({
    label: 'Target column',
    help: 'The name or position of the column to predict. If empty, it is inferred from names and contents.',
    default: '',
    maxLength: 200,
    placeholder: 'automatic',
    when: { key: 'source', is: ['table'] },
  }),
  featureColumns: text({
    label: 'Feature columns',
    help: 'Names or positions separated by commas, or * for all. If empty, identifiers and free text are left out.',
    default: '',
    maxLength: 100_000,
    placeholder: 'automatic',
    when: { key: 'source', is: ['table'] },
  }),
  task: choice({
    label: 'Task type',
    help: 'Whether the target is a class label or a number.',
    default: 'classes',
    options: [
      { value: 'classes', label: 'Classification', help: `At most ${MAX_CLASSES} classes.` },
      { value: 'numbers', label: 'Regression', help: 'The target is standardized, like the features.' },
    ],
    when: { key: 'source', is: ['table'] },
  }),
  heldOut: number({
    label: 'Test split',
    help: 'Percentage of rows held out to measure test accuracy.',
    default: 0.2,
    min: 0.05,
    max: 0.9,
    percent: true,
    step: 0.05,
    when: { key: 'source', is: ['table'] },
  }),
  classes: integer({
    label: 'Classes',
    help: 'Number of classes.',
    default: 4,
    min: 2,
    max: 20,
    when: { key: 'source', is: ['clouds', 'rings'] },
  }),
  features: integer({
    label: 'Features',
    help: 'Number of input features per sample.',
    default: 8,
    min: 1,
    max: 64,
    when: { key: 'source', is: ['clouds', 'line'] },
  }),
  distance: number({
    label: 'Class separation',
    help: 'Standard deviation of the cluster centres. Samples have unit variance around their centre.',
    default: 1.2,
    min: 0.1,
    max: 10,
    step: 0.1,
    when: { key: 'source', is: ['clouds'] },
  }),
  noise: number({
    label: 'Data noise',
    help: 'Standard deviation of the noise on the coordinates of moons and rings, or on regression targets.',
    default: 0.15,
    min: 0,
    max: 5,
    step: 0.05,
    when: { key: 'source', is: ['moons', 'rings', 'line', 'wave'] },
  }),
  samples: integer({
    label: 'Samples per agent',
    help: 'Mean size of an agent’s local dataset.',
    default: 60,
    min: 1,
    max: 2000,
    scale: 'log',
    when: { key: 'source', is: SYNTHETIC_SOURCES },
  }),
  split: choice({
    label: 'Data partition',
    help: 'How samples are distributed across agents.',
    words: 'IID, non-IID, data heterogeneity, label skew',
    default: 'labels',
    options: [
      { value: 'alike', label: 'IID', help: 'Every agent has a random sample of the same distribution.' },
      {
        value: 'labels',
        label: 'Non-IID (label skew)',
        help: 'Each agent’s class proportions are drawn from a Dirichlet distribution. Regression targets are split into five bins.',
      },
      { value: 'one', label: 'Centralized', help: 'Agent 0 holds all the data.' },
    ],
  }),
  alpha: number({
    label: 'Dirichlet α',
    help: 'Lower is more non-IID: 0.1 gives almost one class per agent, and large values approach IID.',
    words: 'non-IID, label skew, concentration',
    default: 0.5,
    min: 0.05,
    max: 100,
    scale: 'log',
    when: { key: 'split', is: ['labels'] },
  }),
  unevenness: number({
    label: 'Quantity skew',
    help: 'Standard deviation of the log of the local dataset size. 0 gives equal sizes.',
    default: 0,
    min: 0,
    max: 3,
    step: 0.1,
  }),
  drift: choice({
    label: 'Concept drift',
    help: 'How the data distribution changes over time.',
    words: 'distribution shift, non-stationary',
    default: 'none',
    options: [
      { value: 'none', label: 'None' },
      {
        value: 'centres',
        label: 'Gradual',
        help: 'Class centres, or the true regression weights, move at a constant speed.',
      },
      {
        value: 'labels',
        label: 'Sudden',
        help: 'Class labels rotate periodically, or regression targets change sign.',
      },
    ],
  }),
  driftRate: number({
    label: 'Drift rate',
    help: 'Distance that class centres move per second, in within-class standard deviations.',
    default: 0.01,
    min: 0,
    max: 10,
    step: 0.001,
    unit: 'σ/s',
    when: { key: 'drift', is: ['centres'] },
  }),
  driftSeconds: number({
    label: 'Drift interval',
    help: 'Time between sudden changes.',
    default: 60,
    min: 1,
    max: 100_000,
    scale: 'log',
    unit: 's',
    when: { key: 'drift', is: ['labels'] },
  }),
  model: choice({
    label: 'Model',
    help: 'The model to train. Regression uses squared error with a linear model or the neural network.',
    default: 'softmax',
    options: modelOptions,
  }),
  hidden: integer({
    label: 'Hidden units',
    help: 'Width of the hidden layer.',
    default: 16,
    min: 1,
    max: 64,
    when: { key: 'model', is: ['network'] },
  }),
  activation: choice({
    label: 'Activation',
    help: 'Activation function of the hidden layer.',
    default: 'tanh',
    options: [
      { value: 'tanh', label: 'tanh' },
      { value: 'relu', label: 'ReLU' },
    ],
    when: { key: 'model', is: ['network'] },
  }),
  l2: number({
    label: 'Weight decay',
    help: 'λ in the penalty (λ/2)‖w‖², which excludes biases.',
    words: 'L2 regularization, ridge',
    default: 0,
    min: 0,
    max: 10,
    step: 0.001,
    live: true,
  }),
  batch: integer({
    label: 'Batch size',
    help: 'Samples per gradient step, drawn with replacement. 0 uses the full local dataset.',
    unit: 'samples',
    zeroLabel: 'All',
    words: 'minibatch',
    default: 16,
    min: 0,
    max: 10_000,
    live: true,
  }),
};

export type DatasetValues = ValuesOf<typeof params>;
