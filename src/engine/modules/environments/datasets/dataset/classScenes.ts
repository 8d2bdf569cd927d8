/** A task with many classes as two tables with a row per class: how well the model knows it, and who holds it. */
import type { MatrixRow, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import type { TrainedModels } from '../../../../contract/training.ts';
import { countClasses, measureRecall } from './classCounts.ts';
import type { Dataset } from './data.ts';
import type { DatasetValues } from './params.ts';

const MAX_AGENTS_SHOWN = 24;
/** A class's test samples are divided among this many tiles. */
const TILES = 10;
/** Counting the samples of more clients in every frame would be slow. */
const MAX_CLIENTS_COUNTED = 64;
/** A class is rarely trained if it has had less than this fraction of an even share of the training samples. */
const RARE_FRACTION = 0.5;

const HELD: SceneStyle = { label: 'Holds the class', colour: 'grey' };
const RIGHT: SceneStyle = { label: 'Right', colour: 'blue' };
const WRONG: SceneStyle = { label: 'Wrong', colour: 'paleGrey' };
const NEGLECTED: SceneStyle = { label: 'Wrong in a rarely trained class', colour: 'wrong' };

/**
 * Each class's share of the samples trained on so far. `roundsTrained` is each client's number of rounds.
 * Empty if no client has trained, or too many have to count.
 */
function measureTraining(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  roundsTrained: Int32Array = new Int32Array(),
): number[] {
  const clients = [...roundsTrained.keys()].filter((agent) => roundsTrained[agent] > 0);
  if (clients.length === 0 || clients.length > MAX_CLIENTS_COUNTED) return [];
  const samples = data.classNames.map(() => 0);
  for (const client of clients)
    for (const [label, count] of countClasses(data, seconds, values, client).entries())
      samples[label] += roundsTrained[client] * count;
  const total = samples.reduce((sum, count) => sum + count, 0);
  return samples.map((count) => count / total);
}

export function classScenes(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  { global, firstTrainer, roundsTrained }: TrainedModels,
): MatrixScene[] {
  const { offsets, classNames } = data;
  const count = offsets.length - 1 - firstTrainer;
  const agents = Array.from({ length: Math.min(count, MAX_AGENTS_SHOWN) }, (_, i) => firstTrainer + i);
  const holdings = agents.map((agent) => countClasses(data, seconds, values, agent));
  const recall = measureRecall(data, seconds, values, global);
  const shares = measureTraining(data, seconds, values, roundsTrained);
  // A class's row is a bar of tiles, of which a share equal to its recall is drawn as right.
  const tiles = Array.from({ length: TILES }, (_, tile) => tile);
  const rows = classNames.map((name, label): MatrixRow => {
    const isRare = shares[label] < RARE_FRACTION / classNames.length;
    const wrong = isRare ? NEGLECTED : WRONG;
    return {
      label: `Class ${name}`,
      cells: tiles.map((tile) =>
        Number.isNaN(recall[label]) ? null : { style: tile + 0.5 < TILES * recall[label] ? RIGHT : wrong },
      ),
      ...(isRare && { note: shares[label] > 0 ? 'rarely trained' : 'never trained' }),
    };
  });
  const rare = rows.filter(({ note }) => note).length;
  const table = { kind: 'matrix', hidesColumns: true } as const;
  return [
    {
      ...table,
      label: 'Test answers',
      ...(shares.length > 0 && {
        caption: `${classNames.length - rare} of ${classNames.length} classes are trained often`,
      }),
      main: true,
      showsFigure: true,
      minWidth: 170,
      columns: tiles.map((tile) => `Tenth ${tile + 1} of the test samples`),
      rows,
    },
    {
      ...table,
      label: 'What each agent holds',
      ...(agents.length < count && { caption: `the first ${agents.length} of ${count}` }),
      main: !roundsTrained,
      minWidth: 170,
      columns: agents.map((agent) => `Agent ${agent}`),
      rows: classNames.map((name, label) => ({
        label: `Class ${name}`,
        cells: holdings.map((counts) => (counts[label] > 0 ? { style: HELD } : null)),
      })),
    },
  ];
}
