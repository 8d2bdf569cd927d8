/**
 * The pictures of a task with many classes. A plot has a bar of the model's accuracy per class, under the clients whose
 * updates flow into it. A matrix shows which agents hold which classes.
 */
import { formatShare } from '../../../../contract/format.ts';
import { curveBetween } from '../../../../contract/plotLayout.ts';
import type {
  MatrixScene,
  PlotLine,
  PlotPoint,
  PlotScene,
  Scene,
  SceneStyle,
} from '../../../../contract/scene.ts';
import type { TrainedModels } from '../../../../contract/training.ts';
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
/** The share of the columns' width that the note on rare classes needs. */
const NOTE_SHARE = 0.3;
/** About this many characters fit under all the bars. */
const AXIS_CHARACTERS = 48;
/** Heights, in units in which a bar of 100% accuracy reaches from 0 to 1. */
const BOTTOM_Y = -0.08;
const CLASS_NAME_Y = -0.1;
const NOTE_Y = 1.14;
const CLIENT_Y = 2;
const CLIENT_HEIGHT = 0.28;
/** The ribbons into a class are together this wide if it has an even share of the training, unless a bar is too narrow. */
const EVEN_FLOW_WIDTH = 0.42;
/** Only the widest ribbons are drawn. */
const MAX_RIBBONS = 240;

const HELD: SceneStyle = { label: 'Holds the class', colour: 'grey' };
const PICKED: SceneStyle = { label: 'In the last round', colour: 'blue' };
const UNPICKED: SceneStyle = { label: 'Left out', colour: 'grey' };
const RIGHT: SceneStyle = { label: '', colour: 'blue' };
const WRONG: SceneStyle = { label: '', colour: 'paleGrey' };
const NEGLECTED: SceneStyle = { label: '', colour: 'wrong', isMissing: true };

/** An agent's number of samples in each class. */
type CountSamples = (agent: number) => Float64Array;
type Landmark = NonNullable<PlotScene['landmarks']>[number];

interface Client {
  agent: number;
  /** The rounds that used its update. */
  rounds: number;
  /** Whether the latest round did. */
  isLatest: boolean;
  /** Its samples in each class. */
  counts: Float64Array;
}

interface ClassColumn {
  classIndex: number;
  name: string;
  /** The middle of the column. */
  x: number;
  /** The share of its test samples that the model gets right. */
  recall: number;
  /** Its share of the samples trained on so far, or NaN if that is unknown. */
  trainedShare: number;
  isRare: boolean;
}

const sumOf = (values: Iterable<number>): number => [...values].reduce((sum, value) => sum + value, 0);

/** Empty if the learner does not count each client's rounds. Of too many clients, it lists those that have trained, or none. */
function listClients(
  { firstTrainer, roundsTrained, latestTrainers = [] }: TrainedModels,
  countSamples: CountSamples,
): Client[] {
  if (!roundsTrained) return [];
  const all = [...roundsTrained.keys()].slice(firstTrainer);
  const agents = all.length > MAX_CLIENTS_COUNTED ? all.filter((agent) => roundsTrained[agent] > 0) : all;
  if (agents.length > MAX_CLIENTS_COUNTED) return [];
  return agents.map((agent) => ({
    agent,
    rounds: roundsTrained[agent],
    isLatest: latestTrainers.includes(agent),
    counts: countSamples(agent),
  }));
}

/** Each class's share of the samples trained on so far. Empty if no client has trained. */
function measureTraining({ classNames }: Dataset, clients: readonly Client[]): number[] {
  const samples = classNames.map((_, index) =>
    sumOf(clients.map(({ rounds, counts }) => rounds * counts[index])),
  );
  const total = sumOf(samples);
  return total > 0 ? samples.map((count) => count / total) : [];
}

function listColumns({ classNames }: Dataset, recall: Float64Array, shares: number[]): ClassColumn[] {
  return classNames.map((name, classIndex) => ({
    classIndex,
    name,
    x: classIndex + 0.5,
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

/** Spreads the clients over the columns, each near the classes that it holds, so that few ribbons cross. */
function placeClients(
  clients: readonly Client[],
  columns: readonly ClassColumn[],
): (Client & { x: number })[] {
  const centreOf = ({ counts }: Client): number =>
    sumOf(columns.map(({ x, classIndex }) => x * counts[classIndex])) / (sumOf(counts) || 1);
  return clients
    .toSorted((a, b) => centreOf(a) - centreOf(b))
    .map((client, place) => ({ ...client, x: (columns.length * (place + 0.5)) / clients.length }));
}

/** A ribbon from each client to each class, as wide as the client's samples of it. */
function drawRibbons(
  clients: readonly (Client & { x: number })[],
  columns: readonly ClassColumn[],
): PlotLine[] {
  const total = sumOf(clients.map(({ counts }) => sumOf(counts)));
  const shares = columns.map(
    ({ classIndex }) => sumOf(clients.map(({ counts }) => counts[classIndex])) / total,
  );
  const fullWidth = Math.min(EVEN_FLOW_WIDTH * columns.length, BAR_WIDTH / Math.max(...shares));
  const ribbons = columns.flatMap(({ x, classIndex, isRare }) => {
    let right = x - (fullWidth * shares[classIndex]) / 2;
    return clients.map((client) => {
      const width = (fullWidth * client.counts[classIndex]) / total;
      right += width;
      return { from: client.x, right, width, isRare };
    });
  });
  return ribbons
    .filter(({ width }) => width > 0)
    .toSorted((a, b) => b.width - a.width)
    .slice(0, MAX_RIBBONS)
    .map(({ from, right, width, isRare }) => ({
      positions: [
        ...curveBetween([from - width / 2, CLIENT_Y], [right - width, 1]),
        ...curveBetween([right, 1], [from + width / 2, CLIENT_Y]),
      ],
      style: { label: '', colour: isRare ? NEGLECTED.colour : RIGHT.colour },
      look: 'area',
    }));
}

/** A note over the longest run of rarely trained classes. */
function noteRareClasses(columns: readonly ClassColumn[]): Landmark[] {
  let run = 0;
  const runs = columns.map(({ isRare }) => {
    run = isRare ? run + 1 : 0;
    return run;
  });
  const longest = Math.max(...runs);
  if (longest === 0) return [];
  const margin = (NOTE_SHARE * columns.length) / 2;
  const x = Math.min(runs.indexOf(longest) + 1 - longest / 2, columns.length - margin);
  return [{ at: [x, NOTE_Y], text: 'Rarely trained', colour: NEGLECTED.colour, isLarge: true }];
}

/** Who trained each class in the latest round, above the model's accuracy in it. */
function accuracyScene(columns: readonly ClassColumn[], clients: readonly Client[]): PlotScene {
  const placed = placeClients(clients, columns);
  const discs = placed.map(
    ({ agent, rounds, isLatest, x }): PlotPoint => ({
      name: `Agent ${agent}`,
      note: `rounds trained: ${rounds}`,
      at: [x, CLIENT_Y],
      size: 'node',
      room: [(BAR_WIDTH * columns.length) / clients.length, CLIENT_HEIGHT],
      style: isLatest ? PICKED : UNPICKED,
      agent,
    }),
  );
  const hasClients = clients.length > 0;
  // The columns start at x = 0. The rows are named to the left of that, near the middle of their margin.
  const namesWidth = (columns.length * NAMES_SHARE) / (1 - NAMES_SHARE);
  const namesX = -0.55 * namesWidth;
  const rowNames: Landmark[] = [
    { at: [namesX, 0.5], text: 'Accuracy', colour: 'ink' },
    { at: [namesX, CLASS_NAME_Y], text: 'Class' },
  ];
  if (hasClients)
    rowNames.push(
      { at: [namesX, CLIENT_Y], text: 'Clients', colour: 'ink' },
      { at: [namesX, (1 + CLIENT_Y) / 2], text: 'Updates', colour: 'ink' },
    );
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
    data: columns.map(({ name, recall, trainedShare }) => ({
      Class: name,
      'Accuracy (%)': 100 * recall,
      'Share of training (%)': 100 * trainedShare,
    })),
    x: { range: [-namesWidth, columns.length] },
    y: { range: [BOTTOM_Y, hasClients ? CLIENT_Y + CLIENT_HEIGHT / 2 : 1] },
    lines: drawRibbons(
      placed.filter(({ isLatest }) => isLatest),
      columns,
    ),
    points: [...discs, ...columns.flatMap(accuracyTiles)],
    landmarks: [...rowNames, ...classNames, ...noteRareClasses(columns)],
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
    // It stands in for the ribbons if the learner does not count each agent's rounds.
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
  const clients = listClients(models, countSamples);
  const columns = listColumns(data, recall, measureTraining(data, clients));
  return [accuracyScene(columns, clients), holdingsScene(data, models, countSamples)];
}
