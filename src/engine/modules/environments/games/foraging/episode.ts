/**
 * Records the latest finished episode and draws it as a still picture, with each agent's route. No learner
 * reads this.
 */
import type { GridScene, SceneStyle } from '../../../../contract/scene.ts';
import type { Field } from './field.ts';
import { fieldScene } from './scenes.ts';

export const EPISODE_LABEL = 'A recent episode';

/** More routes than this would hide the grid. */
const MAX_ROUTES = 4;

const LOADED: SceneStyle = { label: 'Loaded food', colour: 'blue' };
const STEP: SceneStyle = { label: 'Step', colour: 'blue' };
const UNLOADED: SceneStyle = { label: 'Loaded nothing', colour: 'grey' };

interface Episode {
  /** The food as it was at the start, and the agents where they are now. */
  field: Field;
  routes: number[][];
  hasLoaded: Uint8Array;
  steps: number;
}

export interface Episodes {
  current: Episode | null;
  finished: (Episode & { isCleared: boolean }) | null;
}

const startEpisode = (field: Field): Episode => ({
  field: {
    ...field,
    food: field.food.slice(),
    foodLevel: field.foodLevel.slice(),
    level: field.level.slice(),
  },
  routes: Array.from(field.cell.subarray(0, MAX_ROUTES), (cell) => [cell]),
  hasLoaded: new Uint8Array(field.cell.length),
  steps: 0,
});

/** Call it before each step. */
export function beginStep(episodes: Episodes, field: Field): void {
  episodes.current ??= startEpisode(field);
}

/** Call it after each step, before the field is reset. */
export function endStep(episodes: Episodes, field: Field, rewards: Float64Array, isOver: boolean): void {
  const episode = episodes.current;
  if (!episode) return;
  episode.steps += 1;
  episode.field.cell = field.cell.slice();
  for (const [agent, reward] of rewards.entries()) if (reward > 0) episode.hasLoaded[agent] = 1;
  for (const [agent, route] of episode.routes.entries())
    if (route.at(-1) !== field.cell[agent]) route.push(field.cell[agent]);
  if (!isOver) return;
  episodes.finished = { ...episode, isCleared: field.food.every((cell) => cell < 0) };
  episodes.current = null;
}

function describeOutcome(finished: Episodes['finished']): string {
  if (!finished) return 'none has ended yet';
  const { isCleared, steps } = finished;
  return `${isCleared ? 'all food loaded' : 'food left over'} after ${steps} ${steps === 1 ? 'step' : 'steps'}`;
}

/** Until an episode has ended, it shows the present field. */
export function episodeScene({ finished }: Episodes, present: Field, size: number): GridScene {
  const { field, routes, hasLoaded } = finished ?? startEpisode(present);
  return {
    ...fieldScene(field, new Uint8Array(hasLoaded.length), size),
    label: EPISODE_LABEL,
    caption: `${describeOutcome(finished)}; agents beside food add their levels to load it`,
    main: false,
    isHeld: finished !== null,
    arrows: routes.flatMap((route) =>
      route.slice(1).map((to, step) => ({ from: route[step], to, style: STEP })),
    ),
    agentStyles: Array.from(field.level, (level, agent) => ({
      ...(hasLoaded[agent] ? LOADED : UNLOADED),
      glyph: String(level),
    })),
  };
}
