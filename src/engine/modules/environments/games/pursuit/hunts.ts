/**
 * Records finished hunts (episodes) and draws a typical one: each hunter's route, before and after it learned
 * where the prey is. Only recorded runs keep hunts.
 */
import type { GridTrail } from '../../../../contract/gridPaths.ts';
import type { GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { locatePrey } from './knowledge.ts';
import type { PursuitRules } from './rules.ts';
import { BLIND, type Hunt, MAX_HUNTERS_DRAWN, type PursuitState, TOLD } from './state.ts';

/** Finished hunts are kept until they add up to this many steps. */
const RECENT_STEPS = 1500;
/** Only the end of a longer hunt is drawn. */
const MAX_STEPS_DRAWN = 300;

export const INFORMED: SceneStyle = { label: 'Informed hunter', colour: 'blue', glyph: '!' };
export const SEARCHING: SceneStyle = { label: 'Searching hunter', colour: 'grey', glyph: '?' };
export const SIGHTING: SceneStyle = { label: 'Sighting passed on', colour: 'pink' };

const ALONE: SceneStyle = { label: 'Hunter on its own', colour: SEARCHING.colour };
const REPORTED: SceneStyle = { label: 'Hunter after a report of the prey', colour: INFORMED.colour };

/** Call it before the hunters move. */
export function recordHuntStep(state: PursuitState, rules: PursuitRules): void {
  const { hunt } = state;
  const cells = [...state.cells.subarray(0, Math.min(state.hunters, MAX_HUNTERS_DRAWN))];
  const knowledge = cells.map((_, hunter) => locatePrey(state, rules, hunter).source);
  hunt.length += 1;
  hunt.steps.push({ cells, knowledge });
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

/**
 * A hunter's route. It changes colour at the first step at which some hunter has had a report and this one
 * knows where the prey is.
 */
function traceHunter({ steps, ends }: Hunt, hunter: number): GridTrail {
  const firstReport = steps.findIndex(({ knowledge }) => knowledge.includes(TOLD));
  const informedFrom = steps.findIndex(
    ({ knowledge }, step) => firstReport >= 0 && step >= firstReport && knowledge[hunter] !== BLIND,
  );
  const route = [...steps.map(({ cells }) => cells[hunter]), ends[hunter]];
  // Consecutive steps in one cell are reduced to the last of them.
  const moves = [...route.keys()].filter((step) => route[step] !== route[step + 1]);
  return {
    cells: moves.map((step) => route[step]),
    styles: moves.map((step) => (informedFrom >= 0 && step >= informedFrom ? REPORTED : ALONE)),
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
