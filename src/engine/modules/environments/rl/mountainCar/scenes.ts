import type { Host } from '../../../../contract/host.ts';
import type { PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { cos } from '../../../../math/index.ts';
import { type Cars, GOAL_POSITION, MAX_SPEED, MIN_POSITION } from './cars.ts';

const MAX_CARS_SHOWN = 24;
const TRAIL_STEPS = 400;
const HILL_SEGMENTS = 60;
/** The hill is drawn a little beyond the goal. */
const MAX_POSITION = 0.6;

/** By throttle + 1. */
const THROTTLES: readonly SceneStyle[] = [
  { label: 'Reverse', colour: 'ochre', glyph: '←' },
  { label: 'Coast', colour: 'grey' },
  { label: 'Forward', colour: 'blue', glyph: '→' },
];

/** sin 3x, whose slope gives the pull of gravity. */
const heightAt = (position: number): number => cos(3 * position - Math.PI / 2);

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
    caption: 'too steep to climb without a run-up',
    main: true,
    x: { label: 'Position', range: [MIN_POSITION, MAX_POSITION] },
    y: { range: [-1.15, 1.6] },
    aspect: 2.8,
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

const momentumScene = (cars: Cars, n: number): PlotScene => ({
  kind: 'plot',
  label: 'Momentum',
  caption: 'wider swings reach higher',
  main: true,
  yields: true,
  x: { label: 'Position', range: [MIN_POSITION, MAX_POSITION] },
  y: { label: 'Velocity', range: [-MAX_SPEED, MAX_SPEED] },
  lines: [
    { positions: cars.trail, style: { label: 'The first car’s path', colour: 'purple' }, look: 'thin' },
    {
      positions: [
        [GOAL_POSITION, -MAX_SPEED],
        [GOAL_POSITION, MAX_SPEED],
      ],
      style: { label: 'Goal', colour: 'green' },
    },
  ],
  points: placeCars(cars, n, (agent) => [cars.position[agent], cars.velocity[agent]]),
});

export const mountainCarScenes = (cars: Cars, { n }: Host): PlotScene[] => [
  hillScene(cars, n),
  momentumScene(cars, n),
];
