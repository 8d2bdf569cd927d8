import type { GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { type Cars, cellOf, pathsFor } from './cars.ts';

const DRIVING: SceneStyle = { label: 'Driving', colour: 'blue' };
const BRAKING: SceneStyle = { label: 'Braking', colour: 'ink' };
const COLLIDED: SceneStyle = { label: 'Collision', colour: 'wrong', glyph: '×' };

/** An arrow in the direction of the car's next move, or of its last one as it leaves. */
function findHeading(path: Int32Array, position: number): string {
  const from = Math.min(position, path.length - 2);
  const offset = path[from + 1] - path[from];
  if (Math.abs(offset) === 1) return offset > 0 ? '→' : '←';
  return offset > 0 ? '↓' : '↑';
}

export function junctionScene(cars: Cars): GridScene {
  const paths = pathsFor(cars.size);
  const cells = new Uint8Array(cars.size * cars.size).fill(1);
  for (const path of paths) for (const cell of path) cells[cell] = 0;
  return {
    kind: 'grid',
    label: 'Junction',
    caption: 'no signals: each car drives or brakes',
    main: true,
    width: cars.size,
    height: cars.size,
    cells,
    cellKinds: ['floor', 'outside'],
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
