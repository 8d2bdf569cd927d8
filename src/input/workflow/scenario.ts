import type { Scenario } from '../../engine/contract/scenario.ts';

/** The settings of an imported workflow. Its width is the number of agents. */
export const WORKFLOW_SCENARIO: Scenario = {
  version: 1,
  seed: 1,
  agents: 4,
  topology: { id: 'complete' },
  network: { id: 'constant' },
  protocol: { id: 'flooding' },
  environment: { id: 'workflow', pattern: 'custom' },
};
