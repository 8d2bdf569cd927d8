import type { Host } from '../../../contract/host.ts';
import type { BarsScene, MatrixScene, Scene, SceneStyle } from '../../../contract/scene.ts';
import { type EpidemicState, susceptibleContactShare, susceptiblePercent } from './compartments.ts';

/** The scenes are rebuilt in every frame. */
const MAX_AGENTS = 900;
const ASPECT_RATIO = 2.5;

/** By compartment. */
const STYLES: readonly SceneStyle[] = [
  { label: 'Susceptible', colour: 'grey', pale: true },
  { label: 'Infected', colour: 'ochre' },
  { label: 'Recovered and immune', colour: 'blue', pale: true },
];

const roundToTenth = (value: number): number => Math.round(10 * value) / 10;

function populationScene(state: EpidemicState, host: Host): MatrixScene {
  const width = Math.ceil(Math.sqrt(ASPECT_RATIO * host.n));
  const columns = Array.from({ length: width }, () => '');
  return {
    kind: 'matrix',
    label: 'Population',
    caption: `${Math.round(susceptiblePercent(state, host))}% are still susceptible`,
    main: true,
    minWidth: 120,
    columns,
    rows: Array.from({ length: Math.ceil(host.n / width) }, (_, row) => ({
      label: '',
      cells: Array.from(state.compartment.subarray(row * width, (row + 1) * width), (compartment) => ({
        style: STYLES[compartment],
      })),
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
