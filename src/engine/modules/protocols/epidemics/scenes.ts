// Two pictures of an outbreak: the chains of infection within the population, and bars that show how many of a case's
// contacts become new cases.

import type { Host } from '../../../contract/host.ts';
import type { BarsScene, GraphNode, GraphScene, Scene, SceneStyle } from '../../../contract/scene.ts';
import { type EpidemicState, INFECTIVE, susceptibleContactShare } from './compartments.ts';
import type { InfectionLog } from './infectionLog.ts';

/** A larger population is shown as an even sample, with the chains that led to it. */
const MAX_DOTS = 600;
const [CASES, OTHERS] = [0, 1];

/** By compartment. */
const STYLES: readonly SceneStyle[] = [
  { label: 'Susceptible', colour: 'grey' },
  { label: 'Infected', colour: 'ochre' },
  { label: 'Immune', colour: 'paleBlue' },
];
const LINK: SceneStyle = { label: 'Infection', colour: 'ochre', pale: true };

const roundToTenth = (value: number): number => Math.round(10 * value) / 10;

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

/** Who infected whom, in the order of infection. */
function populationScene({ compartment }: EpidemicState, log: InfectionLog): GraphScene {
  const { cases, firstInfectedBy } = log;
  const order = orderAgents(log);
  const stride = Math.ceil(order.length / MAX_DOTS);
  // The others are sampled by their own number, so that they keep their dot, and their ids are consecutive.
  const shown = new Set(order.filter((agent, rank) => (rank < cases.length ? rank : agent) % stride === 0));
  const idOf = (agent: number): number => agent / stride;
  const listed = new Set<number>();
  for (const last of shown)
    for (let agent = last; agent >= 0 && !listed.has(agent); agent = firstInfectedBy[agent])
      listed.add(agent);
  const createNode = (agent: number, rank: number): GraphNode => ({
    id: idOf(agent),
    group: rank < cases.length ? CASES : OTHERS,
    name: `Agent ${agent}`,
    state: STYLES[compartment[agent]].label.toLowerCase(),
    style: shown.has(agent) ? STYLES[compartment[agent]] : undefined,
    size: compartment[agent] === INFECTIVE ? 'large' : undefined,
    agent,
  });
  return {
    kind: 'graph',
    label: 'Population',
    ...(stride > 1 && { caption: `1 in ${stride} agents shown` }),
    isLabelled: stride === 1,
    main: true,
    showsMessages: true,
    layout: 'tree',
    groups: [{ name: 'Cases' }, { name: 'Never infected' }],
    nodes: order.flatMap((agent, rank) => (listed.has(agent) ? createNode(agent, rank) : [])),
    links: [...listed]
      .filter((agent) => firstInfectedBy[agent] >= 0)
      .map((agent) => ({ from: idOf(firstInfectedBy[agent]), to: idOf(agent), style: LINK, look: 'thin' })),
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
