/**
 * Makes a user's program a learner module. In each step it calls every agent's `act` handler, performs the actions
 * in the reinforcement learning environment (`host.play`), and passes the rewards to the `learn` handlers.
 */
import type { Host } from '../../../engine/contract/host.ts';
import type { Metric } from '../../../engine/contract/metric.ts';
import type { Play } from '../../../engine/contract/play.ts';
import type { ProgramModule } from '../../../engine/contract/program.ts';
import type { Resumable } from '../../../engine/contract/resumable.ts';
import { ratio } from '../../../engine/math/ratio.ts';
import { rlParams } from '../../../engine/modules/learners/shared/params.ts';
import { reinforcementScaling } from '../../../engine/modules/learners/shared/scaling.ts';
import { sharingSlots } from '../../../engine/modules/learners/shared/sharing.ts';
import { EFFECT, EVENT } from '../abi.ts';
import type { ReservedNames } from '../declaration.ts';
import { ProgramError } from '../programError.ts';
import { createCommonModule } from './common.ts';
import { Dispatcher, type EffectHandler } from './dispatcher.ts';
import { requireBody, requireIndex } from './effects.ts';
import { type CompiledProgram, createProgramState, type ProgramState } from './state.ts';

interface LearnerState extends ProgramState {
  steps: number;
  actionCount: number;
  totalReward: number;
  /** -1 for an agent that did not act in the latest step. */
  actions: Int32Array;
  /** By agent, the bodies that it shares at the end of this step. */
  outbox: Map<number, string[]>;
}

/** The most calls of `me.share` by one agent in one step. Their bodies travel together as one update. */
const MAX_SHARES_PER_STEP = 10;
const NO_ENVIRONMENT =
  'A learner program needs an environment with actions and rewards. Choose a bandit, game or gridworld.';

const builtInParams = { roundSeconds: rlParams.roundSeconds, rounds: rlParams.rounds };

const builtInMetrics: readonly Metric<LearnerState>[] = [
  {
    id: 'meanReward',
    label: 'Mean reward',
    unit: '',
    help: 'Mean reward per step since the start, over all agents.',
    better: 'more',
    primary: true,
    count: ({ actionCount }) => actionCount,
    read: ({ totalReward, actionCount }) => ratio(totalReward, actionCount),
  },
  {
    id: 'rounds',
    label: 'Steps',
    unit: '',
    help: 'Environment steps so far. All agents act once per step.',
    axis: 'round',
    axisNoun: 'step',
    read: ({ steps }) => steps,
  },
];

export const LEARNER_NAMES: ReservedNames = {
  params: Object.keys(builtInParams),
  metrics: builtInMetrics.map(({ id }) => id),
};

const applyEffect: EffectHandler<LearnerState> = (state, host, { kind, a, text }, { agent }) => {
  if (kind === EFFECT.action) state.actions[agent] = requireIndex('action', a, host.play?.actionCount() ?? 0);
  if (kind !== EFFECT.share) return;
  const bodies = state.outbox.get(agent) ?? [];
  if (bodies.push(requireBody(text)) > MAX_SHARES_PER_STEP)
    throw new ProgramError(`me.share is called more than ${MAX_SHARES_PER_STEP} times in one step.`);
  state.outbox.set(agent, bodies);
};

function* takeStep(
  dispatcher: Dispatcher<LearnerState>,
  state: LearnerState,
  host: Host,
  play: Play,
): Resumable {
  const { n, alive } = host;
  const { actions } = state;
  // Each agent's observation. It is negative for an agent that does not act, such as a crashed one.
  const seen = Int32Array.from(alive, (isRunning, agent) => (isRunning ? play.observe(agent) : -1));
  const rewards = new Float64Array(n);
  const ended = new Uint8Array(n);
  actions.fill(-1);
  for (let agent = 0; agent < n; agent++) {
    // The handler's choice comes back as an effect, which `applyEffect` writes to `actions`.
    if (seen[agent] >= 0) dispatcher.dispatch(state, host, { event: EVENT.act, agent, index: seen[agent] });
    yield;
  }
  if (state.hasFailed) return;
  play.step(actions, rewards, ended);
  state.steps += 1;
  for (let agent = 0; agent < n; agent++) {
    if (actions[agent] < 0) continue;
    // `next` is -1 after a true end. If a time limit cut the episode short, it is the state that had been reached.
    const next = ended[agent] ? (play.truncatedState?.(agent) ?? -1) : play.observe(agent);
    const step = { seen: seen[agent], action: actions[agent], reward: rewards[agent], next, done: next < 0 };
    state.actionCount += 1;
    state.totalReward += rewards[agent];
    dispatcher.callHook(state, host, agent, 'learn', JSON.stringify(step));
    yield;
  }
}

function* sendShares(state: LearnerState, host: Host): Resumable {
  const { outbox } = state;
  state.outbox = new Map();
  for (const [agent, bodies] of outbox) {
    if (host.alive[agent])
      host.share(agent, host.items.create(agent, Object.freeze(bodies), bodies.join('').length));
    yield;
  }
}

export function createLearner(program: CompiledProgram): ProgramModule<LearnerState> {
  const dispatcher = new Dispatcher(program, applyEffect);
  const common = createCommonModule(dispatcher);
  return {
    ...common,
    params: { ...common.params, ...builtInParams },
    metrics: [...builtInMetrics, ...common.metrics],
    // A program may link its agents in any way.
    scaling: (values, scenario) => reinforcementScaling(values, scenario),
    roundSeconds: (values) => Number(values.roundSeconds),
    paceSeconds: (values) => 4 * Number(values.roundSeconds),
    // How many shared updates the engine keeps at once. A program needs as many as a learner that shares experience.
    slots: ({ roundSeconds }, ...rest) =>
      sharingSlots(
        { roundSeconds, shares: program.members.has('share') ? 'experience' : 'nothing' },
        ...rest,
      ),
    warnings: (host) => (host.play ? [] : [NO_ENVIRONMENT]),

    init: (host) => ({
      ...createProgramState(program, host),
      steps: 0,
      actionCount: 0,
      totalReward: 0,
      actions: new Int32Array(host.n).fill(-1),
      outbox: new Map(),
    }),
    *round(state, host, { rounds }) {
      // 0 rounds means no limit.
      if (!host.play || (rounds !== 0 && state.steps >= Number(rounds))) return;
      yield* takeStep(dispatcher, state, host, host.play);
      yield* sendShares(state, host);
    },
    /** An agent has received the update with the index `slot`, which holds what another agent shared. */
    learned(state, host, _values, agent, slot) {
      const bodies = host.items.bodies[slot];
      const origin = host.items.origin[slot];
      if (agent === origin || !Array.isArray(bodies)) return;
      for (const body of bodies) dispatcher.callHook(state, host, agent, 'onShare', `${body},${origin}`);
    },
    verdict: ({ steps }, _host, { rounds }) =>
      rounds !== 0 && steps >= Number(rounds)
        ? { state: 'done', text: `All ${steps} steps are done.` }
        : null,
  };
}
