import type { Host } from '../../../contract/host.ts';
import { defineLearner, type Learner } from '../../../contract/learner.ts';
import type { Params, ValuesOf } from '../../../contract/params.ts';
import { atOnce, isResumable, resultOf, type Resumable } from '../../../contract/resumable.ts';
import type { Scene } from '../../../contract/scene.ts';
import { rlActions } from './agentActions.ts';
import { type Context, createTransition, type RlAlgorithm } from './algorithm.ts';
import { rlChannels } from './channels.ts';
import { checkUpdate } from './divergence.ts';
import { createRlGlyphs, reportSelection } from './explanation.ts';
import { createRlMetrics, type PolicyReader } from './metrics.ts';
import { clearSighting, observe } from './observationSharing.ts';
import { commonValues, type RlParams } from './params.ts';
import { countPeerUpdates } from './peerCounts.ts';
import { markPeerLessons } from './peerLessons.ts';
import { createPolicyView, readJointValues } from './policyView.ts';
import { SHARING_RULES } from './rules.ts';
import { reinforcementScaling } from './scaling.ts';
import type { SharedItem } from './sharedItems.ts';
import { applySharedItem, clearOutbox, queueTransition, shareWithPeers, sharingSlots } from './sharing.ts';
import { createRlState, type RlState } from './state.ts';
import { prosocialRewards } from './traits.ts';

/** Agents that select an action or learn between two yields. */
const AGENTS_PER_CHUNK = 16;

const missingEnvironmentWarning = (label: string): string =>
  `${label} needs an environment with actions and rewards. Choose a bandit, game or gridworld, or a supervised learner such as FedAvg for a dataset.`;

/**
 * Builds a learner module from a reinforcement learning algorithm. In each round all agents select an action,
 * the environment takes one joint step, and all agents update. Then they share experience, if that is turned
 * on, through whichever protocol the scenario uses.
 */
export function defineRlLearner<P extends RlParams & Params, M>(
  algorithm: RlAlgorithm<P, M>,
): Learner<P, RlState<M>> {
  type V = ValuesOf<P>;

  /** Null if the environment has no actions and rewards. */
  const createContext = (state: RlState<M>, host: Host, values: V): Context<V> | null =>
    host.play === null
      ? null
      : {
          play: host.play,
          host,
          values,
          time: state.time,
          actions: state.actions,
          frozen: state.frozen,
          exploiting: state.exploiting,
          resetAt: state.resetAt,
        };

  function selectActions(state: RlState<M>, memory: M, context: Context<V>, from: number): void {
    const { host, play, time } = context;
    const { alive, log } = host;
    const scratch = log && new Float64Array(play.actionCount());
    const to = Math.min(host.n, from + AGENTS_PER_CHUNK);
    for (let agent = from; agent < to; agent++) {
      const observation = alive[agent] ? observe(state.peerSightings, play, agent, time) : -1;
      state.observations[agent] = observation;
      state.actions[agent] =
        observation < 0 ? -1 : algorithm.selectAction(memory, context, agent, observation);
      if (scratch && observation >= 0)
        reportSelection(algorithm, memory, context, agent, observation, scratch);
    }
  }

  /** Also writes each agent's next state into `nextStates`, unless that is null. */
  function updateAgents(
    state: RlState<M>,
    memory: M,
    context: Context<V>,
    learningRewards: Float64Array,
    nextStates: Int32Array | null,
    from: number,
  ): void {
    const { host, values, play, time } = context;
    const {
      actions,
      rewards,
      done,
      observations,
      totalReward,
      stepCounts,
      actionCounts,
      frozen,
      peerSightings,
    } = state;
    const { shares } = commonValues(values);
    const to = Math.min(host.n, from + AGENTS_PER_CHUNK);
    const actionCount = play.actionCount();
    const step = createTransition();
    const { log } = host;
    const { update, finalUpdate = update } = algorithm.rules;
    for (let agent = from; agent < to; agent++) {
      const action = actions[agent];
      if (action < 0) continue;
      step.state = observations[agent];
      step.action = action;
      step.reward = learningRewards[agent];
      const isEpisodeOver = done[agent] === 1;
      if (isEpisodeOver && peerSightings !== null) clearSighting(peerSightings, agent);
      step.next = isEpisodeOver
        ? (play.truncatedState?.(agent) ?? -1)
        : observe(peerSightings, play, agent, time);
      step.terminal = step.next < 0;
      step.done = isEpisodeOver || step.terminal;
      if (nextStates !== null) nextStates[agent] = step.next;
      totalReward[agent] += rewards[agent];
      stepCounts[agent] += 1;
      actionCounts[agent * actionCount + action] += 1;
      if (log && !frozen[agent]) log.followed(agent, step.terminal ? finalUpdate : update);
      if (!frozen[agent] && algorithm.update)
        checkUpdate(algorithm, context, agent, step, algorithm.update(memory, context, agent, step));
      if (shares !== 'nothing') queueTransition(state, shares, agent, step);
    }
  }

  function* updateJointly(
    state: RlState<M>,
    memory: M,
    context: Context<V>,
    reward: Float64Array,
    next: Int32Array,
  ): Resumable {
    const { actions, done, observations } = state;
    const joint = { state: observations, action: actions, reward, next, done };
    yield* algorithm.updateJoint?.(memory, context, joint, (agent, newValue) =>
      checkUpdate(
        algorithm,
        context,
        agent,
        { state: observations[agent], action: actions[agent] },
        newValue,
      ),
    ) ?? [];
  }

  function createPolicyReader(state: RlState<M>, host: Host, values: V): PolicyReader | null {
    const context = createContext(state, host, values);
    const { memory } = state;
    return context === null || memory === null || !algorithm.policy
      ? null
      : (agent, into) => algorithm.policy?.(memory, context, agent, state.observations[agent], into);
  }

  function readScenes(state: RlState<M>, host: Host, values: V, agent: number): Scene[] {
    const context = createContext(state, host, values);
    const { memory, observations } = state;
    if (context === null || memory === null || !(observations[agent] >= 0)) return [];
    return [algorithm.scene?.(memory, context, agent, observations) ?? []].flat();
  }

  /** Without an environment to learn in, the result is `absent`. */
  const bindReader =
    (read: (memory: M, context: Context<V>) => number, absent: number) =>
    (state: RlState<M>, host: Host, values: V): number => {
      const context = createContext(state, host, values);
      return context === null || state.memory === null ? absent : read(state.memory, context);
    };

  function resetAgent(state: RlState<M>, memory: M, context: Context<V>, agent: number): void {
    algorithm.reset(memory, context, agent);
    state.resetAt[agent] = state.time;
    clearOutbox(state, agent);
  }

  return defineLearner<P, RlState<M>>({
    id: algorithm.id,
    label: algorithm.label,
    summary: algorithm.summary,
    ...(algorithm.words ? { words: algorithm.words } : {}),
    source: algorithm.source,
    profile: algorithm.profile,
    demo: algorithm.demo,
    params: algorithm.params,
    channels: rlChannels,
    rules: { ...algorithm.rules, ...SHARING_RULES },
    actions: rlActions(
      (values: ValuesOf<P>) => commonValues(values).shares !== 'nothing' || algorithm.messages !== undefined,
    ),
    glyphs: createRlGlyphs(algorithm, createContext),
    ...(algorithm.messages ? { messages: algorithm.messages } : {}),
    ...(algorithm.describeMessage ? { describeMessage: algorithm.describeMessage } : {}),
    metrics: [
      ...createRlMetrics(createPolicyReader),
      ...(algorithm.metrics ?? []).map(({ read, count, ...info }) => ({
        ...info,
        read: bindReader(read, Number.NaN),
        ...(count && { count: bindReader(count, 0) }),
      })),
    ],
    agentName(state, host, values, agent) {
      const context = createContext(state, host, values);
      return context ? algorithm.agentName?.(context, agent) : undefined;
    },
    ...(algorithm.scene && { scenes: readScenes }),
    roundSeconds: (values) => commonValues(values).roundSeconds,
    paceSeconds: (values) => commonValues(values).roundSeconds * 4,
    slots: sharingSlots,

    scaling: (values, scenario, _path, { separates } = {}) =>
      reinforcementScaling(values, scenario, {
        separates,
        usesNeighbours: algorithm.messages !== undefined,
        learnsJointly: algorithm.updateJoint !== undefined,
      }),

    *init(host, values) {
      const state = createRlState<M>(host, commonValues(values).shares, algorithm.messages !== undefined);
      const context = createContext(state, host, values);
      if (context !== null) state.memory = yield* resultOf(algorithm.init(context));
      return state;
    },

    warnings: (host, values, scenario) =>
      host.play === null
        ? [missingEnvironmentWarning(algorithm.label)]
        : (algorithm.warnings?.(host, values, scenario) ?? []),

    begin(_state, host, values) {
      if (host.play === null) {
        host.note('no game', missingEnvironmentWarning(algorithm.label), undefined, 'bad');
        return;
      }
      if (commonValues(values).shares === 'sensation' && host.play.sights === null)
        host.note('caution', 'This environment has no observations that agents can share.', undefined, 'bad');
      for (const warning of algorithm.startWarnings?.(host.play, values) ?? [])
        host.note('caution', warning, undefined, 'bad');
    },

    *round(state, host, values) {
      const context = createContext(state, host, values);
      const { memory } = state;
      const { rounds } = commonValues(values);
      if (context === null || memory === null || (rounds > 0 && state.time >= rounds)) return;
      const preparation = algorithm.beforeStep?.(memory, context);
      if (isResumable(preparation)) yield* preparation;
      for (let from = 0; from < host.n; from += AGENTS_PER_CHUNK) {
        if (from > 0) yield;
        selectActions(state, memory, context, from);
      }
      context.play.perform(state.actions, state.rewards, state.done);
      const learningRewards = prosocialRewards(host.traits, context.play, state.actions, state.rewards);
      const nextStates = algorithm.updateJoint ? new Int32Array(host.n).fill(-1) : null;
      for (let from = 0; from < host.n; from += AGENTS_PER_CHUNK) {
        if (from > 0) yield;
        updateAgents(state, memory, context, learningRewards, nextStates, from);
      }
      if (nextStates !== null) yield* updateJointly(state, memory, context, learningRewards, nextStates);
      if (commonValues(values).shares !== 'nothing')
        yield* shareWithPeers({ algorithm, state, memory }, context);
      if (algorithm.sendMessages) yield* resultOf(algorithm.sendMessages(memory, context));
      state.time += 1;
    },

    learned(state, host, values, agent, slot, from) {
      const context = createContext(state, host, values);
      const { memory } = state;
      const item = host.items.bodies[slot] as SharedItem | null;
      if (from < 0 || memory === null || context === null || item === null) return;
      if (host.alive[agent] && !state.frozen[agent])
        applySharedItem({ algorithm, state, memory }, context, agent, host.items.origin[slot], item);
    },

    receive(state, host, values, to, from, _kind, _value, payload) {
      const context = createContext(state, host, values);
      if (context === null || state.memory === null || !algorithm.receive || state.frozen[to]) return;
      algorithm.receive(state.memory, context, to, from, payload);
      state.peerUpdates[to] += 1;
      countPeerUpdates(state.peerCounts, to, from, 1);
    },

    restart(state, host, values, agent, wiped) {
      const context = createContext(state, host, values);
      if (context === null || state.memory === null) return;
      if (wiped) resetAgent(state, state.memory, context, agent);
      algorithm.interrupt?.(state.memory, agent);
      clearOutbox(state, agent);
    },

    hand(state, host, values, command, agent, on) {
      const context = createContext(state, host, values);
      if (context === null || state.memory === null) return;
      if (command === 'exploit') state.exploiting[agent] = Number(on);
      else if (command === 'freeze') {
        state.frozen[agent] = Number(on);
        algorithm.interrupt?.(state.memory, agent);
      } else if (commonValues(values).tables === 'common') {
        // Resetting a shared table resets every agent.
        state.memory = atOnce(algorithm.init(context));
        state.resetAt.fill(state.time);
      } else resetAgent(state, state.memory, context, agent);
    },

    policy(state, host, values, agent, states) {
      const context = createContext(state, host, values);
      const { memory } = state;
      return context === null || memory === null
        ? null
        : createPolicyView(algorithm, memory, context, state.actionCounts, agent, states);
    },

    annotateGrid(state, host, values, agent) {
      const context = createContext(state, host, values);
      const { memory } = state;
      if (context === null || memory === null) return null;
      const own = algorithm.annotateGrid?.(memory, context, agent) ?? null;
      const shared = markPeerLessons(state.peerLessons, agent, state.time);
      return shared.length > 0 ? { ...own, marks: [...shared, ...(own?.marks ?? [])] } : own;
    },

    jointValues(state, host, values, first, second, at) {
      const context = createContext(state, host, values);
      const { memory } = state;
      return context === null || memory === null
        ? null
        : readJointValues(algorithm, memory, context, first, second, at);
    },

    verdict(state, _host, values) {
      const { rounds } = commonValues(values);
      if (rounds === 0 || state.time < rounds) return null;
      return { state: 'done', text: `Completed all ${rounds} steps.` };
    },
  });
}
