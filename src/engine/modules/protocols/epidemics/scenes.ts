// Two pictures of an outbreak: the chains of infection within the population, and bars that show how many of a case's
// contacts become new cases.

import type { Host } from '../../../contract/host.ts';
import type { BarsScene, GraphNode, GraphScene, Scene, SceneStyle } from '../../../contract/scene.ts';
import { type EpidemicState, INFECTIVE, susceptibleContactShare } from './compartments.ts';
import type { InfectionLog } from './infectionLog.ts';

/** A larger population is shown as an even sample, with the chains that led to it. */
const MAX_DOTS = 600;
/** Indices into the scene's `groups`. */
const CASES_GROUP = 0;
const CROWD_GROUP = 1;

/** By compartment. */
const STYLES: readonly SceneStyle[] = [
  { label: 'Susceptible', colour: 'grey' },
  { label: 'Infected', colour: 'ochre' },
  { label: 'Immune', colour: 'paleBlue' },
];
const LINK: SceneStyle = { label: 'Infection', colour: 'ochre', pale: true };

const roundToTenth = (value: number): number => Math.round(10 * value) / 10;

/**
 * All agents: the cases in their order of infection, then the rest. Each case swaps places with one other agent, so
 * that the others stay where they were drawn in the last frame.
 */
function orderAgents({ cases, firstInfectedBy }: InfectionLog): number[] {
  const agentAt = [...firstInfectedBy.keys()];
  const placeOf = [...agentAt];
  for (const [place, agent] of cases.entries()) {
    const displaced = agentAt[place];
    agentAt[placeOf[agent]] = displaced;
    placeOf[displaced] = placeOf[agent];
    agentAt[place] = agent;
  }
  return agentAt;
}

/** These agents, whoever infected them, and so on back to the first cases. */
function withInfectors(agents: Iterable<number>, { firstInfectedBy }: InfectionLog): Set<number> {
  const found = new Set<number>();
  for (const start of agents)
    for (let agent = start; agent >= 0 && !found.has(agent); agent = firstInfectedBy[agent]) found.add(agent);
  return found;
}

/** A tree of who infected whom, within the crowd of the others. */
function populationScene({ compartment }: EpidemicState, log: InfectionLog): GraphScene {
  const { cases, firstInfectedBy } = log;
  const order = orderAgents(log);
  const stride = Math.ceil(order.length / MAX_DOTS);
  const isCase = (place: number): boolean => place < cases.length;
  // One agent in `stride` gets a dot. Cases are counted by place, and the others by their number, which never changes.
  const dotted = new Set(order.filter((agent, place) => (isCase(place) ? place : agent) % stride === 0));
  // An infector without a dot is still a node, so that the chain through it is drawn.
  const nodeAgents = withInfectors(dotted, log);
  // The layout spreads the crowd evenly if its ids are consecutive. Those of cases may be fractions.
  const idOf = (agent: number): number => agent / stride;
  const createNode = (agent: number, place: number): GraphNode => ({
    id: idOf(agent),
    group: isCase(place) ? CASES_GROUP : CROWD_GROUP,
    name: `Agent ${agent}`,
    state: STYLES[compartment[agent]].label.toLowerCase(),
    style: dotted.has(agent) ? STYLES[compartment[agent]] : undefined,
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
    nodes: order.flatMap((agent, place) => (nodeAgents.has(agent) ? createNode(agent, place) : [])),
    links: [...nodeAgents]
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
