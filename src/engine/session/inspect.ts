import type { Detail, Inspection } from '../contract/inspection.ts';
import type { GridAnnotation, GridScene, Scene } from '../contract/scene.ts';
import type { PolicyView } from '../contract/learner.ts';
import { type Resumable, resultOf } from '../contract/resumable.ts';
import { degree } from '../contract/graph.ts';
import { clone } from '../kernel/clone.ts';
import type { Layer } from '../kernel/host/layer.ts';
import type { World } from '../kernel/world.ts';

/** By the behaviour codes of `contract/host.ts`. */
const BEHAVIOURS = ['Honest', 'Silent', 'Equivocating', 'Delaying', 'Lying'];
const MAX_ACTIONS = 50;

/** An agent's status, followed by the channels and details of each module. */
export function* inspectAgent(world: World, agent: number): Resumable<Inspection['sections']> {
  const sections = [{ label: 'Agent', details: statusOf(world, agent) }];
  for (const layer of world.layers) {
    const { module, state, host, values } = layer;
    const own = module.inspect?.(state, host, values, agent) ?? [];
    const details: Detail[] = [];
    for (const channel of module.channels ?? []) {
      if (own.some(({ label }) => label === channel.label)) continue;
      const value = (yield* resultOf(channel.read(state, host, values)))[agent];
      details.push({ label: channel.label, value: channel.categories?.[value] ?? value });
    }
    details.push(...own, ...actionValues(layer, agent));
    if (details.length > 0) sections.push({ label: module.label, details });
  }
  return sections;
}

function statusOf({ alive, byzantine, graph, links, wire }: World, agent: number): Detail[] {
  const details: Detail[] = [{ label: 'Status', value: alive[agent] ? 'Running' : 'Crashed' }];
  const factor = links.agentFactors.get(agent);
  if (links.isolated.has(agent)) details.push({ label: 'Links', value: 'Isolated' });
  if (factor) details.push({ label: 'Slowdown', value: factor, unit: '×' });
  if (byzantine[agent]) details.push({ label: 'Byzantine behaviour', value: BEHAVIOURS[byzantine[agent]] });
  details.push({ label: 'Neighbours', value: degree(graph, agent) });
  if (wire.sent > 0) details.push({ label: 'Messages sent', value: wire.sentBy[agent] });
  return details;
}

/** The learner's values and action probabilities in the agent's current state. */
function actionValues({ module, state, host, values }: Layer, agent: number): Detail[] {
  const current = module.policy ? (host.play?.sense(agent) ?? -1) : -1;
  const view = current < 0 ? null : module.policy?.(state, host, values, agent, Int32Array.of(current));
  if (!view) return [];
  const candidates = { 'Q-value': view.values, Probability: view.chances, Visits: view.counts };
  const columns = Object.entries(candidates).flatMap(([label, cells]) => (cells ? [{ label, cells }] : []));
  if (columns.length === 0) return [];
  const names = host.play?.actionNames?.();
  const rows = Array.from({ length: Math.min(view.actions, MAX_ACTIONS) }, (_, action) => [
    names?.[action] ?? String(action),
    ...columns.map(({ cells }) => cells[action]),
  ]);
  return [
    {
      label: 'Actions in the current state',
      columns: ['Action', ...columns.map(({ label }) => label)],
      rows,
    },
  ];
}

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
