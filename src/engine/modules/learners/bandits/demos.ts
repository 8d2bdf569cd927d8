import type { DemoView } from '../../../contract/demo.ts';
import type { Value } from '../../../contract/params.ts';
import { showScene } from '../shared/demos.ts';

/** The title of the bandit's picture of the whole group. */
export const ALL_AGENTS = 'Agents on each arm';

/**
 * The scenario and view of a bandit learner's demo: 8 agents on four arms, slow enough to follow single
 * pulls. `values` overrides parameters of the bandit environment.
 */
export const showBandit = (
  values: Readonly<Record<string, Value>>,
  view: Partial<DemoView> & Pick<DemoView, 'controls'>,
): ReturnType<typeof showScene> =>
  showScene(
    8,
    { id: 'bandit', arms: [[0.2, 0.5, 0.8, 0.35]], ...values },
    {
      panel: ALL_AGENTS,
      charts: ['environment.optimal', 'environment.regret'],
      pace: 8,
      window: 15,
      ...view,
    },
  );
