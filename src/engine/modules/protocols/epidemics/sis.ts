import { SUSCEPTIBLE } from './compartments.ts';
import { sisDemo } from './demos.ts';
import { createMarkovEpidemic } from './markov.ts';

/** An epidemic without immunity: susceptible → infective → susceptible. The dynamics are in markov.ts. */
export const sis = createMarkovEpidemic({
  id: 'sis',
  label: 'SIS epidemic',
  summary:
    'Susceptible, infected, susceptible: recovery gives no immunity, so above a threshold the infection persists.',
  words: 'endemic, epidemic threshold, contact process, contagion, virus, disease, pandemic',
  source:
    'Weiss & Dishon 1971; Andersson & Britton, Stochastic Epidemic Models and Their Statistical Analysis, 2000, section 8.2.',
  profile: { purpose: 'epidemic' },
  demo: sisDemo,
  nextCompartment: SUSCEPTIBLE,
});
