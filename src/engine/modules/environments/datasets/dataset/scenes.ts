/**
 * The pictures of a training task. `global` is the weights of the global model, and `seconds` the simulated time,
 * which decides how far the data has drifted. Agent i holds the samples from `offsets[i]` up to `offsets[i + 1]`.
 */
import type { Hue } from '../../../../contract/frame.ts';
import type {
  MatrixCell,
  MatrixScene,
  PlotAxis,
  PlotPoint,
  PlotScene,
  Scene,
  SceneStyle,
} from '../../../../contract/scene.ts';
import type { TrainedModels } from '../../../../contract/training.ts';
import { countClasses, MAX_COUNTED_SAMPLES } from './classCounts.ts';
import { classScenes } from './classScenes.ts';
import { type Dataset, readSample } from './data.ts';
import { createScratch } from './model.ts';
import { predictClass, selectModel } from './models.ts';
import { getModelShape } from './objective.ts';
import type { DatasetValues } from './params.ts';

/** The most test samples plotted. The model is run on each of them in every frame. */
const MAX_SAMPLES = 120;
const MAX_AGENTS_SHOWN = 12;
/** The predicted class is shaded on a square grid with this many cells per side. */
const REGION_COLUMNS = 28;
/** Larger models are too slow to draw in every frame. */
const MAX_WEIGHTS = 2000;
/** With more classes, a row for each is too low for its name. */
const MAX_CLASS_ROWS = 24;
/** The room that the table of who holds the data asks for, in pixels. */
const TABLE_WIDTH = { names: 90, perClass: 25, max: 260 };

const CLASS_COLOURS: readonly Hue[] = ['blue', 'ochre', 'green', 'purple', 'cyan'];
const CORRECT: SceneStyle = { label: 'Classified correctly', colour: 'blue' };
const MISTAKE: SceneStyle = { label: 'Misclassified', colour: 'wrong', glyph: '×' };

interface TestSample {
  features: number[];
  /** The true class or, in a regression, the true value. */
  target: number;
  prediction: number;
}

/** The predicted class or number. */
type Predict = (features: readonly number[]) => number;

/** An axis that covers the numbers, with a margin of 6% at each end. */
function spanAxis(label: string, numbers: readonly number[]): PlotAxis {
  const [least, most] = [Math.min(...numbers), Math.max(...numbers)];
  const margin = 0.06 * (most - least) || 1;
  return { label, range: [least - margin, most + margin] };
}

function regressionScene(samples: readonly TestSample[]): Pick<PlotScene, 'x' | 'y' | 'lines' | 'points'> {
  const x = spanAxis(
    'True value',
    samples.map(({ target }) => target),
  );
  return {
    x,
    y: { ...x, label: 'Prediction' },
    lines: [
      {
        positions: x.range.map((end) => [end, end]),
        style: { label: 'Perfect fit', colour: 'ink' },
        look: 'dashed',
      },
    ],
    points: samples.map(({ target, prediction }) => ({
      name: 'Test sample',
      at: [target, prediction],
      style: { label: 'Test sample', colour: 'blue' },
      size: 'small',
    })),
  };
}

/** The samples in the plane of the first two features. With just two features, it also shades the predicted class. */
function classificationScene(
  { features: featureCount, classes, classNames, columns: featureNames }: Dataset,
  samples: readonly TestSample[],
  predict: Predict,
): Pick<PlotScene, 'x' | 'y' | 'lines' | 'points' | 'regions'> {
  const locate = (sample: TestSample) => [sample.features[0], sample.features[1] ?? 0] as const;
  const featureAxis = (feature: number): PlotAxis => {
    const name = featureNames[feature] ?? `Feature ${feature + 1}`;
    const coordinates = samples.map((sample) => locate(sample)[feature]);
    return spanAxis(feature < featureCount ? name : '', coordinates);
  };
  const x = featureAxis(0);
  const y = featureAxis(1);
  const hasClassColours = classes <= CLASS_COLOURS.length;
  const styles = classNames.map((name, index) => ({ label: `Class ${name}`, colour: CLASS_COLOURS[index] }));
  const points = samples.map((sample): PlotPoint => {
    const { target, prediction } = sample;
    const at = locate(sample);
    if (prediction === target)
      return {
        name: classNames[target],
        at,
        style: hasClassColours ? styles[target] : CORRECT,
        size: 'small',
      };
    return { name: `${classNames[target]}, taken for ${classNames[prediction]}`, at, style: MISTAKE };
  });
  if (featureCount !== 2 || !hasClassColours) return { x, y, lines: [], points };
  const regions = { columns: REGION_COLUMNS, cells: predictGrid(x, y, predict), styles };
  return { x, y, lines: [], points, regions };
}

/** The predicted class at the centre of each cell of a grid over the plot, row by row. */
function predictGrid(x: PlotAxis, y: PlotAxis, predict: Predict): Uint8Array {
  const centre = ({ range: [from, to] }: PlotAxis, index: number): number =>
    from + ((to - from) * (index + 0.5)) / REGION_COLUMNS;
  const cells = new Uint8Array(REGION_COLUMNS * REGION_COLUMNS);
  for (let row = 0; row < REGION_COLUMNS; row++)
    for (let column = 0; column < REGION_COLUMNS; column++)
      cells[row * REGION_COLUMNS + column] = predict([centre(x, column), centre(y, row)]);
  return cells;
}

/** A dataset for regression has no classes. */
const isRegression = ({ classes }: Dataset): boolean => classes === 0;

function createPredictor(data: Dataset, values: DatasetValues, weights: TrainedModels['global']): Predict {
  const shape = getModelShape(data, values);
  const { predictor } = selectModel(values.model, data.classes);
  const scratch = createScratch(shape);
  return (features) => {
    scratch.x.set(features);
    predictor.forward(weights, shape, scratch);
    return isRegression(data) ? scratch.scores[0] : predictClass(scratch.scores, shape);
  };
}

/** The global model's predictions for some of the test samples. */
function testSetScenes(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  { global }: TrainedModels,
): PlotScene[] {
  // The test samples follow the training samples of the last agent.
  const first = data.offsets[data.offsets.length - 1];
  const total = data.samples - first;
  if (global.length > MAX_WEIGHTS || total === 0) return [];
  const predict = createPredictor(data, values, global);
  const { x: buffer } = createScratch(getModelShape(data, values));
  const samples = Array.from({ length: Math.min(MAX_SAMPLES, total) }, (_, index) => {
    const target = readSample(data, first + index, seconds, values, buffer);
    const features = [...buffer];
    return { features, target, prediction: predict(features) };
  });
  const heading = { kind: 'plot', label: 'Test samples' } as const;
  if (isRegression(data)) return [{ ...heading, ...regressionScene(samples) }];
  const scene = { ...heading, ...classificationScene(data, samples, predict) };
  const subset = samples.length < total ? `${samples.length} of ${total}, ` : '';
  if (scene.regions) return [{ ...scene, main: true, caption: `${subset}shaded by predicted class` }];
  if (data.features > 2) return [{ ...scene, caption: `the first 2 of ${data.features} features` }];
  return [scene];
}

/** How the classes are split among the agents from `firstAgent` on. Empty for regression. */
function partitionScenes(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  firstAgent: number,
): MatrixScene[] {
  if (isRegression(data)) return [];
  const { offsets, classNames } = data;
  const samplesOf = (agent: number): number => offsets[agent + 1] - offsets[agent];
  const count = offsets.length - 1 - firstAgent;
  const agents = Array.from({ length: Math.min(count, MAX_AGENTS_SHOWN) }, (_, i) => firstAgent + i);
  // Beside the plane of test samples, classes keep their colours.
  const hasColours = data.features === 2 && data.classes <= CLASS_COLOURS.length;
  const toCell = (value: number, classIndex: number, agent: number): MatrixCell => {
    const isUnderRepresented = value * data.classes < samplesOf(agent);
    return hasColours
      ? { value, style: { label: '', colour: CLASS_COLOURS[classIndex], pale: isUnderRepresented } }
      : { value };
  };
  const isEstimated = agents.some((agent) => samplesOf(agent) > MAX_COUNTED_SAMPLES);
  return [
    {
      kind: 'matrix',
      label: 'Who holds the data',
      caption: agents.length < count ? `the first ${agents.length} of ${count}` : 'training samples',
      main: true,
      yields: true,
      minWidth: Math.min(TABLE_WIDTH.max, TABLE_WIDTH.names + TABLE_WIDTH.perClass * classNames.length),
      valueLabel: isEstimated ? 'Estimated samples' : 'Samples',
      columnTitle: 'Class',
      columns: classNames,
      rows: agents.map((agent) => ({
        agent,
        cells: Array.from(countClasses(data, seconds, values, agent), (value, classIndex) =>
          toCell(value, classIndex, agent),
        ),
      })),
    },
  ];
}

/**
 * The dataset's pictures: who holds which classes, and the global model's predictions. A task with more
 * classes than colours opens with the pictures of classScenes.ts instead.
 */
export function listModelScenes(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  models: TrainedModels,
): Scene[] {
  const scenes = [
    ...partitionScenes(data, seconds, values, models.firstTrainer),
    ...testSetScenes(data, seconds, values, models),
  ];
  const hasClassRows =
    data.classes > CLASS_COLOURS.length &&
    data.classes <= MAX_CLASS_ROWS &&
    models.global.length <= MAX_WEIGHTS;
  return hasClassRows
    ? [...classScenes(data, seconds, values, models), ...scenes.map((scene) => ({ ...scene, main: false }))]
    : scenes;
}
