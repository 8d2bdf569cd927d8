/** The pictures of the mountain car: the hill, and the plane of positions and velocities with one agent's policy. */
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
/** Offsets from the ground, whose height runs from −1 to 1. The flag is a pole with a triangle at its top. */
const CAR_RISE = 0.14;
const GOAL_LABEL_RISE = 0.46;
const FLAG_OUTLINE: readonly PlotPosition[] = [
  [0, 0],
  [0, 0.34],
  [0.09, 0.26],
  [0, 0.18],
];

/** By action, which is the throttle (−1, 0 or 1) plus 1. */
export const THROTTLES: readonly SceneStyle[] = [
  { label: 'Reverse', colour: 'ochre', glyph: '←' },
  { label: 'Coast', colour: 'grey' },
  { label: 'Forward', colour: 'blue', glyph: '→' },
];

/** Adds the latest step of car 0 to its path, which is cleared when its episode is over. */
export function recordTrail({ trail, position, velocity }: Cars, isOver: boolean): void {
  if (isOver) trail.length = 0;
  else trail.push([position[0], velocity[0]]);
  if (trail.length > TRAIL_STEPS) trail.shift();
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
  const flag = FLAG_OUTLINE.map(([dx, dy]): PlotPosition => [GOAL_POSITION + dx, top + dy]);
  return {
    kind: 'plot',
    label: 'Hill',
    caption: 'the slope is too steep to climb without a run-up',
    main: true,
    data: Array.from({ length: Math.min(n, MAX_CARS_SHOWN) }, (_, agent) => ({
      Agent: agent,
      Position: cars.position[agent],
      Velocity: cars.velocity[agent],
    })),
    x: { range: [MIN_POSITION, MAX_POSITION] },
    y: { range: [-1.15, 1.6] },
    lines: [
      { positions: hill, style: { label: '', colour: 'ink' }, look: 'ground' },
      { positions: flag, style: { label: '', colour: 'green' } },
    ],
    points: placeCars(
      cars,
      n,
      (agent) => [cars.position[agent], heightAt(cars.position[agent]) + CAR_RISE],
      'large',
    ),
    landmarks: [{ at: [GOAL_POSITION, top + GOAL_LABEL_RISE], text: 'Goal' }],
  };
}

/** The tiles that contain the car's state (tile coding, tiles.ts). Only the first has an entry in the legend. */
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

/** The state at the centre of a cell of the policy's raster, or -1 beyond the goal. Cells run in rows from the bottom. */
function stateAtCell(cell: number): number {
  const across = ((cell % POLICY_CELLS) + 0.5) / POLICY_CELLS;
  const up = (Math.floor(cell / POLICY_CELLS) + 0.5) / POLICY_CELLS;
  const position = MIN_POSITION + (MAX_POSITION - MIN_POSITION) * across;
  const velocity = MAX_SPEED * (2 * up - 1);
  return position < GOAL_POSITION ? discretize(position, velocity) : -1;
}

/** The throttle that the agent prefers in each state. A state without a preference is left blank. */
function shadePolicy(host: Host, agent: number): PlotScene['regions'] {
  const states = Int32Array.from({ length: POLICY_CELLS * POLICY_CELLS }, (_, cell) => stateAtCell(cell));
  const view = host.policy(agent, states);
  // Action values, or action probabilities for a learner without values, with a row per state.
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

const statesScene = (cars: Cars, host: Host, shownAgent: number): PlotScene => ({
  kind: 'plot',
  label: 'States',
  caption: `agent ${shownAgent}’s policy: blue forward, brown reverse`,
  main: true,
  yields: true,
  x: { label: 'Position', range: [MIN_POSITION, MAX_POSITION] },
  y: { label: 'Velocity', range: [-MAX_SPEED, MAX_SPEED] },
  regions: shadePolicy(host, shownAgent),
  lines: [
    ...outlineTiles(cars, shownAgent),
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
  statesScene(cars, host, agent),
];
