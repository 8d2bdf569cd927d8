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
    needs: 'skilledWork',
  }),
  own: number({
    label: 'Skill in specialty',
    help: 'A specialist’s skill at its own type of work.',
    default: 0.85,
    min: 0,
    max: 1,
    step: 0.01,
    needs: 'skilledWork',
  }),
  foreign: number({
    label: 'Skill outside specialty',
    help: 'A specialist’s skill at all other types of work.',
    default: 0.35,
    min: 0,
    max: 1,
    step: 0.01,
    needs: 'skilledWork',
  }),
  generalists: number({
    label: 'Generalists',
    compareNotes: [
      {
        lists: ['architecture'],
        text: 'Would be one specialist',
        when: [
          { key: 'agents', is: [1] },
          { key: 'population.generalists', not: 1 },
        ],
        isUnranked: true,
      },
    ],
    help: 'Percentage of agents with equal skill at every type of work and the same total skill as a specialist.',
    default: 0,
    min: 0,
    max: 1,
    percent: true,
    step: 0.05,
    needs: 'skilledWork',
  }),
  ...commonTraitParams,
};

/** The categories of the Specialty channel: "all" for a generalist, then a letter for each type of work. */
const specialtyLabels = ['all', ...Array.from('ABCDEFGHIJKLMNOP')];

/** The index in `specialtyLabels` of an agent with these skills. */
function specialtyCategory(skills: Float64Array): number {
  const best = skills.indexOf(Math.max(...skills));
  const isGeneralist = skills.every((skill) => skill === skills[best]);
  return isGeneralist ? 0 : 1 + best;
}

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
  profile: { actsThrough: ['skilledWork'] },
  channels: [
    {
      id: 'field',
      label: 'Specialty',
      categories: specialtyLabels,
      read: (_state, { n, traits }, { kinds }) =>
        perAgent({ n }, (agent) =>
          specialtyCategory(traits.skill.subarray(agent * kinds, (agent + 1) * kinds)),
        ),
    },
  ],
  // For the Scaling view: a cause that it may name if the success rate rises with the team's size.
  scaling({ kinds, generalists }, { architecture }) {
    const assignsStepsBySkill = architecture?.giving === 'skill';
    if (generalists > 0 || !assignsStepsBySkill) return {};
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
      // Marks the size with one worker for each skill, plus the orchestrator, which does no steps.
      thresholds: { agents: { at: kinds + 1, label: 'All skills present' } },
    };
  },
  init(host, values) {
    const { kinds, own, foreign } = values;
    const traits = createTraits(host, values, kinds);
    const generalists = new Set(host.moduleRandom.sample(host.n, Math.round(values.generalists * host.n)));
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
