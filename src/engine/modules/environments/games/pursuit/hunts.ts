/** A picture of one finished hunt, with each hunter's way before and after a report. Only recorded runs keep hunts. */
import type { GridTrail } from '../../../../contract/gridPaths.ts';
import type { GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { BLIND, type Hunt, type HuntStep, type PursuitState, TOLD } from './state.ts';

/** Finished hunts are kept until they add up to this many steps. */
const RECENT_STEPS = 1500;
/** Only the end of a longer hunt is drawn. */
const MAX_STEPS_DRAWN = 300;

export const INFORMED: SceneStyle = { label: 'Informed hunter', colour: 'blue', glyph: '!' };
export const SEARCHING: SceneStyle = { label: 'Searching hunter', colour: 'grey', glyph: '?' };
export const SIGHTING: SceneStyle = { label: 'Sighting passed on', colour: 'pink' };

const ALONE: SceneStyle = { label: 'Hunter on its own', colour: SEARCHING.colour };
const REPORTED: SceneStyle = { label: 'Hunter after a report of the prey', colour: INFORMED.colour };

export function addHuntStep({ hunt }: PursuitState, step: HuntStep): void {
  hunt.length += 1;
  hunt.steps.push(step);
  if (hunt.steps.length > MAX_STEPS_DRAWN) hunt.steps.shift();
}

/** Call it before hunters and prey are placed anew. */
export function finishHunt(state: PursuitState): void {
  const { hunt, hunts, cells, captureCell } = state;
  const ends = [...cells.subarray(0, hunt.steps[0].cells.length)];
  // Frozen, so that checkpoints share it.
  hunts.push(Object.freeze({ ...hunt, ends, captureCell }));
  while (hunts.length > 1 && countSteps(hunts) > RECENT_STEPS) hunts.shift();
  state.hunt = { length: 0, steps: [] };
}

const countSteps = (hunts: readonly Hunt[]): number => hunts.reduce((sum, { length }) => sum + length, 0);

/** The latest of the hunts whose length is nearest to the mean. */
function findTypicalHunt(hunts: readonly Hunt[]): Hunt | undefined {
  const mean = countSteps(hunts) / hunts.length;
  const gaps = hunts.map(({ length }) => Math.abs(length - mean));
  return hunts.at(gaps.lastIndexOf(Math.min(...gaps)));
}

function describeReports({ steps, ends }: Hunt): { text: string; colour: SceneStyle['colour'] } {
  const told = ends.filter((_, hunter) => steps.some(({ knowledge }) => knowledge[hunter] === TOLD)).length;
  if (told === 0) return { text: 'Nobody was told', colour: SEARCHING.colour };
  return { text: told === 1 ? '1 hunter was told' : `${told} hunters were told`, colour: INFORMED.colour };
}

/** The line changes colour once: when a report has arrived, and this hunter knows where the prey is. */
function traceHunter({ steps, ends }: Hunt, hunter: number): GridTrail {
  const report = steps.findIndex(({ knowledge }) => knowledge.includes(TOLD));
  const informed = steps.findIndex(
    ({ knowledge }, step) => report >= 0 && step >= report && knowledge[hunter] !== BLIND,
  );
  const way = [...steps.map(({ cells }) => cells[hunter]), ends[hunter]];
  // Of the steps spent in one cell, the last stands for all.
  const moves = [...way.keys()].filter((step) => way[step] !== way[step + 1]);
  return {
    cells: moves.map((step) => way[step]),
    styles: moves.map((step) => (informed >= 0 && step >= informed ? REPORTED : ALONE)),
  };
}

export function huntScene({ hunts }: PursuitState, size: number): GridScene {
  const field: GridScene = {
    kind: 'grid',
    label: 'A typical hunt',
    titles: [{ text: 'No capture yet', colour: 'grey' }],
    width: size,
    height: size,
    cells: new Uint8Array(size * size),
    cellKinds: ['floor', 'prey'],
    places: new Int32Array(),
    agentStyles: [],
    placeable: [],
  };
  const hunt = findTypicalHunt(hunts);
  if (!hunt) return field;
  const { length, ends, captureCell } = hunt;
  const trails = ends.map((_, hunter) => traceHunter(hunt, hunter));
  return {
    ...field,
    titles: [
      { text: `A typical hunt: ${length} ${length === 1 ? 'step' : 'steps'}`, colour: 'ink' },
      describeReports(hunt),
    ],
    cells: field.cells.map((_, cell) => Number(cell === captureCell)),
    places: Int32Array.from(ends),
    agentStyles: trails.map(({ styles }) => styles.at(-1)),
    trails,
  };
}
