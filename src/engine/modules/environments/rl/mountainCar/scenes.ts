import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { listActiveTiles } from '../tiles.ts';
import { type Cars, GOAL_POSITION, heightAt, MAX_SPEED, MIN_POSITION } from './cars.ts';
import { discretize, locateCorner, tiling } from './observation.ts';

const MAX_CARS_SHOWN = 24;
const TRAIL_STEPS = 400;
const HILL_SEGMENTS = 60;
/** The hill is drawn a little beyond the goal. */
const MAX_POSITION = 0.6;
/** The policy is drawn on a square raster with this many cells per side. */
const POLICY_CELLS = 36;

/** By throttle + 1. */
export const THROTTLES: readonly SceneStyle[] = [
  { label: 'Reverse', colour: 'ochre', glyph: '←' },
  { label: 'Coast', colour: 'grey' },
  { label: 'Forward', colour: 'blue', glyph: '→' },
];

export function recordTrail({ trail, position, velocity }: Cars, isOver: boolean): void {
  if (isOver) trail.length = 0;
  else if (trail.push([position[0], velocity[0]]) > TRAIL_STEPS) trail.shift();
}

function placeCars(
  cars: Cars,
  n: number,
  locate: (agent: number) => PlotPosition,
  size?: 'large',
): PlotPoint[] {
  return Array.from({ length: Math.min(n, MAX_CARS_SHOWN) }, (_, agent) => ({
    name: `Agent ${agent}`,
    at: locate(agent),
    style: THROTTLES[cars.throttle[agent] + 1],
    size,
    agent,
  }));
}

function hillScene(cars: Cars, n: number): PlotScene {
  const hill = Array.from({ length: HILL_SEGMENTS + 1 }, (_, segment): PlotPosition => {
    const position = MIN_POSITION + ((MAX_POSITION - MIN_POSITION) * segment) / HILL_SEGMENTS;
    return [position, heightAt(position)];
  });
  const top = heightAt(GOAL_POSITION);
  const flag: PlotPosition[] = [
    [GOAL_POSITION, top],
    [GOAL_POSITION, top + 0.34],
    [GOAL_POSITION + 0.09, top + 0.26],
    [GOAL_POSITION, top + 0.18],
  ];
  return {
    kind: 'plot',
    label: 'Hill',
    caption: 'the slope is too steep to climb without a run-up',
    main: true,
    x: { range: [MIN_POSITION, MAX_POSITION] },
    y: { range: [-1.15, 1.6] },
    lines: [
      { positions: hill, style: { label: '', colour: 'ink' }, look: 'ground' },
      { positions: flag, style: { label: '', colour: 'green' } },
    ],
    points: placeCars(
      cars,
      n,
      (agent) => [cars.position[agent], heightAt(cars.position[agent]) + 0.14],
      'large',
    ),
    landmarks: [{ at: [GOAL_POSITION, top + 0.46], text: 'Goal' }],
  };
}

const outlineTiles = ({ position, velocity }: Cars, agent: number): PlotLine[] =>
  listActiveTiles(tiling, discretize(position[agent], velocity[agent])).map(
    ({ left, right, bottom, top }, index) => ({
      positions: [
        [left, bottom],
        [right, bottom],
        [right, top],
        [left, top],
        [left, bottom],
      ].map(([column, row]) => locateCorner(column, row)),
      style: {
        label: index === 0 ? `Agent ${agent}’s ${tiling.tilings} active features (tiles)` : '',
        colour: 'ink',
        pale: true,
      },
      look: 'thin',
    }),
  );

/** The throttle that the agent prefers in each state. A state without a preference is left blank. */
function shadePolicy(host: Host, agent: number): PlotScene['regions'] {
  const states = Int32Array.from({ length: POLICY_CELLS * POLICY_CELLS }, (_, cell) => {
    const [across, up] = [cell % POLICY_CELLS, Math.floor(cell / POLICY_CELLS)].map(
      (index) => (index + 0.5) / POLICY_CELLS,
    );
    const position = MIN_POSITION + (MAX_POSITION - MIN_POSITION) * across;
    return position < GOAL_POSITION ? discretize(position, MAX_SPEED * (2 * up - 1)) : -1;
  });
  const view = host.policy(agent, states);
  const ratings = view?.values ?? view?.chances;
  if (!ratings) return undefined;
  const actions = THROTTLES.length;
  // An index past the last style.
  const blank = actions;
  const cells = Uint8Array.from(states, (state, cell) => {
    const row = ratings.subarray(cell * actions, (cell + 1) * actions);
    return state < 0 || row.every((rating) => rating === row[0]) ? blank : row.indexOf(Math.max(...row));
  });
  return { columns: POLICY_CELLS, cells, styles: THROTTLES };
}

const momentumScene = (cars: Cars, host: Host, shown: number): PlotScene => ({
  kind: 'plot',
  label: 'States',
  caption: `agent ${shown}’s policy: blue forward, brown reverse`,
  main: true,
  yields: true,
  x: { label: 'Position', range: [MIN_POSITION, MAX_POSITION] },
  y: { label: 'Velocity', range: [-MAX_SPEED, MAX_SPEED] },
  regions: shadePolicy(host, shown),
  lines: [
    ...outlineTiles(cars, shown),
    { positions: cars.trail, style: { label: 'Agent 0’s path', colour: 'purple' }, look: 'thin' },
    {
      positions: [
        [GOAL_POSITION, -MAX_SPEED],
        [GOAL_POSITION, MAX_SPEED],
      ],
      style: { label: 'Goal', colour: 'green' },
    },
  ],
  points: placeCars(cars, host.n, (agent) => [cars.position[agent], cars.velocity[agent]]),
});

export const mountainCarScenes = (cars: Cars, host: Host, _values: unknown, agent: number): PlotScene[] => [
  hillScene(cars, host.n),
  momentumScene(cars, host, agent),
];
