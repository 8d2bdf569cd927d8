/** The pictures of pursuit: the grid, what each hunter knew in the latest steps, and a typical hunt. */
import type { GridArrow, GridMark, GridScene, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { huntScene, INFORMED, SEARCHING, SIGHTING } from './hunts.ts';
import { type Knowledge, locatePrey } from './knowledge.ts';
import { canSee, type PursuitRules } from './rules.ts';
import {
  BLIND,
  CAPTURES,
  countHistoryHunters,
  HISTORY_STEPS,
  latestStepIndex,
  MAX_HUNTERS_DRAWN,
  type PursuitState,
  SEES,
  TOLD,
} from './state.ts';

const HISTORY_STYLES: Readonly<Record<number, SceneStyle>> = {
  [BLIND]: { label: 'Searches blindly', colour: 'grey', pale: true },
  [SEES]: { label: 'Sees the prey', colour: 'blue' },
  [TOLD]: { label: 'Told where the prey is', colour: 'pink' },
  [CAPTURES]: { label: 'Capture', colour: 'green' },
};

/** The place of a capture stays marked for this many steps. */
const CAPTURE_STEPS = 2;
const CELL_KINDS = ['floor', 'prey', 'in sight'];

export const pursuitScenes = (
  state: PursuitState,
  rules: PursuitRules,
  alive: Uint8Array,
): [GridScene, MatrixScene, GridScene] => [
  fieldScene(state, rules, alive),
  historyScene(state),
  huntScene(state, rules),
];

function fieldScene(state: PursuitState, rules: PursuitRules, alive: Uint8Array): GridScene {
  const { size, captors } = rules;
  const knowledge = Array.from({ length: state.hunters }, (_, hunter) =>
    locatePrey(state, rules, hunter, alive),
  );
  const informed = knowledge.filter(({ source }) => source !== BLIND).length;
  const runningCells = state.cells.subarray(0, state.hunters).filter((_, hunter) => alive[hunter] === 1);
  return {
    kind: 'grid',
    label: 'Pursuit',
    caption: `${informed} of ${runningCells.length} hunters know where the prey is; a capture takes ${captors}`,
    main: true,
    // Fast playback prolongs a message's flight, so reports would outlast the sighting.
    showsMessages: rules.senses !== 'told' || informed > 0,
    width: size,
    height: size,
    cells: classifyCells(state, rules, runningCells),
    cellKinds: CELL_KINDS,
    styles: { 'in sight': { label: 'In sight', colour: 'blue', pale: true } },
    // The prey are drawn as cells, so -1 hides their agent markers.
    places: state.cells.map((cell, agent) => (agent < state.hunters ? cell : -1)),
    agentStyles: knowledge.map(({ source }) => (source === BLIND ? SEARCHING : INFORMED)),
    marks: markCapture(state),
    placeable: [],
    arrows: listReportArrows(state, rules, knowledge),
  };
}

/** For each cell of the grid, an index into `CELL_KINDS`. */
function classifyCells(
  { cells, hunters }: PursuitState,
  rules: PursuitRules,
  runningCells: Int32Array,
): Uint8Array {
  const hunterCells = [...new Set(runningCells)];
  const kinds = new Uint8Array(rules.size * rules.size);
  for (let cell = 0; cell < kinds.length; cell++)
    if (hunterCells.some((from) => canSee(rules, from, cell))) kinds[cell] = CELL_KINDS.indexOf('in sight');
  for (const preyCell of cells.subarray(hunters)) kinds[preyCell] = CELL_KINDS.indexOf('prey');
  return kinds;
}

function markCapture({ captureCell: cell, stepsSinceCapture }: PursuitState): GridMark[] {
  if (cell < 0 || stepsSinceCapture >= CAPTURE_STEPS) return [];
  const style: SceneStyle = { label: '', colour: 'green' };
  return [{ cell, style, text: 'caught' }];
}

/** An arrow to each hunter that was told where the prey is, from one that has reported it and still sees it. */
function listReportArrows(
  { history, cells }: PursuitState,
  { senses }: PursuitRules,
  knowledge: readonly Knowledge[],
): GridArrow[] {
  // A report takes a step to arrive, unlike shared vision.
  const scout = knowledge.findIndex(
    ({ source }, hunter) =>
      source === SEES && (senses === 'shared' || history[latestStepIndex(hunter)] === SEES),
  );
  if (scout < 0) return [];
  const arrows: GridArrow[] = [];
  for (const [hunter, { source }] of knowledge.slice(0, MAX_HUNTERS_DRAWN).entries())
    if (source === TOLD) arrows.push({ from: cells[scout], to: cells[hunter], style: SIGHTING });
  return arrows;
}

/** One row per hunter and one column per step, coloured by what the hunter knew. */
function historyScene({ history }: PursuitState): MatrixScene {
  return {
    kind: 'matrix',
    label: 'What hunters know',
    minWidth: 160,
    rowTitle: 'Hunter',
    columnTitle: `Last ${HISTORY_STEPS} steps →`,
    columns: Array.from({ length: HISTORY_STEPS }, (_, step) => `${HISTORY_STEPS - step} steps ago`),
    rows: Array.from({ length: countHistoryHunters(history) }, (_, hunter) => ({
      label: String(hunter),
      agent: hunter,
      cells: Array.from(history.subarray(hunter * HISTORY_STEPS, (hunter + 1) * HISTORY_STEPS), (entry) =>
        HISTORY_STYLES[entry] ? { style: HISTORY_STYLES[entry] } : null,
      ),
    })),
  };
}
