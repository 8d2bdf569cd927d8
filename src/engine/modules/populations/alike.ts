import { number } from '../../contract/params.ts';
import { definePopulation } from '../../contract/population.ts';
import { commonTraitParams, createTraits, installTraits } from './commonTraits.ts';

const params = {
  skill: number({
    label: 'Skill',
    words: 'capability, smarter model, hallucination',
    help: 'Capability on the same scale as task difficulty. When the two are equal, a step succeeds 50% of the time.',
    default: 0.6,
    min: 0,
    max: 1,
    step: 0.01,
    needs: 'skilledWork',
  }),
  ...commonTraitParams,
};

/** Every agent gets the same skill level for a single skill type. The other traits come from the common parameters. */
export const alike = definePopulation<typeof params, null>({
  id: 'alike',
  label: 'Homogeneous',
  summary: 'All agents have the same skill at every type of work.',
  listing: { tagline: 'Everyone has the same skill and speed' },
  words: 'identical agents, uniform population',
  source: 'The homogeneous team; the baseline of arXiv:2512.08296.',
  params,
  profile: { actsThrough: ['skilledWork'] },
  init(host, values) {
    const traits = createTraits(host, values, 1);
    traits.skill.fill(values.skill);
    installTraits(host, traits);
    return null;
  },
});
