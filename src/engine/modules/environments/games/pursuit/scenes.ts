import type { GridArrow, GridMark, GridScene, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { addHuntStep, huntScene, INFORMED, SEARCHING, SIGHTING } from './hunts.ts';
import { nearestVisiblePrey } from './observation.ts';
import { displacement, isInCaptureRange, type PursuitRules } from './rules.ts';
import { BLIND, CAPTURES, HISTORY_STEPS, latestStepIndex, type PursuitState, SEES, TOLD } from './state.ts';

/**
 * The pictures of pursuit, and the records of what each hunter knew, from which they and knowledge.ts are
 * built.
 */

const STYLES: Readonly<Record<number, SceneStyle>> = {
  [BLIND]: { label: 'Searches blindly', colour: 'grey', pale: true },
  [SEES]: { label: 'Sees the prey', colour: 'blue' },
  [TOLD]: { label: 'Told where the prey is', colour: 'pink' },
  [CAPTURES]: { label: 'Capture', colour: 'green' },
};

/** The place of a capture stays marked for this many steps. */
const CAPTURE_STEPS = 2;
/** With more hunters, their arrows and trails hide the grid. */
const MAX_HUNTERS_DRAWN = 12;
const CELL_KINDS = ['floor', 'prey', 'in sight'];

/**
 * What a hunter knows of a prey (`SEES`, `TOLD` or `BLIND`), and the cell where it believes the prey is, or
 * -1.
 */
function locatePrey(
  state: PursuitState,
  rules: PursuitRules,
  hunter: number,
): [source: number, cell: number] {
  const { cells, hunters, reportedCells } = state;
  const seen = nearestVisiblePrey(rules, cells, hunters, hunter);
  if (seen >= 0) return [SEES, seen];
  let reported = reportedCells[hunter];
  if (rules.senses === 'shared')
    for (let scout = 0; scout < hunters && reported < 0; scout++)
      reported = nearestVisiblePrey(rules, cells, hunters, scout);
  return [reported < 0 ? BLIND : TOLD, reported];
}

/** Adds what each hunter knows to its history. Call it before the hunters move. */
export function recordKnowledge(state: PursuitState, rules: PursuitRules): void {
  const { history } = state;
  state.stepsSinceCapture += 1;
  // Shifts all rows by one step. What spills into the end of the row above is overwritten next.
  history.copyWithin(0, 1);
  for (let hunter = 0; hunter < history.length / HISTORY_STEPS; hunter++)
    history[latestStepIndex(hunter)] = locatePrey(state, rules, hunter)[0];
}

/** Call it before the hunters move. */
export function recordHuntStep(state: PursuitState, rules: PursuitRules): void {
  const cells = [...state.cells.subarray(0, Math.min(state.hunters, MAX_HUNTERS_DRAWN))];
  addHuntStep(state, { cells, knowledge: cells.map((_, hunter) => locatePrey(state, rules, hunter)[0]) });
}

/**
 * Notes the captured prey's cell, and marks the captors in the history. Call it before the agents are
 * repositioned.
 */
export function recordCapture(state: PursuitState, rules: PursuitRules): void {
  const { history, captors, cells, hunters } = state;
  const countCaptors = (prey: number): number =>
    cells.filter((cell, agent) => captors[agent] && isInCaptureRange(rules, cell, prey)).length;
  state.captureCell =
    cells.subarray(hunters).find((prey) => countCaptors(prey) >= (rules.captors === 'two' ? 2 : 1)) ?? -1;
  state.stepsSinceCapture = 0;
  for (let hunter = 0; hunter < history.length / HISTORY_STEPS; hunter++)
    if (captors[hunter]) history[latestStepIndex(hunter)] = CAPTURES;
}

/** The hunter that saw the prey before the latest step, or -1 if there was none or more than one. */
function findScout({ history }: PursuitState): number {
  const latest = history.filter((_, index) => (index + 1) % HISTORY_STEPS === 0);
  return latest.indexOf(SEES) === latest.lastIndexOf(SEES) ? latest.indexOf(SEES) : -1;
}

function markCapture({ captureCell: cell, stepsSinceCapture }: PursuitState): GridMark[] {
  if (cell < 0 || stepsSinceCapture >= CAPTURE_STEPS) return [];
  const style: SceneStyle = { label: '', colour: 'green' };
  return [{ cell, style, text: 'caught' }];
}

function fieldScene(state: PursuitState, rules: PursuitRules): GridScene {
  const { size, depth, captors } = rules;
  const hunterCells = [...state.cells.subarray(0, state.hunters)];
  const occupied = [...new Set(hunterCells)];
  const isInSight = (cell: number): boolean =>
    occupied.some((from) => displacement(rules, from, cell).every((offset) => Math.abs(offset) <= depth));
  const cells = Uint8Array.from({ length: size * size }, (_, cell) =>
    isInSight(cell) ? CELL_KINDS.indexOf('in sight') : 0,
  );
  for (const cell of state.cells.subarray(state.hunters)) cells[cell] = CELL_KINDS.indexOf('prey');
  const knowledge = hunterCells.map((_, hunter) => locatePrey(state, rules, hunter));
  const informed = knowledge.filter(([source]) => source !== BLIND).length;
  const scout = findScout(state);
  // An arrow to each hunter that was told: from the only hunter that saw the prey, or else from the reported
  // cell.
  const arrows = knowledge
    .slice(0, MAX_HUNTERS_DRAWN)
    .flatMap(([source, reported], hunter): GridArrow[] =>
      source === TOLD
        ? [{ from: hunterCells[scout] ?? reported, to: hunterCells[hunter], style: SIGHTING }]
        : [],
    );
  return {
    kind: 'grid',
    label: 'Pursuit',
    caption: `${informed} of ${state.hunters} hunters know where the prey is; a capture takes ${captors}`,
    main: true,
    width: size,
    height: size,
    cells,
    cellKinds: CELL_KINDS,
    styles: { 'in sight': { label: 'In sight', colour: 'blue', pale: true } },
    // The prey are drawn as cells.
    places: state.cells.map((cell, agent) => (agent < state.hunters ? cell : -1)),
    agentStyles: knowledge.map(([source]) => (source === BLIND ? SEARCHING : INFORMED)),
    marks: markCapture(state),
    placeable: [],
    arrows,
  };
}

function historyScene({ history }: PursuitState): MatrixScene {
  return {
    kind: 'matrix',
    label: 'What hunters know',
    minWidth: 160,
    rowTitle: 'Hunter',
    columnTitle: `Last ${HISTORY_STEPS} steps →`,
    columns: Array.from({ length: HISTORY_STEPS }, (_, step) => `${HISTORY_STEPS - step} steps ago`),
    rows: Array.from({ length: history.length / HISTORY_STEPS }, (_, hunter) => ({
      label: String(hunter),
      agent: hunter,
      cells: Array.from(history.subarray(hunter * HISTORY_STEPS, (hunter + 1) * HISTORY_STEPS), (entry) =>
        STYLES[entry] ? { style: STYLES[entry] } : null,
      ),
    })),
  };
}

export const pursuitScenes = (
  state: PursuitState,
  rules: PursuitRules,
): [GridScene, MatrixScene, GridScene] => [
  fieldScene(state, rules),
  historyScene(state),
  huntScene(state, rules.size),
];
