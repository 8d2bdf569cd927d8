import type { AlgorithmRule } from '../../../contract/explanation.ts';
import type { Scaling } from '../../../contract/scaling.ts';

const TRANSMISSION_RULES = {
  contact: { when: 'You are infected', action: 'Contact a random neighbour, β times a second on average.' },
  infect: { when: 'A contact reaches you while susceptible', action: 'Become infected.' },
  ignore: { when: 'A contact reaches you in any other state', action: 'Nothing happens.' },
} satisfies Record<string, AlgorithmRule>;

export const SIR_RULES = {
  ...TRANSMISSION_RULES,
  recover: { when: 'The infectious period ends', action: 'Recover, and stay immune.' },
} satisfies Record<string, AlgorithmRule>;

export const SIS_RULES = {
  ...TRANSMISSION_RULES,
  recover: { when: 'The infectious period ends', action: 'Become susceptible again.' },
} satisfies Record<string, AlgorithmRule>;

const oneOutbreak = { set: { 'environment.limit': 1 }, until: 'verdict' } as const;

/** An outbreak with immunity rarely reaches everyone, so the measures of a broadcast do not apply. */
export const outbreakScaling = (): Scaling => ({
  isExclusive: true,
  sizes: [64, 1024],
  measures: [
    {
      id: 'final-size',
      label: 'Final size',
      unit: '%',
      help: 'Percentage of agents that have been infected when the outbreak ends.',
      kind: 'score',
      better: 'less',
      metric: 'protocol.removed',
      breakdown: 'message-outcomes',
      ...oneOutbreak,
    },
    {
      id: 'duration',
      label: 'Duration of the outbreak',
      unit: 's',
      help: 'Time until no agent is infected.',
      kind: 'time',
      metric: 'world.seconds',
      breakdown: 'message-outcomes',
      ...oneOutbreak,
    },
  ],
});
