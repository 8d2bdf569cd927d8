import { integer, number } from '../../contract/params.ts';
import { definePopulation } from '../../contract/population.ts';
import { drawSkill, skillDistributionParam } from './distributions.ts';
import { commonTraitParams, createTraits, installTraits } from './commonTraits.ts';

const params = {
  mean: number({
    label: 'Mean skill',
    help: 'Average skill over the agents.',
    default: 0.6,
    min: 0,
    max: 1,
    step: 0.01,
    needs: 'skilledWork',
  }),
  deviation: number({
    label: 'Skill spread',
    help: 'Standard deviation of skill between agents; skill stays between 0 and 1.',
    default: 0.15,
    min: 0,
    max: 0.5,
    step: 0.01,
    needs: 'skilledWork',
  }),
  // Skills are drawn before speeds, so their law and number decide which speeds the agents get.
  law: { ...skillDistributionParam, needs: 'work' as const },
  kinds: integer({
    label: 'Skill types',
    help: 'Number of types of work. An agent’s skill is drawn independently for each.',
    default: 1,
    min: 1,
    max: 16,
    needs: 'work',
  }),
  models: integer({
    label: 'Distinct agents',
    words: 'copies, clones, diversity, models',
    help: 'Number of distinct agent profiles. The other agents are copies. 0 makes every agent distinct.',
    default: 0,
    min: 0,
    max: 100,
    countsAgents: 'all',
    needs: 'work',
  }),
  speedSigma: number({
    label: 'Speed spread',
    help: 'Standard deviation of log speed. 0 makes all agents equally fast.',
    default: 0.2,
    min: 0,
    max: 1,
    step: 0.05,
    needs: 'timedWork',
  }),
  ...commonTraitParams,
};

/**
 * Each skill is drawn from the chosen distribution and speed from a log-normal one. If `models` is set, only
 * that many agents are drawn and the rest are copies of them.
 */
export const spread = definePopulation<typeof params, null>({
  id: 'spread',
  label: 'Heterogeneous',
  summary: 'Skill and speed vary randomly between agents, and optionally between types of work.',
  listing: { tagline: 'Skill and speed vary at random' },
  words: 'heterogeneity, skill diversity, unequal, talent',
  source:
    'Normal ability and log-normal speed; van der Linden, A hierarchical framework for modeling speed and accuracy, Psychometrika 72, 2007.',
  params,
  profile: { actsThrough: ['skilledWork', 'timedWork'] },
  init(host, values) {
    const { kinds, models } = values;
    const traits = createTraits(host, values, kinds);
    for (let agent = 0; agent < host.n; agent++) {
      if (models > 0 && agent >= models) {
        const original = agent - models;
        traits.skill.copyWithin(agent * kinds, original * kinds, (original + 1) * kinds);
        traits.speed[agent] = traits.speed[original];
        continue;
      }
      for (let kind = 0; kind < kinds; kind++)
        traits.skill[agent * kinds + kind] = drawSkill(
          host.chance.at(agent),
          values.law,
          values.mean,
          values.deviation,
        );
      traits.speed[agent] = host.chance.at(agent).logNormal(0, values.speedSigma);
    }
    installTraits(host, traits);
    return null;
  },
});
