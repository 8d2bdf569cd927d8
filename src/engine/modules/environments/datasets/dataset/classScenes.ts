/**
 * The pictures of a task with many classes. A plot has a column per class, with its name at the bottom, then a bar of the
 * model's accuracy, then a bar of its share of the training. A matrix shows which agents hold which classes.
 */
import type { MatrixScene, PlotPoint, PlotScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import type { TrainedModels } from '../../../../contract/training.ts';
import { formatShare } from '../../../../math/ratio.ts';
import { countClasses, measureRecall } from './classCounts.ts';
import type { Dataset } from './data.ts';
import type { DatasetValues } from './params.ts';

const MAX_AGENTS_SHOWN = 24;
/** Counting the samples of more clients in every frame would be slow. */
const MAX_CLIENTS_COUNTED = 64;
/** A class is rarely trained if it has had less than this fraction of an even share of the training samples. */
const RARE_FRACTION = 0.5;

/** Each class has one unit of width. */
const BAR_WIDTH = 0.84;
/** The share of the width that the names of the rows take. */
const NAMES_SHARE = 0.19;
/** About this many characters fit under all the bars. */
const AXIS_CHARACTERS = 48;
/** With more classes, a bar has no room for its share. */
const MAX_LABELLED_CLASSES = 10;
/** Heights, in units in which a bar of 100% accuracy reaches from 0 to 1. */
const BOTTOM_Y = -0.08;
const CLASS_NAME_Y = -0.1;
const TRAINING_Y = 1.1;
const TRAINING_HEIGHT = 0.6;
const LABEL_HEIGHT = 0.16;
/** A bar of training has its full height at this multiple of an even share (1 / classes), or at the largest share if that is more. */
const FULL_TRAINING = 2.5;

const HELD: SceneStyle = { label: 'Holds the class', colour: 'grey' };
const TRAINED: SceneStyle = { label: '', colour: 'ink' };
const RARELY_TRAINED: SceneStyle = { label: '', colour: 'wrong' };
const RIGHT: SceneStyle = { label: 'Right', colour: 'blue' };
const WRONG: SceneStyle = { label: 'Wrong', colour: 'paleGrey' };
const NEGLECTED: SceneStyle = { label: 'Wrong, and rarely trained so far', colour: 'wrong', isMissing: true };

/** An agent's number of samples in each class. */
type CountSamples = (agent: number) => Float64Array;
type Landmark = NonNullable<PlotScene['landmarks']>[number];

interface ClassColumn {
  name: string;
  /** The middle of the column. */
  x: number;
  /** The share of its test samples that the model gets right. */
  recall: number;
  /** Its share of the samples trained on so far, or NaN if that is unknown. */
  trainedShare: number;
  isRare: boolean;
}

/** Each class's share of the samples trained on so far. Empty if no client has trained, or more than can be counted. */
function measureTraining(countSamples: CountSamples, roundsTrained: Int32Array = new Int32Array()): number[] {
  const clients = [...roundsTrained.keys()].filter((agent) => roundsTrained[agent] > 0);
  if (clients.length > MAX_CLIENTS_COUNTED) return [];
  const samples: number[] = [];
  for (const client of clients)
    for (const [classIndex, count] of countSamples(client).entries())
      samples[classIndex] = (samples[classIndex] ?? 0) + roundsTrained[client] * count;
  const total = samples.reduce((sum, count) => sum + count, 0);
  return samples.map((count) => count / total);
}

/** The most trained class comes first. */
function listColumns({ classNames }: Dataset, recall: Float64Array, shares: number[]): ClassColumn[] {
  const classIndices = [...classNames.keys()];
  if (shares.length > 0) classIndices.sort((a, b) => shares[b] - shares[a]);
  return classIndices.map((classIndex, place) => ({
    name: classNames[classIndex],
    x: place + 0.5,
    recall: recall[classIndex],
    trainedShare: shares[classIndex] ?? NaN,
    isRare: shares[classIndex] < RARE_FRACTION / classNames.length,
  }));
}

/** The size and place of a bar between two heights. */
const spanColumn = (x: number, from: number, to: number): Pick<PlotPoint, 'size' | 'at' | 'room'> => ({
  size: 'tile',
  at: [x, (from + to) / 2],
  room: [BAR_WIDTH, to - from],
});

/** A bar of the class's test samples, with those that the model gets right at the bottom. */
function accuracyTiles({ name, x, recall, isRare }: ClassColumn): PlotPoint[] {
  const part = (from: number, to: number, verdict: string, style: SceneStyle): PlotPoint => ({
    ...spanColumn(x, from, to),
    name: `Class ${name}: ${formatShare(to - from)} ${verdict}`,
    style,
  });
  return [
    ...(recall < 1 ? [part(recall, 1, 'wrong', isRare ? NEGLECTED : WRONG)] : []),
    ...(recall > 0 ? [part(0, recall, 'right', RIGHT)] : []),
  ];
}

/** A bar for each class's share of the training, with the share above it. */
function trainingRow(columns: readonly ClassColumn[]): { bars: PlotPoint[]; labels: Landmark[] } {
  const known = columns.filter(({ trainedShare }) => !Number.isNaN(trainedShare));
  const [mostTrained] = columns;
  const fullShare = Math.max(FULL_TRAINING / columns.length, mostTrained.trainedShare);
  const topOf = (share: number): number => TRAINING_Y + (TRAINING_HEIGHT * share) / fullShare;
  const bars = known.map(
    ({ name, x, trainedShare, isRare }): PlotPoint => ({
      ...spanColumn(x, TRAINING_Y, topOf(trainedShare)),
      name: `Class ${name}: ${formatShare(trainedShare)} of the training so far`,
      style: isRare ? RARELY_TRAINED : TRAINED,
    }),
  );
  const labels = known.map(
    ({ x, trainedShare, isRare }): Landmark => ({
      at: [x, topOf(trainedShare) + LABEL_HEIGHT / 2],
      text: formatShare(trainedShare),
      ...(isRare && { colour: RARELY_TRAINED.colour }),
    }),
  );
  return { bars, labels: columns.length <= MAX_LABELLED_CLASSES ? labels : [] };
}

/** How much each class has been trained, above the model's accuracy in it. */
function accuracyScene(columns: readonly ClassColumn[]): PlotScene {
  const training = trainingRow(columns);
  const hasTraining = training.bars.length > 0;
  // The columns start at x = 0. The rows are named to the left of that, near the middle of their margin.
  const namesWidth = (columns.length * NAMES_SHARE) / (1 - NAMES_SHARE);
  const namesX = -0.55 * namesWidth;
  const rowNames: Landmark[] = [
    { at: [namesX, 0.5], text: 'Accuracy', note: 'per class', colour: RIGHT.colour },
    { at: [namesX, CLASS_NAME_Y], text: 'Class' },
  ];
  if (hasTraining)
    rowNames.push({
      at: [namesX, TRAINING_Y + TRAINING_HEIGHT / 2],
      text: 'Samples',
      note: 'trained on',
      colour: TRAINED.colour,
    });
  const classNames = columns.map(
    ({ name, x }): Landmark => ({
      at: [x, CLASS_NAME_Y],
      text: name.slice(0, Math.floor(AXIS_CHARACTERS / columns.length)),
    }),
  );
  return {
    kind: 'plot',
    label: 'Accuracy by class',
    main: true,
    showsFigure: true,
    isLabelled: true,
    x: { range: [-namesWidth, columns.length] },
    y: { range: [BOTTOM_Y, hasTraining ? TRAINING_Y + TRAINING_HEIGHT + LABEL_HEIGHT / 2 : 1] },
    lines: [],
    points: [...training.bars, ...columns.flatMap(accuracyTiles)],
    landmarks: [...rowNames, ...classNames, ...training.labels],
  };
}

function holdingsScene(
  { offsets, classNames }: Dataset,
  { firstTrainer, roundsTrained }: TrainedModels,
  countSamples: CountSamples,
): MatrixScene {
  const agentCount = offsets.length - 1;
  const trainerCount = agentCount - firstTrainer;
  const agents = Array.from({ length: Math.min(trainerCount, MAX_AGENTS_SHOWN) }, (_, i) => firstTrainer + i);
  const holdings = agents.map(countSamples);
  return {
    kind: 'matrix',
    hidesColumns: true,
    label: 'What each agent holds',
    ...(agents.length < trainerCount && { caption: `the first ${agents.length} of ${trainerCount}` }),
    // It stands in for the bars of training if the learner does not count each agent's rounds.
    main: !roundsTrained,
    minWidth: 170,
    columns: agents.map((agent) => `Agent ${agent}`),
    rows: classNames.map((name, classIndex) => ({
      label: `Class ${name}`,
      cells: holdings.map((counts) => (counts[classIndex] > 0 ? { style: HELD } : null)),
    })),
  };
}

export function classScenes(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  models: TrainedModels,
): Scene[] {
  const countSamples: CountSamples = (agent) => countClasses(data, seconds, values, agent);
  const recall = measureRecall(data, seconds, values, models.global);
  const trainedShares = measureTraining(countSamples, models.roundsTrained);
  return [accuracyScene(listColumns(data, recall, trainedShares)), holdingsScene(data, models, countSamples)];
}
