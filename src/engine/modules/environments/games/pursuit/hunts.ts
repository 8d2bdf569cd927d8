/**
 * Records finished hunts (episodes) and draws a typical one: the moment of its first sighting, with the hunters that
 * are told, and a tile for each of its steps. Only recorded runs keep hunts.
 */
import type { GridSteps } from '../../../../contract/gridPaths.ts';
import type { GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { locatePrey } from './knowledge.ts';
import { canSee, type PursuitRules } from './rules.ts';
import {
  BLIND,
  type FinishedHunt,
  MAX_HUNTERS_DRAWN,
  type PursuitState,
  SEES,
  type Sighting,
  TOLD,
} from './state.ts';

/** Finished hunts are kept until they add up to this many steps. */
const RECENT_STEPS = 1500;
/** Only the end of a longer hunt is drawn. */
const MAX_STEPS_DRAWN = 300;
const CELL_KINDS = ['floor', 'prey', 'in sight'];

export const INFORMED: SceneStyle = { label: 'Informed hunter', colour: 'blue', glyph: '!' };
export const SEARCHING: SceneStyle = { label: 'Searching hunter', colour: 'grey', glyph: '?' };
export const SIGHTING: SceneStyle = { label: 'Sighting passed on', colour: 'pink' };

const JOINT_STEP: SceneStyle = { label: 'Step with two or more informed', colour: 'blue' };
const OTHER_STEP: SceneStyle = { label: 'Other step', colour: 'grey' };

/** Call it before the hunters move. */
export function recordHuntStep(state: PursuitState, rules: PursuitRules, alive: Uint8Array): void {
  const { hunt } = state;
  const cells = [...state.cells.subarray(0, state.hunters)];
  const known = cells.map((_, hunter) => locatePrey(state, rules, hunter, alive));
  const seenCell = known.find(({ source }) => source === SEES)?.preyCell ?? -1;
  hunt.length += 1;
  hunt.steps.push({ cells, knowledge: known.map(({ source }) => source), seenCell });
  if (hunt.steps.length > MAX_STEPS_DRAWN) hunt.steps.shift();
}

/** Call it after a capture. */
export function finishHunt(state: PursuitState): void {
  const { hunt, hunts } = state;
  const informed = hunt.steps.map(({ knowledge }) => knowledge.filter((source) => source !== BLIND).length);
  // Frozen, so that checkpoints share it.
  hunts.push(Object.freeze({ length: hunt.length, informed, sighting: findSighting(state) }));
  while (hunts.length > 1 && countSteps(hunts) > RECENT_STEPS) hunts.shift();
  state.hunt = { length: 0, steps: [] };
}

const countSteps = (hunts: readonly FinishedHunt[]): number =>
  hunts.reduce((sum, { length }) => sum + length, 0);

/** The hunt's first sighting. A report takes a step to arrive, so the last step does not count. */
function findSighting({ hunt: { steps }, captors }: PursuitState): Sighting | undefined {
  const step = steps.slice(0, -1).findIndex(({ seenCell }) => seenCell >= 0);
  if (step < 0) return undefined;
  const { cells, knowledge, seenCell } = steps[step];
  const sources = knowledge.map((source, hunter) =>
    source === BLIND && steps[step + 1].knowledge[hunter] === TOLD ? TOLD : source,
  );
  const all = [...cells.keys()];
  const ranked = new Set([knowledge.indexOf(SEES), ...all.filter((hunter) => captors[hunter]), ...all]);
  return {
    preyCell: seenCell,
    told: sources.filter((source) => source === TOLD).length,
    hunters: [...ranked]
      .slice(0, MAX_HUNTERS_DRAWN)
      .map((hunter) => ({ agent: hunter, cell: cells[hunter], source: sources[hunter] })),
  };
}

/** The latest of the hunts whose length is nearest to the mean, among those with a sighting if there are any. */
function findTypicalHunt(hunts: readonly FinishedHunt[]): FinishedHunt | undefined {
  const mean = countSteps(hunts) / hunts.length;
  const sighted = hunts.filter(({ sighting }) => sighting);
  const candidates = sighted.length > 0 ? sighted : hunts;
  const gaps = candidates.map(({ length }) => Math.abs(length - mean));
  return candidates.at(gaps.lastIndexOf(Math.min(...gaps)));
}

function titleSighting(told: number): GridScene['titles'] {
  if (told === 0) return [{ text: 'A sighting: nobody is told', colour: SEARCHING.colour }];
  const hunters = told === 1 ? '1 hunter is' : `${told} hunters are`;
  return [{ text: `A sighting: ${hunters} told`, colour: SIGHTING.colour }];
}

/** The hunters at a sighting, with an arrow to each that is told of it in this step or the next. */
function describeSighting(rules: PursuitRules, { preyCell, told, hunters }: Sighting): Partial<GridScene> {
  const scoutCell = hunters[0].cell;
  const byAgent = Array.from({ length: 1 + Math.max(...hunters.map(({ agent }) => agent)) }, (_, agent) =>
    hunters.find((hunter) => hunter.agent === agent),
  );
  const kindOf = (cell: number): string => {
    if (cell === preyCell) return 'prey';
    return canSee(rules, scoutCell, cell) ? 'in sight' : 'floor';
  };
  return {
    titles: titleSighting(told),
    cells: Uint8Array.from({ length: rules.size * rules.size }, (_, cell) =>
      CELL_KINDS.indexOf(kindOf(cell)),
    ),
    places: Int32Array.from(byAgent, (hunter) => hunter?.cell ?? -1),
    agentStyles: byAgent.map((hunter) => hunter && (hunter.source === BLIND ? SEARCHING : INFORMED)),
    arrows: hunters
      .filter(({ source }) => source === TOLD)
      .map(({ cell }) => ({ from: scoutCell, to: cell, style: SIGHTING })),
  };
}

function describeSteps({ length, informed }: FinishedHunt): GridSteps {
  return {
    title: `Hunt: ${length} ${length === 1 ? 'step' : 'steps'}`,
    styles: informed.map((count) => (count >= 2 ? JOINT_STEP : OTHER_STEP)),
  };
}

export function huntScene({ hunts }: PursuitState, rules: PursuitRules): GridScene {
  const { size } = rules;
  const hunt = findTypicalHunt(hunts);
  const field: GridScene = {
    kind: 'grid',
    label: 'A typical hunt',
    titles: [{ text: hunt ? 'No sighting in time to report' : 'No capture yet', colour: 'grey' }],
    width: size,
    height: size,
    cells: new Uint8Array(size * size),
    cellKinds: CELL_KINDS,
    styles: { 'in sight': { label: '', colour: 'blue', pale: true } },
    places: new Int32Array(),
    agentStyles: [],
    placeable: [],
    steps: hunt ? describeSteps(hunt) : { title: '', styles: [] },
  };
  return hunt?.sighting ? { ...field, ...describeSighting(rules, hunt.sighting) } : field;
}
