import { perAgent } from '../../contract/channel.ts';
import { integer, number } from '../../contract/params.ts';
import { definePopulation } from '../../contract/population.ts';
import type { Mechanism } from '../../contract/scaling.ts';
import { commonTraitParams, createTraits, installTraits } from './commonTraits.ts';

const params = {
  kinds: integer({
    label: 'Skill types',
    help: 'Number of types of work.',
    default: 3,
    min: 1,
    max: 16,
  }),
  own: number({
    label: 'Skill in specialty',
    help: 'A specialist’s skill at its own type of work.',
    default: 0.85,
    min: 0,
    max: 1,
    step: 0.01,
  }),
  foreign: number({
    label: 'Skill outside specialty',
    help: 'A specialist’s skill at all other types of work.',
    default: 0.35,
    min: 0,
    max: 1,
    step: 0.01,
  }),
  generalists: number({
    label: 'Generalists',
    help: 'Percentage of agents with equal skill at every type of work and the same total skill as a specialist.',
    default: 0,
    min: 0,
    max: 1,
    percent: true,
    step: 0.05,
  }),
  ...commonTraitParams,
};

/** Labels of the Specialty channel. Generalists are shown as "all". */
const specialtyLabels = ['all', ...Array.from('ABCDEFGHIJKLMNOP')];

/** Specialties are assigned round-robin. A random share of the agents are generalists instead. */
export const specialists = definePopulation<typeof params, null>({
  id: 'specialists',
  label: 'Specialists',
  summary: 'Each agent is good at one kind of work and poor at the others.',
  listing: { tagline: 'Each is good at one kind of work only' },
  words: 'specialization, experts, roles, professions, division of labour',
  source:
    'Division of labour by competence; Gerkey & Matarić, A formal analysis of task allocation, IJRR 23(9), 2004.',
  params,
  channels: [
    {
      id: 'field',
      label: 'Specialty',
      categories: specialtyLabels,
      read: (_state, { n, traits }, { kinds }) =>
        perAgent({ n }, (agent) => {
          const skill = traits.skill.subarray(agent * kinds, (agent + 1) * kinds);
          const best = skill.indexOf(Math.max(...skill));
          // Category 0 is a generalist, and the specialties follow it.
          return skill.every((value) => value === skill[best]) ? 0 : 1 + best;
        }),
    },
  ],
  scaling({ kinds, generalists }, { architecture }) {
    if (generalists > 0 || architecture?.giving !== 'skill') return {};
    const mechanism: Mechanism = {
      text: `A larger team is more likely to have a free worker with the right one of the ${kinds} skills`,
      explains: 'rises',
      shows: 'falls',
      label: 'Wrong steps',
      unit: '%',
      metric: 'environment.stepsRight',
      subtractFrom: 100,
    };
    return {
      refine: { success: { mechanisms: [mechanism] } },
      // The orchestrator does no steps.
      thresholds: { agents: { at: kinds + 1, label: 'All skills present' } },
    };
  },
  init(host, values) {
    const { kinds, own, foreign } = values;
    const traits = createTraits(host, values, kinds);
    const generalists = new Set(host.dice.sample(host.n, Math.round(values.generalists * host.n)));
    const generalistSkill = (own + (kinds - 1) * foreign) / kinds;
    for (let agent = 0; agent < host.n; agent++)
      for (let kind = 0; kind < kinds; kind++) {
        const specialistSkill = agent % kinds === kind ? own : foreign;
        traits.skill[agent * kinds + kind] = generalists.has(agent) ? generalistSkill : specialistSkill;
      }
    installTraits(host, traits);
    return null;
  },
});
