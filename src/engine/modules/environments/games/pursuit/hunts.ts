/**
 * Records finished hunts (episodes) and draws a typical one: each hunter's trail up to the capture, and
 * where a report ended its search. Only recorded runs keep hunts.
 */
import type { GridWalk } from '../../../../contract/gridPaths.ts';
import type { GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { locatePrey } from './knowledge.ts';
import { isInCaptureRange, type PursuitRules } from './rules.ts';
import {
  BLIND,
  type Hunt,
  type FinishedHunt,
  MAX_HUNTERS_DRAWN,
  type PursuitState,
  SEES,
  TOLD,
} from './state.ts';

/** Finished hunts are kept until they add up to this many steps. */
const RECENT_STEPS = 1500;
/** Only the end of a longer hunt is drawn. */
const MAX_STEPS_DRAWN = 300;
const CELL_KINDS = ['floor', 'prey', 'within reach'];

export const INFORMED: SceneStyle = { label: 'Informed hunter', colour: 'blue', glyph: '!' };
export const SEARCHING: SceneStyle = { label: 'Searching hunter', colour: 'grey', glyph: '?' };
const CAPTOR: SceneStyle = { ...INFORMED, label: '', glyph: '✓' };

/** Call it before the hunters move. */
export function recordHuntStep(state: PursuitState, rules: PursuitRules): void {
  const { hunt } = state;
  const cells = [...state.cells.subarray(0, Math.min(state.hunters, MAX_HUNTERS_DRAWN))];
  const known = cells.map((_, hunter) => locatePrey(state, rules, hunter));
  hunt.length += 1;
  hunt.steps.push({ cells, knowledge: known.map(({ source }) => source) });
  if (hunt.steps.length > MAX_STEPS_DRAWN) hunt.steps.shift();
}

/** Call it after a capture, before the hunters are placed anew. */
export function finishHunt(state: PursuitState): void {
  const { hunt, hunts, captureCell: preyCell } = state;
  const [cells, captors] = [state.cells, state.captors].map((all) => [
    ...all.subarray(0, Math.min(state.hunters, MAX_HUNTERS_DRAWN)),
  ]);
  // Frozen, so that checkpoints share it.
  hunts.push(Object.freeze({ ...hunt, preyCell, cells, captors }));
  while (hunts.length > 1 && countSteps(hunts) > RECENT_STEPS) hunts.shift();
  state.hunt = { length: 0, steps: [] };
}

const countSteps = (hunts: readonly Hunt[]): number => hunts.reduce((sum, { length }) => sum + length, 0);

/** The last step does not count, because a report takes a step to arrive. */
const hasSighting = ({ steps }: Hunt): boolean =>
  steps.slice(0, -1).some(({ knowledge }) => knowledge.includes(SEES));

/** The latest of the hunts whose length is nearest to the mean, among those with a sighting if there are any. */
function findTypicalHunt(hunts: readonly FinishedHunt[]): FinishedHunt | undefined {
  const mean = countSteps(hunts) / hunts.length;
  const sighted = hunts.filter(hasSighting);
  const candidates = sighted.length > 0 ? sighted : hunts;
  const gaps = candidates.map(({ length }) => Math.abs(length - mean));
  return candidates.at(gaps.lastIndexOf(Math.min(...gaps)));
}

const listWalks = ({ steps, cells }: FinishedHunt): GridWalk[] =>
  cells.map((end, hunter) => {
    const searchSteps = steps.findLastIndex(({ knowledge }) => knowledge[hunter] === BLIND) + 1;
    return {
      cells: [...steps.map((step) => step.cells[hunter]), end],
      searchSteps,
      isTold: steps.at(searchSteps)?.knowledge[hunter] === TOLD,
    };
  });

export function huntScene({ hunts }: PursuitState, rules: PursuitRules): GridScene {
  const { size } = rules;
  const hunt = findTypicalHunt(hunts);
  const field: GridScene = {
    kind: 'grid',
    label: 'A typical hunt',
    titles: [{ text: 'No capture yet', colour: 'grey' }],
    width: size,
    height: size,
    cells: new Uint8Array(size * size),
    cellKinds: CELL_KINDS,
    styles: { 'within reach': { label: 'A capture needs two hunters here', colour: 'ochre', pale: true } },
    places: new Int32Array(),
    agentStyles: [],
    placeable: [],
  };
  if (!hunt) return field;
  const { length, preyCell, captors } = hunt;
  const walks = listWalks(hunt);
  const kindOf = (cell: number): string => {
    if (cell === preyCell) return 'prey';
    return isInCaptureRange(rules, cell, preyCell) ? 'within reach' : 'floor';
  };
  const event = rules.captors === 'two' ? 'Caught together' : 'Caught';
  return {
    ...field,
    titles: [{ text: `${event} in ${length} ${length === 1 ? 'step' : 'steps'}`, colour: 'ink' }],
    cells: field.cells.map((_, cell) => CELL_KINDS.indexOf(kindOf(cell))),
    places: Int32Array.from(hunt.cells),
    agentStyles: walks.map(({ searchSteps }, hunter) => {
      if (captors[hunter]) return CAPTOR;
      return searchSteps < hunt.steps.length ? INFORMED : SEARCHING;
    }),
    walks,
  };
}
