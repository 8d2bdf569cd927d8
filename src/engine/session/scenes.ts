import type { GridAnnotation, GridScene, Scene } from '../contract/scene.ts';
import type { PolicyView } from '../contract/learner.ts';
import { clone } from '../kernel/clone.ts';
import type { World } from '../kernel/world.ts';

/** Copies of all modules' scenes. Grids show the values and policy of `agent`. */
export function readScenes(world: World, agent: number): Scene[] {
  const [protocolScenes, ...others] = world.layers.map(({ module, state, host, values }): Scene[] => {
    if (module.scenes) return module.scenes(state, host, values, agent);
    return module.board ? [{ ...module.board(state, host, values), kind: 'grid', label: module.label }] : [];
  });
  // Under a learner or an architecture, the protocol only carries messages, so its pictures give way.
  const scenes =
    world.scenario.learner || world.scenario.architecture
      ? [...others.flat(), ...protocolScenes.map((scene) => ({ ...scene, main: false, minor: true }))]
      : [...protocolScenes, ...others.flat()];
  const lastMain = scenes.findLastIndex(({ main, isFooter }) => main && !isFooter);
  return clone(scenes)
    .map((scene, index) => (scene.isFallback && index < lastMain ? { ...scene, main: false } : scene))
    .map((scene) => (scene.kind === 'grid' ? withPolicy(world, scene, agent) : scene));
}

/** Adds the learner’s value and preferred action to each cell of a grid. */
function withPolicy(world: World, grid: GridScene, agent: number): GridScene {
  const learner = world.layer('learner');
  if (!grid.states || !learner) return grid;
  const states = grid.states.filter((state) => state >= 0);
  const view = learner.module.policy?.(learner.state, learner.host, learner.values, agent, states);
  if (!view) return grid;
  const values = new Float32Array(grid.states.length).fill(NaN);
  const policy = new Int32Array(grid.states.length).fill(-1);
  let row = 0;
  for (const [cell, state] of grid.states.entries()) {
    if (state < 0) continue;
    policy[cell] = greedyAction(view, row);
    values[cell] = view.worth?.[row] ?? view.values?.[row * view.actions + Math.max(0, policy[cell])] ?? NaN;
    row += 1;
  }
  const annotation = learner.module.annotateGrid?.(learner.state, learner.host, learner.values, agent);
  return { ...grid, values, policy, ...(annotation && placeAnnotation(grid, grid.states, annotation)) };
}

function placeAnnotation(
  grid: GridScene,
  states: Int32Array,
  { marks, caption, valueLabel = grid.valueLabel }: GridAnnotation,
): Partial<GridScene> {
  const placed = marks.map(({ state, ...mark }) => ({ ...mark, cell: states.indexOf(state) }));
  return {
    marks: [...(grid.marks ?? []), ...placed.filter(({ cell }) => cell >= 0)],
    caption: [grid.caption, caption].filter(Boolean).join('; '),
    valueLabel,
  };
}

/** -1 if all actions are rated equally. */
function greedyAction({ values, chances, actions }: PolicyView, row: number): number {
  const ratings = (values ?? chances)?.subarray(row * actions, (row + 1) * actions);
  if (!ratings || ratings.every((rating) => rating === ratings[0])) return -1;
  return ratings.indexOf(Math.max(...ratings));
}
