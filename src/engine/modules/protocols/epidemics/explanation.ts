import type { Channel } from '../../../contract/channel.ts';
import type { AlgorithmRule, Glyph } from '../../../contract/explanation.ts';
import { hasSeenAny } from '../shared/seenSet.ts';
import { type EpidemicState, SUSCEPTIBLE } from './compartments.ts';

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

export const glyphs: Glyph<EpidemicState>[] = [
  {
    kind: 'links',
    label: 'Who infected whom',
    colour: 'ochre',
    isDirected: true,
    applies: ({ infectedBy }) => infectedBy.length > 0,
    read: ({ compartment, infectedBy }, _host, _values, agent) =>
      compartment[agent] === SUSCEPTIBLE ? [] : [infectedBy[agent]],
  },
];

export const timesInfectedGlyph: Glyph<EpidemicState> = {
  kind: 'number',
  label: 'Times infected',
  applies: ({ timesInfected }) => timesInfected.length > 0,
  read: ({ timesInfected }, _host, _values, agent) => timesInfected[agent],
};

/** The compartments of SIS, with the susceptible agents split by whether they have been infected. */
export const reinfectionChannel: Channel<EpidemicState> = {
  id: 'history',
  label: 'Infection history',
  categories: ['never infected', 'infected', 'susceptible again'],
  colours: ['grey', 'ochre', 'paleBlue'],
  read: ({ compartment, seen }) =>
    compartment.map((state, agent) => (state === SUSCEPTIBLE && hasSeenAny(seen, agent) ? 2 : state)),
};
