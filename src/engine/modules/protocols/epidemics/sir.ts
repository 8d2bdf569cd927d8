import { REMOVED } from './compartments.ts';
import { sirDemo } from './demos.ts';
import { createMarkovEpidemic } from './markov.ts';

/** The general stochastic epidemic: susceptible → infective → removed. The dynamics are in markov.ts. */
export const sir = createMarkovEpidemic({
  id: 'sir',
  label: 'SIR epidemic',
  summary:
    'Susceptible, infected, recovered: agents infect their contacts and then become immune, so the outbreak ends.',
  words: 'compartmental model, Kermack-McKendrick, contagion, virus, disease, pandemic, herd immunity',
  source:
    'Kermack & McKendrick 1927; Andersson & Britton, Stochastic Epidemic Models and Their Statistical Analysis, 2000, chapter 2.',
  profile: { purpose: 'epidemic' },
  demo: sirDemo,
  nextCompartment: REMOVED,
});
