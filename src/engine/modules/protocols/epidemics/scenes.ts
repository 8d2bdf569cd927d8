import type { Host } from '../../../contract/host.ts';
import type { BarsScene, MatrixCell, MatrixScene, Scene, SceneStyle } from '../../../contract/scene.ts';
import {
  type EpidemicState,
  INFECTIVE,
  REMOVED,
  SUSCEPTIBLE,
  susceptibleContactShare,
  susceptiblePercent,
} from './compartments.ts';

/** The scenes are rebuilt in every frame. */
const MAX_AGENTS = 5000;
/** A larger population is shown as an even sample. */
const MAX_CELLS = 900;
const ASPECT_RATIO = 25 / 16;

/** By compartment. */
const STYLES: readonly SceneStyle[] = [
  { label: 'Susceptible', colour: 'grey', pale: true },
  { label: 'Infected', colour: 'ochre' },
  { label: 'Recovered and immune', colour: 'blue', pale: true },
];

/** The infected fill the first columns, so that their width is the height of the curve. */
const COLUMN_ORDER = [INFECTIVE, REMOVED, SUSCEPTIBLE];

const roundToTenth = (value: number): number => Math.round(10 * value) / 10;

function populationScene(state: EpidemicState, host: Host): MatrixScene {
  const stride = Math.ceil(host.n / MAX_CELLS);
  const sorted = COLUMN_ORDER.flatMap((wanted) => [...state.compartment.filter((own) => own === wanted)]);
  const shown = sorted.filter((_, index) => index % stride === 0);
  const height = Math.ceil(Math.sqrt(shown.length / ASPECT_RATIO));
  const columns = Array.from({ length: Math.ceil(shown.length / height) }, () => '');
  const createCell = (index: number): MatrixCell | null =>
    index < shown.length ? { style: STYLES[shown[index]] } : null;
  const infected = Math.round((100 * state.infective) / host.n);
  const shares = `${infected}% are infected now, ${Math.round(susceptiblePercent(state, host))}% still susceptible`;
  return {
    kind: 'matrix',
    label: 'Population',
    caption: stride > 1 ? `${shares}; 1 in ${stride} shown` : shares,
    main: true,
    minWidth: 120,
    columns,
    rows: Array.from({ length: height }, (_, row) => ({
      label: '',
      cells: columns.map((_name, column) => createCell(column * height + row)),
    })),
  };
}

function describeTrend({ infective }: EpidemicState, newCases: number): string {
  if (infective === 0) return 'Nobody is infected';
  return newCases > 1
    ? 'Over 1 new case each: the outbreak grows'
    : 'Too few left to infect: the outbreak shrinks';
}

/** Splits a case's R₀ expected contacts by whether they can infect. Those that can are R. */
function contactsScene(state: EpidemicState, host: Host, contacts: number): BarsScene {
  const newCases = state.infective === 0 ? NaN : contacts * susceptibleContactShare(state, host);
  return {
    kind: 'bars',
    label: 'Contacts of one case',
    caption: contacts > 1 ? describeTrend(state, newCases) : 'Too few contacts to sustain an outbreak',
    main: true,
    bars: [
      { label: 'All contacts (R₀)', value: roundToTenth(contacts), colour: 'grey' },
      { label: 'Already immune or infected', value: roundToTenth(contacts - newCases), colour: 'blue' },
      { label: 'Newly infected (R)', value: roundToTenth(newCases), colour: 'ochre' },
    ],
  };
}

/** `contacts` is the mean number that a case makes while it is infectious. */
export const outbreakScenes = (state: EpidemicState, host: Host, contacts: number): Scene[] =>
  host.n > MAX_AGENTS ? [] : [populationScene(state, host), contactsScene(state, host, contacts)];
