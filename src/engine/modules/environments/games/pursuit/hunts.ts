/** A picture of one finished hunt, with each hunter's way from the first sighting on. Only recorded runs keep hunts. */
import type { GridArrow, GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { BLIND, type Hunt, type HuntStep, type PursuitState, SEES, TOLD } from './state.ts';

/** Finished hunts are kept until they add up to this many steps. */
const RECENT_STEPS = 1500;
/** Only the end of a longer hunt is drawn. */
const MAX_STEPS_DRAWN = 300;

export const INFORMED: SceneStyle = { label: 'Informed hunter', colour: 'blue', glyph: '!' };
export const SEARCHING: SceneStyle = { label: 'Searching hunter', colour: 'grey', glyph: '?' };
export const SIGHTING: SceneStyle = { label: 'Sighting passed on', colour: 'pink' };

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

/** The first report that each hunter acted on, from a hunter that saw the prey. */
function listReports({ steps, ends }: Hunt): GridArrow[] {
  return ends.flatMap((_, hunter) => {
    const told = steps.findIndex(({ knowledge }) => knowledge[hunter] === TOLD);
    const sighting = steps.slice(0, told + 1).findLast(({ knowledge }) => knowledge.includes(SEES));
    if (!sighting) return [];
    const from = sighting.cells[sighting.knowledge.indexOf(SEES)];
    return { from, to: steps[told].cells[hunter], style: SIGHTING };
  });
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
  const { length, steps, ends, captureCell } = hunt;
  const sighting = steps.findIndex(({ knowledge }) => knowledge.includes(SEES));
  const chase = steps.slice(Math.max(0, sighting));
  const seen =
    sighting >= 0 && steps.length === length ? `seen at step ${sighting}, caught at` : 'caught at step';
  const trails = ends.map((end, hunter) => {
    const styles = chase.map(({ knowledge }) => (knowledge[hunter] === BLIND ? SEARCHING : INFORMED));
    return {
      cells: [...chase.map(({ cells }) => cells[hunter]), end],
      styles: [...styles, styles[styles.length - 1]],
      isStraight: true,
    };
  });
  return {
    ...field,
    titles: [{ text: `A typical hunt: ${seen} ${length}`, colour: 'ink' }],
    cells: field.cells.map((_, cell) => Number(cell === captureCell)),
    places: Int32Array.from(ends),
    agentStyles: trails.map(({ styles }) => styles.at(-1)),
    trails,
    arrows: listReports(hunt),
  };
}
