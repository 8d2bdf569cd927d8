// Two pictures of an outbreak: the chains of infection within the population, and bars that show how many of a case's
// contacts become new cases.

import type { Host } from '../../../contract/host.ts';
import type {
  BarsScene,
  PlotLine,
  PlotPoint,
  PlotPosition,
  PlotScene,
  Scene,
  SceneStyle,
} from '../../../contract/scene.ts';
import { cos, sin } from '../../../math/trigonometry.ts';
import { type EpidemicState, INFECTIVE, susceptibleContactShare } from './compartments.ts';
import type { InfectionLog } from './infectionLog.ts';

/** A larger population is shown as an even sample, with the chains that led to it. */
const MAX_DOTS = 600;
/** Dots are no larger than in a crowd of this many. */
const MIN_SIZING_DOTS = 120;
/** Successive dots at this angle, in turns, cover a disc evenly, as in a sunflower. */
const GOLDEN_TURN = (3 - Math.sqrt(5)) / 2;
/** A curved link has this many segments for each full turn. */
const SEGMENTS_PER_TURN = 100;

/** By compartment. A dot's diameter is in units of the crowd's radius / √dots. */
const LOOKS: readonly { style: SceneStyle; diameter: number }[] = [
  { style: { label: 'Susceptible', colour: 'grey' }, diameter: 0.9 },
  { style: { label: 'Infected', colour: 'ochre' }, diameter: 1.7 },
  { style: { label: 'Immune', colour: 'paleBlue' }, diameter: 1 },
];
const LINK: SceneStyle = { label: 'Infection', colour: 'ochre', pale: true };

/** Polar coordinates in the unit disc, with the angle in turns. */
interface Place {
  radius: number;
  turn: number;
}

const roundToTenth = (value: number): number => Math.round(10 * value) / 10;

const toPosition = ({ radius, turn }: Place): PlotPosition => [
  radius * cos(2 * Math.PI * turn),
  radius * sin(2 * Math.PI * turn),
];

/** The angle of each case, by agent: the middle of a sector that it shares with all the cases that it led to. */
function spreadCases({ cases, firstInfectedBy }: InfectionLog): Float64Array {
  const { length } = firstInfectedBy;
  const sizes = new Float64Array(length).fill(1);
  for (const agent of cases.toReversed())
    if (firstInfectedBy[agent] >= 0) sizes[firstInfectedBy[agent]] += sizes[agent];
  const turns = new Float64Array(length);
  // Where the unused part of each case's sector begins. First cases, whose source is -1, divide the whole circle.
  const freeFrom = new Map<number, number>();
  for (const agent of cases) {
    const start = freeFrom.get(firstInfectedBy[agent]) ?? 0;
    freeFrom.set(firstInfectedBy[agent], start + sizes[agent]).set(agent, start + 0.5);
    turns[agent] = (start + sizes[agent] / 2) / cases.length;
  }
  return turns;
}

/** A branch that turns early, and arrives heading outwards. */
function drawLink(from: Place, to: Place): PlotLine {
  const segments = 1 + Math.floor(SEGMENTS_PER_TURN * Math.abs(to.turn - from.turn));
  const positions = Array.from({ length: segments + 1 }, (_, step) => {
    const t = step / segments;
    return toPosition({
      radius: from.radius + (to.radius - from.radius) * t,
      turn: from.turn + (to.turn - from.turn) * t * (2 - t),
    });
  });
  return { positions, style: LINK, look: 'thin' };
}

/** The cases first. Each swaps places with one other agent, so that the rest of the crowd stands still. */
function orderAgents({ cases, firstInfectedBy }: InfectionLog): number[] {
  const order = [...firstInfectedBy.keys()];
  const rankOf = [...order];
  for (const [rank, agent] of cases.entries()) {
    const displaced = order[rank];
    order[rankOf[agent]] = displaced;
    rankOf[displaced] = rankOf[agent];
    order[rank] = agent;
  }
  return order;
}

/** Cases stand from the centre outwards in the order of infection, so that their area is their share of the crowd. */
function populationScene({ compartment }: EpidemicState, log: InfectionLog): PlotScene {
  const { cases, firstInfectedBy } = log;
  const order = orderAgents(log);
  const stride = Math.ceil(order.length / MAX_DOTS);
  // The others are sampled and turned by their own number, so that they keep their dot and direction.
  const shown = order.filter((agent, rank) => (rank < cases.length ? rank : agent) % stride === 0);
  const turns = spreadCases(log);
  const places = new Array<Place>(order.length);
  for (const [rank, agent] of order.entries())
    places[agent] = {
      radius: Math.sqrt((rank + 0.5) / order.length),
      turn: rank < cases.length ? turns[agent] : (GOLDEN_TURN * agent) / stride,
    };
  const linked = new Set<number>();
  for (const last of shown)
    for (let agent = last; firstInfectedBy[agent] >= 0 && !linked.has(agent); agent = firstInfectedBy[agent])
      linked.add(agent);
  const drawDot = (agent: number): PlotPoint => {
    const { style, diameter } = LOOKS[compartment[agent]];
    const size = diameter / Math.sqrt(Math.max(shown.length, MIN_SIZING_DOTS));
    return {
      name: `Agent ${agent}`,
      note: style.label.toLowerCase(),
      at: toPosition(places[agent]),
      style,
      size: 'node',
      room: [size, size],
      agent,
    };
  };
  // The infected are drawn over the others.
  const layerOf = (agent: number): number => Number(compartment[agent] === INFECTIVE);
  return {
    kind: 'plot',
    label: 'Population',
    ...(stride > 1 && { caption: `1 in ${stride} agents shown` }),
    isLabelled: stride === 1,
    main: true,
    showsMessages: true,
    x: { range: [-1, 1] },
    y: { range: [-1, 1] },
    lines: Array.from(linked, (agent) => drawLink(places[firstInfectedBy[agent]], places[agent])),
    points: shown.toSorted((a, b) => layerOf(a) - layerOf(b)).map(drawDot),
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
  state.infectionLog
    ? [populationScene(state, state.infectionLog), contactsScene(state, host, contacts)]
    : [];
