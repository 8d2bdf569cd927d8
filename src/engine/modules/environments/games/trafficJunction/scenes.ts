import type { GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { type Cars, cellOf, pathsFor } from './cars.ts';

const DRIVING: SceneStyle = { label: 'Driving', colour: 'blue' };
const BRAKING: SceneStyle = { label: 'Braking', colour: 'ochre' };
const COLLIDED: SceneStyle = { label: 'Collision', colour: 'wrong', glyph: '×' };

/** The site of a collision stays marked for this many steps. */
const COLLISION_STEPS = 50;
const CELL_STYLES: Readonly<Record<string, SceneStyle>> = {
  verge: { label: '', colour: 'green', pale: true },
  road: { label: 'Road', colour: 'grey' },
  'collision site': {
    label: `Collision in the last ${COLLISION_STEPS} steps`,
    colour: 'wrong',
    pale: true,
    glyph: '×',
  },
};
const [VERGE, ROAD, COLLISION_SITE] = Object.keys(CELL_STYLES).keys();

/** An arrow in the direction of the car's next move, or of its last one as it leaves. */
function findHeading(path: Int32Array, position: number): string {
  const from = Math.min(position, path.length - 2);
  const offset = path[from + 1] - path[from];
  if (Math.abs(offset) === 1) return offset > 0 ? '→' : '←';
  return offset > 0 ? '↓' : '↑';
}

export function junctionScene(cars: Cars, sinceCollision: Float64Array): GridScene {
  const paths = pathsFor(cars.size);
  const cells = new Uint8Array(cars.size * cars.size).fill(VERGE);
  for (const path of paths)
    for (const cell of path) cells[cell] = sinceCollision[cell] < COLLISION_STEPS ? COLLISION_SITE : ROAD;
  return {
    kind: 'grid',
    label: 'Junction',
    caption: 'no signals: each car drives or brakes',
    main: true,
    width: cars.size,
    height: cars.size,
    cells,
    cellKinds: Object.keys(CELL_STYLES),
    styles: CELL_STYLES,
    places: cars.path.map((_, agent) => cellOf(cars, paths, agent)),
    agentStyles: Array.from(cars.path, (path, agent) => {
      if (path < 0) return undefined;
      if (cars.collided[agent]) return COLLIDED;
      return {
        ...(cars.braked[agent] ? BRAKING : DRIVING),
        glyph: findHeading(paths[path], cars.position[agent]),
      };
    }),
    placeable: [],
  };
}
