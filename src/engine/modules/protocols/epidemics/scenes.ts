// Three pictures of an outbreak: one case with its contacts, the population as a grid of cells, and bars that show
// how many of those contacts become new cases.

import type { Host } from '../../../contract/host.ts';
import type {
  BarsScene,
  MatrixCell,
  MatrixScene,
  PlotPoint,
  PlotPosition,
  PlotScene,
  Scene,
  SceneStyle,
} from '../../../contract/scene.ts';
import {
  type EpidemicState,
  INFECTIVE,
  REMOVED,
  SUSCEPTIBLE,
  susceptibleContactShare,
  susceptiblePercent,
} from './compartments.ts';

/** A larger population gets no scenes, because they are rebuilt in every frame. */
const MAX_AGENTS = 5000;
/** A larger population is shown as an even sample. */
const MAX_CELLS = 900;
/** The grid's columns per row. */
const ASPECT_RATIO = 25 / 16;

/** More contacts than this are drawn as this many. */
const MAX_CONTACTS = 60;
/** Positions and sizes in the picture of one case, whose axes run from 0 to 1. */
const CASE_AT: PlotPosition = [0.15, 0.5];
const CONTACTS_X = 0.85;
const DISC_WIDTH = 0.42;
const DISC_HEIGHT = 0.16;
const MAX_CONTACT_SPACING = 0.24;

/** By compartment. */
const STYLES: readonly SceneStyle[] = [
  { label: 'Susceptible', colour: 'grey', pale: true },
  { label: 'Infected', colour: 'ochre' },
  { label: 'Recovered and immune', colour: 'blue', pale: true },
];

/** The infected fill the first columns, so that the width of their block shows their share. */
const COLUMN_ORDER = [INFECTIVE, REMOVED, SUSCEPTIBLE];

const roundToTenth = (value: number): number => Math.round(10 * value) / 10;

function populationScene(state: EpidemicState, host: Host): MatrixScene {
  const stride = Math.ceil(host.n / MAX_CELLS);
  const sorted = COLUMN_ORDER.flatMap((wanted) => [...state.compartment.filter((own) => own === wanted)]);
  const shown = sorted.filter((_, index) => index % stride === 0);
  const rowCount = Math.ceil(Math.sqrt(shown.length / ASPECT_RATIO));
  const columns = Array.from({ length: Math.ceil(shown.length / rowCount) }, () => '');
  const createCell = (index: number): MatrixCell | null =>
    index < shown.length ? { style: STYLES[shown[index]] } : null;
  const infected = Math.round((100 * state.infective) / host.n);
  const shares = `${infected}% are infected now, ${Math.round(susceptiblePercent(state, host))}% still susceptible`;
  return {
    kind: 'matrix',
    label: 'Population',
    caption: stride > 1 ? `${shares}; 1 in ${stride} shown` : shares,
    main: true,
    minWidth: 210,
    columns,
    rows: Array.from({ length: rowCount }, (_, row) => ({
      label: '',
      cells: columns.map((_name, column) => createCell(column * rowCount + row)),
    })),
  };
}

/** A column of discs. A fraction of a contact has that share of a disc's area. */
function drawContacts(contacts: number): PlotPoint[] {
  const count = Math.min(Math.ceil(contacts), MAX_CONTACTS);
  const spacing = Math.min(MAX_CONTACT_SPACING, 1 / count);
  return Array.from({ length: count }, (_, index) => {
    const share = Math.min(1, roundToTenth(contacts - index));
    const scale = Math.sqrt(share);
    return {
      name: `Contact ${index + 1}`,
      at: [CONTACTS_X, CASE_AT[1] + spacing * ((count - 1) / 2 - index)],
      style: { label: 'Contact', colour: 'grey' },
      text: share < 1 ? String(share) : '',
      size: 'node',
      room: [scale * DISC_WIDTH, scale * Math.min(DISC_HEIGHT, spacing)],
    };
  });
}

/** One case, with a line to each agent that it meets on average. */
function caseScene(contacts: number): PlotScene {
  const met = drawContacts(roundToTenth(contacts));
  const infected = { ...STYLES[INFECTIVE], label: '' };
  return {
    kind: 'plot',
    label: 'One case',
    main: true,
    minWidth: 80,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: met.map(({ at }) => ({ positions: [CASE_AT, at], style: { label: '', colour: 'ochre' } })),
    points: [
      { name: 'A case', at: CASE_AT, style: infected, size: 'node', room: [DISC_WIDTH, DISC_HEIGHT] },
      ...met,
    ],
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
    bars: [
      { label: 'All contacts (R₀)', value: roundToTenth(contacts), colour: 'grey' },
      { label: 'Already immune or infected', value: roundToTenth(contacts - newCases), colour: 'blue' },
      { label: 'Newly infected (R)', value: roundToTenth(newCases), colour: 'ochre' },
    ],
  };
}

/** `contacts` is the mean number that a case makes while it is infectious. */
export const outbreakScenes = (state: EpidemicState, host: Host, contacts: number): Scene[] =>
  host.n > MAX_AGENTS
    ? []
    : [caseScene(contacts), populationScene(state, host), contactsScene(state, host, contacts)];
