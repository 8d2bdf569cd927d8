/**
 * The pictures of the traffic junction: the roads with their cars, and how often cars brake in each
 * situation.
 */
import type { BarsScene, GridArrow, GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { type Cars, cellOf, findSituation, nextCell, pathsFor, type Situation, SITUATIONS } from './cars.ts';
import { type History, KEPT_DECISIONS } from './history.ts';
import type { Values } from './params.ts';

const DRIVING: SceneStyle = { label: 'Driving', colour: 'blue' };
const BRAKING: SceneStyle = { label: 'Braking', colour: 'ochre' };
const COLLIDED: SceneStyle = { label: 'Collision', colour: 'wrong', glyph: '×' };

const SITUATION_STYLES: Readonly<Record<Situation, SceneStyle>> = {
  free: { label: 'Free', colour: 'grey' },
  occupied: { label: 'Occupied', colour: 'cyan' },
  first: { label: 'Contested, arrived first', colour: 'green' },
  later: { label: 'Contested, arrived later', colour: 'purple' },
};

/** The site of a collision stays marked for this many steps. */
const COLLISION_STEPS = 20;
const CELL_STYLES: Readonly<Record<string, SceneStyle>> = {
  road: { label: '', colour: 'grey', pale: true },
  'collision site': {
    label: `Collision in the last ${COLLISION_STEPS} steps`,
    colour: 'wrong',
    pale: true,
    glyph: '×',
  },
};
const CELL_KINDS = ['outside', ...Object.keys(CELL_STYLES)];
const [OUTSIDE, ROAD, COLLISION_SITE] = CELL_KINDS.keys();

/** An arrow in the direction of the car's next move, or of its last one as it leaves. */
function findHeading(path: Int32Array, position: number): string {
  const from = Math.min(position, path.length - 2);
  const offset = path[from + 1] - path[from];
  if (Math.abs(offset) === 1) return offset > 0 ? '→' : '←';
  return offset > 0 ? '↓' : '↑';
}

/** Undefined for an agent whose car is outside the junction. */
function styleCar({ size, path, position, collided, braked }: Cars, agent: number): SceneStyle | undefined {
  if (path[agent] < 0) return undefined;
  if (collided[agent]) return COLLIDED;
  const glyph = findHeading(pathsFor(size)[path[agent]], position[agent]);
  return { ...(braked[agent] ? BRAKING : DRIVING), glyph };
}

/** An arrow from each car to its next cell, unless that is free. */
function listConflicts(cars: Cars): GridArrow[] {
  const paths = pathsFor(cars.size);
  return [...cars.path.keys()].flatMap((agent) => {
    const situation = findSituation(cars, agent);
    const [from, to] = [cellOf(cars, paths, agent), nextCell(cars, paths, agent)];
    return situation === 'free' ? [] : { from, to, style: SITUATION_STYLES[situation] };
  });
}

export function junctionScene(cars: Cars, { steps, collidedAt }: History, { collision }: Values): GridScene {
  const conflicts = listConflicts(cars);
  const paths = pathsFor(cars.size);
  const cells = new Uint8Array(cars.size * cars.size).fill(OUTSIDE);
  for (const path of paths)
    for (const cell of path) cells[cell] = steps - collidedAt[cell] < COLLISION_STEPS ? COLLISION_SITE : ROAD;
  return {
    kind: 'grid',
    label: 'Junction',
    caption: `each car drives or brakes; a collision ${collision > 0 ? 'earns' : 'costs'} ${Math.abs(collision)}`,
    main: true,
    width: cars.size,
    height: cars.size,
    cells,
    cellKinds: CELL_KINDS,
    styles: CELL_STYLES,
    places: cars.path.map((_, agent) => cellOf(cars, paths, agent)),
    agentStyles: Array.from(cars.path, (_, agent) => styleCar(cars, agent)),
    // A car would cover an arrow into its cell, so an occupied cell is marked instead.
    arrows: conflicts.filter(({ style }) => style !== SITUATION_STYLES.occupied),
    marks: conflicts.flatMap(({ to, style }) =>
      style === SITUATION_STYLES.occupied ? { cell: to, style } : [],
    ),
    placeable: [],
  };
}

export const brakingScene = ({ decisions }: History): BarsScene => ({
  kind: 'bars',
  label: 'How often cars brake',
  caption: `by the state of their next cell; last ${KEPT_DECISIONS} cases of each`,
  main: true,
  yields: true,
  isFooter: true,
  bars: SITUATIONS.map((situation, index) => ({
    ...SITUATION_STYLES[situation],
    value: (100 * decisions[index].reduce((sum, brakes) => sum + brakes, 0)) / decisions[index].length,
    unit: '%',
  })),
});
