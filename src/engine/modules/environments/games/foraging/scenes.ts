/** The pictures of foraging: the grid, and the latest attempts to load (collect) a food item. */
import type { GridScene, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { distance, type Field } from './field.ts';

/** The levels of the agents that tried to load one item together, and the item's level. */
export interface Attempt {
  levels: number[];
  needed: number;
}

const TRYING: SceneStyle = { label: 'Tried to load', colour: 'ochre' };
const TOO_FAR: SceneStyle = { label: 'Tried out of reach', colour: 'grey' };
/** The style of an agent, indexed by its `activity` in the last step. */
export const ACTIVITIES: readonly SceneStyle[] = [
  { label: 'Moving', colour: 'blue' },
  TRYING,
  { label: 'Just loaded', colour: 'green' },
];
const TOO_WEAK: SceneStyle = { label: 'Too heavy', colour: 'ochre', pale: true };
const COLLECTED: SceneStyle = { label: 'Collected', colour: 'green', pale: true };

const CELL_KINDS = ['floor', 'food', 'within reach'];
const ATTEMPTS_SHOWN = 6;

const totalLevel = ({ levels }: Attempt): number => levels.reduce((sum, level) => sum + level, 0);
const isSuccess = (attempt: Attempt): boolean => totalLevel(attempt) >= attempt.needed;

/**
 * Records this step's attempts, before the food is loaded. `loads` is 1 for each agent that tries to load. A
 * failure that repeats the previous attempt is left out.
 */
export function recordAttempts(attempts: Attempt[], field: Field, size: number, loads: Uint8Array): void {
  for (let item = 0; item < field.food.length; item++) {
    const cell = field.food[item];
    const isCollected = cell < 0;
    if (isCollected) continue;
    const levels = [...field.level].filter(
      (_, agent) => loads[agent] && distance(size, field.cell[agent], cell) === 1,
    );
    if (levels.length === 0) continue;
    const attempt = { levels, needed: field.foodLevel[item] };
    const last = attempts.at(-1);
    const isRepeat = last?.needed === attempt.needed && totalLevel(last) === totalLevel(attempt);
    if (isRepeat && !isSuccess(attempt)) continue;
    attempts.push(attempt);
    if (attempts.length > ATTEMPTS_SHOWN) attempts.shift();
  }
}

export function fieldScene(field: Field, activity: Uint8Array, size: number): GridScene {
  const food = field.food.filter((cell) => cell >= 0);
  const findKind = (cell: number): string => {
    if (food.includes(cell)) return 'food';
    return food.some((item) => distance(size, cell, item) === 1) ? 'within reach' : 'floor';
  };
  const styleAgent = (agent: number): SceneStyle => {
    const style = ACTIVITIES[activity[agent]];
    return style === TRYING && findKind(field.cell[agent]) === 'floor' ? TOO_FAR : style;
  };
  const levels = new Int32Array(size * size);
  for (const cell of food) levels[cell] = field.foodLevel[field.food.indexOf(cell)];
  return {
    kind: 'grid',
    label: 'Foraging grid',
    caption: 'agents next to food add their levels to load it',
    main: true,
    width: size,
    height: size,
    cells: Uint8Array.from(levels, (_, cell) => CELL_KINDS.indexOf(findKind(cell))),
    cellKinds: CELL_KINDS,
    styles: {
      food: { label: 'Food', colour: 'green' },
      'within reach': { label: 'Within reach', colour: 'green', pale: true },
    },
    counts: { label: 'Level of food or agent', values: levels },
    places: field.cell.slice(),
    agentStyles: Array.from(field.level, (level, agent) => ({
      ...styleAgent(agent),
      glyph: String(level),
    })),
    placeable: [],
  };
}

export const attemptsScene = (attempts: readonly Attempt[]): MatrixScene => ({
  kind: 'matrix',
  label: 'Latest attempts to load',
  caption: 'the agents’ levels against the level of the food',
  main: true,
  yields: true,
  isFooter: true,
  columns: new Array<string>(ATTEMPTS_SHOWN).fill(''),
  rows: [
    {
      label: '',
      cells: attempts.map((attempt) => ({
        text: `${attempt.levels.join('+')} ${isSuccess(attempt) ? '≥' : '<'} ${attempt.needed}`,
        style: isSuccess(attempt) ? COLLECTED : TOO_WEAK,
      })),
    },
  ],
});
