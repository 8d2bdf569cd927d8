/**
 * What the Scaling view measures in a gridworld. Each measure is a quantity to plot against the number of
 * agents, and its `laws` are the curves that may be fitted to it. A mechanism is an explanation that is
 * offered if the curve moves as in `explains` and the mechanism's metric as in `shows`.
 */
import type { Quantity, Scaling } from '../../../../contract/scaling.ts';

const EPISODES: Quantity = { label: 'Episodes needed', unit: '', metric: 'environment.walksToKnow' };

export const gridWorldScaling: Scaling = {
  sizes: [1, 16],
  measures: [
    {
      id: 'steps-to-route',
      label: 'Steps per agent to learn the route',
      unit: '',
      help: 'An agent has learned the route once three episodes in a row are within 1.5 times the shortest path.',
      kind: 'cost',
      compares: 'time',
      metric: 'environment.stepsToKnow',
      set: { 'environment.ends': 'known' },
      until: 'verdict',
      missing: 'the route is not learned in time',
      seeds: 12,
      // Sharing divides the search among the agents, but each must still walk the route itself.
      laws: ['constant', 'inverse', 'diminishing'],
      lawsAgainst: { 'learner.alpha': ['constant', 'inverse'] },
      mechanisms: [
        {
          ...EPISODES,
          text: 'Each agent also learns from the others’ episodes',
          explains: 'falls',
          shows: 'falls',
        },
        {
          ...EPISODES,
          text: 'Each visit corrects only the fraction α of a value’s error',
          explains: 'falls',
          shows: 'falls',
          against: 'learner.alpha',
        },
      ],
    },
    {
      id: 'mean-return',
      label: 'Mean episode return',
      unit: '',
      help: 'Total reward of an episode, averaged over the whole run, including exploration.',
      kind: 'score',
      metric: 'environment.meanReturn',
      laws: [],
      mechanisms: [
        {
          text: 'Random moves lengthen the route, and some end in the cliff',
          explains: 'falls',
          shows: 'rises',
          against: 'learner.epsilon',
          label: 'Cliff falls per 100 episodes',
          unit: '',
          metric: 'environment.falls',
          per: 'environment.episodes',
          isPerAgent: true,
          factor: 100,
        },
      ],
    },
  ],
};
