/** A task with many classes as two tables with a row per class: who holds it, and how well the model knows it. */
import type { MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import type { TrainedModels } from '../../../../contract/training.ts';
import { countClasses, measureRecall } from './classCounts.ts';
import type { Dataset } from './data.ts';
import type { DatasetValues } from './params.ts';

const MAX_AGENTS_SHOWN = 24;
/** A class's test samples are divided among this many tiles. */
const TILES = 10;

const HELD: SceneStyle = { label: 'Holds the class', colour: 'grey' };
const TRAINED: SceneStyle = { label: 'Trained on it in the last round', colour: 'ink' };
const RIGHT: SceneStyle = { label: 'Test samples right', colour: 'blue' };
const WRONG: SceneStyle = { label: 'Wrong', colour: 'paleWrong' };

export function classScenes(
  data: Dataset,
  seconds: number,
  values: DatasetValues,
  { global, firstTrainer, hasJustTrained }: TrainedModels,
): MatrixScene[] {
  const { offsets, classNames } = data;
  const count = offsets.length - 1 - firstTrainer;
  const agents = Array.from({ length: Math.min(count, MAX_AGENTS_SHOWN) }, (_, i) => firstTrainer + i);
  const holdings = agents.map((agent) => countClasses(data, seconds, values, agent));
  const recall = measureRecall(data, seconds, values, global);
  const tiles = Array.from({ length: TILES }, (_, tile) => tile);
  const table = { kind: 'matrix', main: true, hidesColumns: true } as const;
  return [
    {
      ...table,
      label: 'What each agent holds',
      ...(agents.length < count && { caption: `the first ${agents.length} of ${count}` }),
      minWidth: 170,
      columns: agents.map((agent) => `Agent ${agent}`),
      rows: classNames.map((name, label) => ({
        label: `Class ${name}`,
        cells: agents.map((agent, column) =>
          holdings[column][label] > 0 ? { style: hasJustTrained?.(agent) ? TRAINED : HELD } : null,
        ),
      })),
    },
    {
      ...table,
      label: 'What the model knows',
      minWidth: 140,
      columns: tiles.map((tile) => `Tenth ${tile + 1} of the test samples`),
      rows: classNames.map((name, label) => ({
        label: name,
        cells: tiles.map((tile) =>
          Number.isNaN(recall[label]) ? null : { style: tile + 0.5 < TILES * recall[label] ? RIGHT : WRONG },
        ),
      })),
    },
  ];
}
