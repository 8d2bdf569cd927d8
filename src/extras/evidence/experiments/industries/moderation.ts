// In the cascade click model, a visitor reads a feed from the top and clicks the first item that attracts them.
// CascadeUCB1 learns from those clicks which items to show. The parameter `visits` is a rate per second.

import { pow } from '../../../../engine/math/index.ts';
import type { ModerationState } from '../../../../engine/modules/environments/industries/moderation/state.ts';
import { layerState } from '../../layerState.ts';
import { caseDefaults, industryScenario } from './run.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import type { Experiment } from '../../types.ts';
import { runFor } from '../../simulation.ts';

const ATTRACTION = 0.3;
const SLOTS = 5;
const RANDOM_RANKING = 'chance';
const CASCADE_UCB1 = 'explore';

const stateAfter = (scenario: Scenario, seconds: number): ModerationState =>
  layerState<ModerationState>(runFor(scenario, seconds), 'environment');

/** The cascade click model and the convergence of CascadeUCB1. */
export const moderationCases: readonly Experiment[] = [
  {
    ...caseDefaults,
    id: 'domains-cascade-clicks-by-slot',
    scenario: { slots: SLOTS, appeal: ATTRACTION, visits: 200_000 },
    metric: 'share of visits that click at slots 1 to 5 (%)',
    expected: Array.from({ length: SLOTS }, (_, slot) => 100 * ATTRACTION * pow(1 - ATTRACTION, slot)),
    tol: { type: 'abs', value: 0.4 },
    source: 'Craswell, Zoeter, Taylor & Ramsey, WSDM 2008, cascade model, equation 6: r_i Π_(j<i)(1 − r_j).',
    run: ({ seed }) => {
      const environment = {
        id: 'moderation',
        // Without skew, every item is as attractive as the top one.
        skew: 0,
        top: ATTRACTION,
        badShare: 0,
        slots: SLOTS,
        visits: 1000,
        uploads: 0,
        ranking: RANDOM_RANKING,
        reviewFrom: 1,
      };
      const scenario = industryScenario(environment, 2, seed);
      const { clicksBySlot, visits } = stateAfter(scenario, 200);
      return { value: Array.from(clicksBySlot, (clicks) => (100 * clicks) / visits), reps: visits, scenario };
    },
  },
  {
    ...caseDefaults,
    id: 'domains-cascade-feed-finds-best',
    scenario: { items: 20, slots: 4, ranking: 'CascadeUCB1', visits: 1_200_000 },
    metric: 'click-through rate relative to the best four items, in the second half of the run',
    expected: 0.95,
    tol: { type: 'ge', value: 0.95 },
    kind: 'theorem',
    source:
      'Kveton, Szepesvári, Wen & Ashkan, Cascading bandits, ICML 2015, theorem 2: regret of CascadeUCB1 grows as the logarithm of visits.',
    run: ({ seed }) => {
      const environment = {
        id: 'moderation',
        catalogue: 20,
        slots: 4,
        top: 0.6,
        badShare: 0,
        visits: 2000,
        uploads: 0,
        ranking: CASCADE_UCB1,
        reviewFrom: 1,
      };
      const scenario = industryScenario(environment, 2, seed);
      const halfway = stateAfter(scenario, 300);
      const final = stateAfter(scenario, 600);
      const best = [...final.attraction].sort((a, b) => b - a).slice(0, 4);
      const optimalClickRate = 1 - best.reduce((noClick, attraction) => noClick * (1 - attraction), 1);
      const visits = final.visits - halfway.visits;
      return {
        value: (final.clicks - halfway.clicks) / visits / optimalClickRate,
        reps: visits,
        scenario,
        reading:
          'By the theorem the ratio goes to 1 as visits grow; the threshold of 0.95 after 600,000 visits is this project’s choice.',
      };
    },
  },
];
