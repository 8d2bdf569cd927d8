// The rules of the epidemics in words, and what the network shows of who infected whom.

import type { Channel } from '../../../contract/channel.ts';
import type { AlgorithmRule, Glyph } from '../../../contract/explanation.ts';
import { degree } from '../../../contract/graph.ts';
import { hasSeenAny } from '../shared/seenSet.ts';
import { type EpidemicState, REMOVED, SUSCEPTIBLE } from './compartments.ts';

const INFECTION_RULES = {
  infect: { when: 'A contact reaches you while susceptible', action: 'Become infected.' },
  ignore: { when: 'A contact reaches you in any other state', action: 'Nothing happens.' },
} satisfies Record<string, AlgorithmRule>;

const TRANSMISSION_RULES = {
  contact: { when: 'You are infected', action: 'Contact a random neighbour, β times a second on average.' },
  ...INFECTION_RULES,
} satisfies Record<string, AlgorithmRule>;

export const SIR_RULES = {
  ...TRANSMISSION_RULES,
  recover: { when: 'The infectious period ends', action: 'Recover, and stay immune.' },
} satisfies Record<string, AlgorithmRule>;

export const SIS_RULES = {
  ...TRANSMISSION_RULES,
  recover: { when: 'The infectious period ends', action: 'Become susceptible again.' },
} satisfies Record<string, AlgorithmRule>;

export const REED_FROST_RULES = {
  contact: {
    when: 'A round begins while you are infected',
    action: 'Contact each neighbour with the transmission probability.',
  },
  recover: { when: 'After that one round', action: 'Recover, and stay immune.' },
  ...INFECTION_RULES,
} satisfies Record<string, AlgorithmRule>;

/** In a larger network, the lines of transmission would cover the agents. */
const MAX_GLYPH_AGENTS = 200;

const isTraced = ({ infectionLog, compartment }: EpidemicState): boolean =>
  infectionLog !== null && compartment.length <= MAX_GLYPH_AGENTS;

export const transmissionGlyph: Glyph<EpidemicState> = {
  kind: 'links',
  label: 'Who infected whom',
  colour: 'ochre',
  isDirected: true,
  applies: isTraced,
  read: ({ compartment, infectionLog }, _host, _values, agent) =>
    infectionLog && compartment[agent] !== SUSCEPTIBLE ? [infectionLog.infectedBy[agent]] : [],
};

export const timesInfectedGlyph: Glyph<EpidemicState> = {
  kind: 'number',
  label: 'Times infected',
  applies: isTraced,
  read: ({ infectionLog }, _host, _values, agent) => infectionLog?.timesInfected[agent],
};

export const generationGlyph: Glyph<EpidemicState> = {
  kind: 'number',
  label: 'Generation',
  applies: isTraced,
  read: ({ compartment, infectionLog }, _host, _values, agent) =>
    compartment[agent] === SUSCEPTIBLE ? undefined : infectionLog?.generation[agent],
};

export const attemptsGlyph: Glyph<EpidemicState> = {
  kind: 'pips',
  label: 'One try per neighbour, filled if it infected',
  applies: isTraced,
  read({ compartment, infectionLog }, { graph }, _values, agent) {
    if (!infectionLog || compartment[agent] !== REMOVED) return undefined;
    const successes = infectionLog.infectedBy.filter((source) => source === agent).length;
    return [successes, degree(graph, agent)];
  },
};

/** The index of this category in `reinfectionChannel`. The two before it are the compartments. */
const SUSCEPTIBLE_AGAIN = 2;

/** The compartments of SIS, with the susceptible agents split by whether they have been infected. */
export const reinfectionChannel: Channel<EpidemicState> = {
  id: 'history',
  label: 'Infection history',
  categories: ['never infected', 'infected', 'susceptible again'],
  colours: ['grey', 'ochre', 'paleBlue'],
  read: ({ compartment, seen }) =>
    compartment.map((state, agent) =>
      state === SUSCEPTIBLE && hasSeenAny(seen, agent) ? SUSCEPTIBLE_AGAIN : state,
    ),
};
