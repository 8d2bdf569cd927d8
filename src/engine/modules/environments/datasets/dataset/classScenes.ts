/** A task with many classes, class by class: who holds it, who trained it, and how well the model knows it. */
import type { PlotPoint, PlotScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import type { TrainedModels } from '../../../../contract/training.ts';
import { countClasses, MAX_COUNTED_SAMPLES, measureRecall } from './classCounts.ts';
import type { Dataset } from './data.ts';
import type { DatasetValues } from './params.ts';

const MAX_AGENTS_SHOWN = 24;
/** If a round has more clients, the last row stands for the rest. */
const MAX_CLIENT_ROWS = 3;
/** Counting the samples of more clients in every frame would be slow. */
const MAX_CLIENTS_COUNTED = 64;
/** A class is rarely trained if it has had less than this fraction of an even share of the training samples. */
const RARE_FRACTION = 0.5;

/** Each class has one unit of width. */
const BAR_WIDTH = 0.84;
/** The share of the width that the names of the rows take. */
const NAMES_SHARE = 0.16;
/** About this many characters fit under all the bars. */
const AXIS_CHARACTERS = 48;
/** Heights, in units in which a bar of 100% reaches from 0 to 1. */
const [BOTTOM_Y, CLASS_NAME_Y, CLIENTS_Y, CLIENTS_HEIGHT] = [-0.08, -0.09, 1.08, 0.52];

const HELD: SceneStyle = { label: 'Holds the class', colour: 'grey' };
const SAMPLES: SceneStyle = { label: 'Data in the latest round', colour: 'ink' };
const UNTRAINED: SceneStyle = { label: 'No data in the latest round', colour: 'wrong', isMissing: true };
const RIGHT: SceneStyle = { label: 'Right', colour: 'blue' };
const WRONG: SceneStyle = { label: '', colour: 'paleGrey' };
const NEGLECTED: SceneStyle = { label: 'Wrong, and rarely trained so far', colour: 'paleWrong' };

/** An agent's number of samples in each class. */
type CountSamples = (agent: number) => Float64Array;

interface ClientRow {
  name: string;
  /** Each class's share of the row's samples. */
  shares: number[];
}

/** Each class's share of the clients' samples, in which a client counts `weigh` times. */
function measureShares(
  clients: readonly number[],
  countSamples: CountSamples,
  weigh: (client: number) => number = () => 1,
): number[] {
  const samples: number[] = [];
  for (const client of clients)
    for (const [label, count] of countSamples(client).entries())
      samples[label] = (samples[label] ?? 0) + weigh(client) * count;
  const total = samples.reduce((sum, count) => sum + count, 0);
  return samples.map((count) => count / total);
}

/** Each class's share of the samples trained on so far. Empty if no client has trained, or too many have to count. */
function measureTraining(countSamples: CountSamples, roundsTrained: Int32Array = new Int32Array()): number[] {
  const clients = [...roundsTrained.keys()].filter((agent) => roundsTrained[agent] > 0);
  if (clients.length > MAX_CLIENTS_COUNTED) return [];
  return measureShares(clients, countSamples, (client) => roundsTrained[client]);
}

function listClientRows(clients: readonly number[], countSamples: CountSamples): ClientRow[] {
  if (clients.length > MAX_CLIENTS_COUNTED) return [];
  const named = clients.length > MAX_CLIENT_ROWS ? clients.slice(0, MAX_CLIENT_ROWS - 1) : clients;
  const others = clients.slice(named.length);
  const rows = named.map((client) => ({
    name: `Client ${client}`,
    shares: measureShares([client], countSamples),
  }));
  if (others.length === 0) return rows;
  return [...rows, { name: `${others.length} others`, shares: measureShares(others, countSamples) }];
}

/** The height of the middle of a client's row. The first row is at the top. */
const locateRow = (row: number, rowCount: number): number =>
  CLIENTS_Y + CLIENTS_HEIGHT * (1 - (row + 0.5) / rowCount);

/** A tile for each row that holds the class, with an area in proportion to the class's share of the row. */
function sampleTiles(rows: readonly ClientRow[], label: number, className: string): PlotPoint[] {
  return rows.flatMap(({ name, shares }, row): PlotPoint[] => {
    if (!(shares[label] > 0)) return [];
    const side = BAR_WIDTH * Math.sqrt(shares[label]);
    return [
      {
        name: `${name}: ${Math.round(100 * shares[label])}% of the samples are of class ${className}`,
        size: 'tile',
        at: [label + 0.5, locateRow(row, rows.length)],
        room: [side, (side * CLIENTS_HEIGHT) / rows.length],
        style: SAMPLES,
      },
    ];
  });
}

const untrainedTile = (label: number, className: string): PlotPoint => ({
  name: `No client of the latest round holds class ${className}`,
  size: 'tile',
  at: [label + 0.5, CLIENTS_Y + CLIENTS_HEIGHT / 2],
  room: [BAR_WIDTH, CLIENTS_HEIGHT],
  style: UNTRAINED,
});

/** A bar of the class's test samples, with those that the model gets right at the bottom. */
function accuracyTiles(recall: number, isRare: boolean, label: number, className: string): PlotPoint[] {
  const part = (from: number, to: number, verdict: string, style: SceneStyle): PlotPoint => ({
    name: `Class ${className}: ${Math.round(100 * (to - from))}% ${verdict}`,
    size: 'tile',
    at: [label + 0.5, (from + to) / 2],
    room: [BAR_WIDTH, to - from],
    style,
  });
  return [
    ...(recall < 1 ? [part(recall, 1, 'wrong', isRare ? NEGLECTED : WRONG)] : []),
    ...(recall > 0 ? [part(0, recall, 'right', RIGHT)] : []),
  ];
}

/** The clients of the latest round with the classes that they hold, above the model's accuracy in each class. */
function accuracyScene(
  { classNames, classes, offsets }: Dataset,
  recall: Float64Array,
  countSamples: CountSamples,
  { roundsTrained, latestTrainers }: TrainedModels,
): PlotScene {
  const clients = latestTrainers ?? [];
  const rows = listClientRows(clients, countSamples);
  const trainedShares = measureTraining(countSamples, roundsTrained);
  // An estimated count can miss a class.
  const isExact = clients.every((client) => offsets[client + 1] - offsets[client] <= MAX_COUNTED_SAMPLES);
  const points = classNames.flatMap((className, label) => {
    const samples = sampleTiles(rows, label, className);
    const isUntrained = isExact && rows.length > 0 && samples.length === 0;
    const isRare = trainedShares[label] < RARE_FRACTION / classes;
    return [
      ...(isUntrained ? [untrainedTile(label, className)] : samples),
      ...accuracyTiles(recall[label], isRare, label, className),
    ];
  });
  const namesWidth = (classes * NAMES_SHARE) / (1 - NAMES_SHARE);
  const rowName = (text: string, y: number) => ({ at: [-0.55 * namesWidth, y] as const, text });
  return {
    kind: 'plot',
    label: 'Accuracy by class',
    main: true,
    showsFigure: true,
    isLabelled: true,
    x: { range: [-namesWidth, classes] },
    y: { range: [BOTTOM_Y, latestTrainers ? CLIENTS_Y + CLIENTS_HEIGHT : 1] },
    lines: [],
    points,
    landmarks: [
      ...rows.map(({ name }, row) => rowName(name, locateRow(row, rows.length))),
      rowName('Accuracy', 0.5),
      rowName('Class', CLASS_NAME_Y),
      ...classNames.map((name, label) => ({
        at: [label + 0.5, CLASS_NAME_Y] as const,
        text: name.slice(0, Math.floor(AXIS_CHARACTERS / classes)),
      })),
    ],
  };
}

export function classScenes(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  models: TrainedModels,
): Scene[] {
  const { global, firstTrainer, latestTrainers } = models;
  const countSamples: CountSamples = (agent) => countClasses(data, seconds, values, agent);
  const count = data.offsets.length - 1 - firstTrainer;
  const agents = Array.from({ length: Math.min(count, MAX_AGENTS_SHOWN) }, (_, i) => firstTrainer + i);
  const holdings = agents.map(countSamples);
  return [
    accuracyScene(data, measureRecall(data, seconds, values, global), countSamples, models),
    {
      kind: 'matrix',
      hidesColumns: true,
      label: 'What each agent holds',
      ...(agents.length < count && { caption: `the first ${agents.length} of ${count}` }),
      main: !latestTrainers,
      minWidth: 170,
      columns: agents.map((agent) => `Agent ${agent}`),
      rows: data.classNames.map((name, label) => ({
        label: `Class ${name}`,
        cells: holdings.map((counts) => (counts[label] > 0 ? { style: HELD } : null)),
      })),
    },
  ];
}
