import { choice, number } from '../../../../contract/params.ts';
import { showCoordination } from '../../games/demos.ts';
import { createMean, meanMetric } from '../../shared/runningMean.ts';
import { epsilonGreedyProbabilities, softmax } from '../../shared/actionSelection.ts';
import { discountParam, rlParams } from '../../shared/params.ts';
import { tables } from '../../shared/qTable.ts';
import { defineRlLearner } from '../../shared/rlLearner.ts';
import { clearAgentRows } from '../../shared/tableLayout.ts';
import { activeTeams, teamCount, teamSize } from '../teams.ts';
import { actorRow, type ComaMemory, sampleActor, updateCentralV, updateCounterfactual } from './credit.ts';
import { createCritic } from './critic.ts';
import { creditScene } from './scene.ts';

const params = {
  credit: choice({
    label: 'Credit assignment',
    isDesign: true,
    help: 'The signal that scales each agent’s policy gradient.',
    default: 'counterfactual',
    options: [
      {
        value: 'counterfactual',
        label: 'Counterfactual advantage',
        help: 'Value of the joint action minus its expectation over the agent’s own actions, with the others fixed (COMA).',
      },
      {
        value: 'surprise',
        label: 'Shared TD error',
        help: 'The TD error of a central state-value critic, the same for all agents (central-V).',
      },
    ],
  }),
  actorStep: number({
    label: 'Actor learning rate',
    help: 'Step size of the policy update.',
    default: 0.1,
    min: 0.0001,
    max: 1,
    scale: 'log',
    live: true,
  }),
  criticStep: number({
    label: 'Critic learning rate',
    help: 'Step size of the centralized critic’s update.',
    default: 0.2,
    min: 0.0001,
    max: 1,
    scale: 'log',
    live: true,
  }),
  gamma: discountParam,
  tables: {
    ...tables,
    label: 'Parameter sharing',
    help: 'Whether each agent has its own policy table or all share one.',
  },
  ...rlParams,
};

/** Whether the critic values states only, and all actors follow its TD error. */
const isCentralV = ({ credit }: { credit: string }): boolean => credit === 'surprise';

/**
 * COMA. Each agent has a softmax actor on its own observation, and a centralized critic values the team's
 * joint observation and action. An actor's gradient is scaled by its counterfactual advantage (see
 * `advantage`). Unlike in the paper, the critic is a table trained by one-step SARSA.
 */
export const coma = defineRlLearner<typeof params, ComaMemory>({
  id: 'coma',
  label: 'COMA',
  summary:
    'Counterfactual multi-agent policy gradients: a centralized critic estimates how much each agent’s action contributed to the team reward.',
  words: 'credit assignment, centralized critic, CTDE, MARL, cooperation, reinforcement learning',
  source:
    'Foerster, Farquhar, Afouras, Nardelli & Whiteson, Counterfactual multi-agent policy gradients, AAAI 2018, equation 4; a table for the critic, trained by one-step SARSA.',
  profile: { problem: 'teamGame' },
  demo: {
    topic: 'cooperation',
    tagline: 'Credit each agent with the difference that it made',
    ...showCoordination('coordination', {
      charts: ['environment.optimal', 'learner.creditSize'],
      controls: ['learner.actorStep', 'learner.criticStep', 'learner.credit'],
      pace: 40,
    }),
  },
  quantityName: 'the preference',
  params,
  rules: {
    select: { when: 'Choosing', action: 'Draw an action from the policy’s probabilities.' },
    update: {
      when: 'After a step',
      action: 'Train the team’s critic. Credit your action with how much it beat your alternatives.',
    },
  },
  metrics: [
    meanMetric({
      id: 'creditSize',
      label: 'Credit or blame per action',
      short: 'Credit or blame',
      unit: '',
      help: 'Mean size of the signal that scales an agent’s policy gradient. It fades once the team has settled.',
    }),
  ],
  init({ play, host, values }) {
    const states = play.stateCount();
    const actions = play.actionCount();
    const isShared = values.tables === 'common';
    const teams = teamCount(play, host.n);
    return {
      states,
      actions,
      isShared,
      preference: new Float64Array((isShared ? 1 : host.n) * states * actions),
      critic: createCritic(states, isCentralV(values) ? 1 : actions, teams, teamSize(play, host.n)),
      pending: new Int32Array(teams).fill(-1),
      reward: new Float64Array(teams),
      discount: new Float64Array(teams),
      probabilities: new Float64Array(actions),
      creditSize: createMean(),
    };
  },
  selectAction: sampleActor,
  updateJoint(memory, context, joint, checkValue) {
    const updateTeam = isCentralV(context.values) ? updateCentralV : updateCounterfactual;
    for (const { members, team } of activeTeams(context.play, joint, context.frozen))
      updateTeam(memory, context, joint, members, team, checkValue);
  },
  policy(memory, { exploiting }, agent, state, into) {
    const row = actorRow(memory, agent, state);
    if (exploiting[agent]) epsilonGreedyProbabilities(memory.preference, row, memory.actions, 0, into);
    else softmax(memory.preference, row, memory.actions, 1, into);
  },
  scene: creditScene,
  reset(memory, _context, agent) {
    if (!memory.isShared) clearAgentRows(agent, memory.states * memory.actions, memory.preference);
  },
  resetCentral({ critic, pending }) {
    critic.value.fill(0);
    pending.fill(-1);
  },
  // After an interruption the next step does not follow the pending one.
  interrupt: (memory) => void memory.pending.fill(-1),
});
