import { integer, number, text } from '../../contract/params.ts';
import { definePopulation } from '../../contract/population.ts';
import { listIndices } from '../../contract/share.ts';
import { drawSkill, skillDistributionParam } from './distributions.ts';
import { commonTraitParams, createTraits, installTraits } from './commonTraits.ts';

const params = {
  experts: integer({
    label: 'Experts',
    help: 'Number of experts. The other agents are novices.',
    default: 2,
    min: 0,
    max: 100,
    countsAgents: 'all',
    needs: 'work',
  }),
  named: text({
    label: 'Specific experts',
    help: 'Agents separated by commas, such as 0, 3. If any of them exist, they are the only experts.',
    refersToAgents: true,
    default: '',
    maxLength: 200,
    needs: 'work',
  }),
  expertSkill: number({
    label: 'Expert skill',
    help: 'Mean skill of experts.',
    default: 0.85,
    min: 0,
    max: 1,
    step: 0.01,
    needs: 'skilledWork',
  }),
  noviceSkill: number({
    label: 'Novice skill',
    help: 'Mean skill of novices.',
    default: 0.5,
    min: 0,
    max: 1,
    step: 0.01,
    needs: 'skilledWork',
  }),
  law: { ...skillDistributionParam, default: 'constant' as const },
  deviation: number({
    label: 'Within-class spread',
    help: 'Standard deviation of skill between agents of one class.',
    default: 0.05,
    min: 0,
    max: 0.5,
    step: 0.01,
    when: { key: 'law', is: ['normal', 'uniform', 'lognormal', 'exponential'] },
    needs: 'skilledWork',
  }),
  expertSpeed: number({
    label: 'Expert speed',
    help: 'Working speed of an expert relative to a novice.',
    default: 1,
    min: 0.1,
    max: 10,
    scale: 'log',
    needs: 'timedWork',
  }),
  kinds: integer({
    label: 'Skill types',
    help: 'Number of types of work. Each class is equally skilled at all of them.',
    default: 1,
    min: 1,
    max: 16,
    needs: 'skilledWork',
  }),
  ...commonTraitParams,
};

/** Unless they are named, the experts are chosen at random, so that an orchestrator is no more likely to be one than a worker. */
export const classes = definePopulation<typeof params, Uint8Array>({
  id: 'classes',
  label: 'Experts and novices',
  summary: 'A few experts among novices: two classes of skill and speed.',
  listing: { tagline: 'A few skilled agents among many weaker ones' },
  words: 'junior, senior, strong and weak models, mixed team',
  source:
    'Juries of unequal competence: Nitzan & Paroush, Optimal decision rules in uncertain dichotomous choice situations, 1982.',
  params,
  profile: { actsThrough: ['skilledWork'] },
  channels: [
    {
      id: 'class',
      label: 'Class',
      categories: ['novice', 'expert'],
      colours: ['grey', 'blue'],
      read: (isExpert) => isExpert,
    },
  ],
  init(host, values) {
    const { n, moduleRandom } = host;
    const { kinds } = values;
    const traits = createTraits(host, values, kinds);
    const isExpert = new Uint8Array(n);
    const named = listIndices(n, values.named);
    const experts = named.length > 0 ? named : moduleRandom.sample(n, Math.min(n, values.experts));
    for (const agent of experts) isExpert[agent] = 1;
    for (let agent = 0; agent < n; agent++) {
      const mean = isExpert[agent] ? values.expertSkill : values.noviceSkill;
      for (let kind = 0; kind < kinds; kind++)
        traits.skill[agent * kinds + kind] = drawSkill(
          host.chance.at(agent),
          values.law,
          mean,
          values.deviation,
        );
      if (isExpert[agent]) traits.speed[agent] = values.expertSpeed;
    }
    installTraits(host, traits);
    return isExpert;
  },
});
