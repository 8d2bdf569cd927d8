import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { defineLearner } from '../../../../contract/learner.ts';
import { isLiar } from '../../../../contract/liars.ts';
import { trainingActions } from '../shared/actions.ts';
import { trainingChannels } from '../shared/channels.ts';
import { SPREAD_OPTIMA } from '../shared/demos.ts';
import { trainingGlyphs } from '../shared/glyphs.ts';
import { describeWeights } from '../shared/inspect.ts';
import { trainingMetrics } from '../shared/metrics.ts';
import { applyCommand, createModelState, missingDataWarnings, type SentModel } from '../shared/models.ts';
import { createChocoState } from './choco.ts';
import { federatedScaling } from '../shared/scaling.ts';
import { modelScenes, withTrace } from '../shared/scenes.ts';
import type { TraceNames } from '../shared/trace.ts';
import { claimedModel } from '../shared/unreliableAgents.ts';
import { inside } from './inside.ts';
import { params, type Values } from './params.ts';
import {
  abandonRound,
  DELTA,
  listBusyAgents,
  MODEL,
  receive,
  retimeSteps,
  RULES,
  runRound,
  startStep,
  type State,
} from './rounds.ts';

const MAX_NAMED_AGENTS = 6;

const TRACE_NAMES: TraceNames = {
  label: 'Models in each round',
  caption: 'average with the neighbours, then take one gradient step',
  moves: { merge: 'A neighbour’s model, averaged in', keep: 'Own model', train: 'Gradient step on own data' },
};

/**
 * Decentralized SGD (D-PSGD). In each round every agent averages its model with its neighbours', using
 * Metropolis weights by default, and takes one gradient step (see rounds.ts). With compression it becomes CHOCO-SGD
 * (see choco.ts), extended here to resynchronize after a lost message.
 */
export const decentralizedSgd = defineLearner<typeof params, State>({
  id: 'decentralized-sgd',
  label: 'Decentralized SGD',
  summary:
    'Each round, every agent averages its model with its neighbours’ and trains on its local data, without a server.',
  words: 'D-SGD, D-PSGD, DGD, CHOCO-SGD, decentralized learning, stochastic gradient descent',
  source:
    'Lian et al., Can decentralized algorithms outperform centralized algorithms?, NeurIPS 2017 (D-PSGD); Metropolis weights of Xiao & Boyd 2004; compressed as in CHOCO-SGD, Koloskova, Stich & Jaggi, ICML 2019.',
  profile: {
    sendsToNeighbours: true,
    hasTimers: false,
    weaknesses: [
      {
        clause: 'it rounds the numbers that it sends to a few levels',
        test: { words: 'With 127 levels', path: 'learner.levels', value: 127 },
        when: [{ key: 'compression', is: ['qsgd'] }],
      },
    ],
  },
  demo: {
    topic: 'training',
    tagline: 'Average with neighbours, then take a gradient step',
    values: { rate: 0.15 },
    scenario: {
      agents: 5,
      topology: { id: 'ring' },
      network: { id: 'constant', meanSeconds: 0.7 },
      environment: SPREAD_OPTIMA,
    },
    opensRules: true,
    view: {
      main: 'environment',
      panel: TRACE_NAMES.label,
      charts: ['learner.off-optimum', 'learner.consensus'],
      controls: ['learner.rate', 'agents', 'network.loss'],
      scaling: {
        measure: 'off-optimum',
        against: 'learner.rate',
        from: 0.02,
        to: 0.32,
        steps: 5,
        spacing: 'log',
      },
      xAxis: 'learner.rounds',
      colour: 'none',
      size: 'none',
      pace: 1.2,
      duration: 40,
    },
  },
  params,
  messages: [
    { id: 'model', label: 'Model', glyph: 'payload', colour: 'ink' },
    { id: 'difference', label: 'Model delta', glyph: 'payload', colour: 'cyan' },
    { id: 'request', label: 'Resync request', glyph: 'request', colour: 'purple' },
    { id: 'copy', label: 'Full model', glyph: 'reply', replyTo: 'request' },
  ],
  describeMessage: (kind, value, payload) => [
    { label: kind === MODEL ? 'Round' : 'Model version', value },
    // The payload of a delta is the resulting model, not the delta itself.
    ...(kind === DELTA ? [] : describeWeights((payload as SentModel | undefined)?.model)),
  ],
  channels: trainingChannels,
  rules: RULES,
  actions: trainingActions(),
  glyphs: trainingGlyphs(),
  claimedModel,
  inspect,
  inside,
  isWrongMessage: (_state, host, _values, { from }) => isLiar(host, from),
  scenes: (state, host) => withTrace(modelScenes(state, host), state, host, TRACE_NAMES),
  metrics: trainingMetrics(),
  scaling: federatedScaling,

  init: (host) => ({
    ...createModelState(host),
    inbox: Array.from({ length: host.n }, () => new Map<number, Float64Array>()),
    stepStartedAt: new Float64Array(host.n),
    busyUntil: new Float64Array(host.n),
    staleModels: Array.from({ length: host.n }, () => null),
    resetAt: new Float64Array(host.n).fill(-Infinity),
    senders: Array.from({ length: host.n }, () => ({ averaged: 0, dropped: [] })),
    ...createChocoState(host.n),
  }),
  roundSeconds: ({ periodSeconds }) => periodSeconds,
  round: runRound,
  receive,
  restart(state, host, values, agent, wiped) {
    if (!wiped) return startStep(state, host, values, agent);
    applyCommand(state, host, 'forget', agent, true);
    abandonRound(state, host, values, agent);
  },
  hand(state, host, values, command, agent, on) {
    applyCommand(state, host, command, agent, on);
    if (command === 'forget') abandonRound(state, host, values, agent);
  },
  changed(state, host, values, key) {
    if (key === 'stepSeconds') retimeSteps(state, host, values);
  },

  warnings: (host) => missingDataWarnings(host, 'Decentralized SGD'),
});

function inspect(state: State, host: Host, { screens, waits }: Values, agent: number): Detail[] {
  if (!host.alive[agent]) return [];
  const { averaged, dropped } = state.senders[agent];
  const details: Detail[] = [{ label: 'Models averaged in', value: averaged }];
  if (screens) details.push({ label: 'Dropped as outliers', value: nameAgents(dropped) });
  if (waits) details.push({ label: 'The round waits for', value: nameAgents(listBusyAgents(state, host)) });
  return details;
}

function nameAgents(agents: readonly number[]): string {
  if (agents.length === 0) return 'nobody';
  if (agents.length > MAX_NAMED_AGENTS) return `${agents.length} agents`;
  return `${agents.length === 1 ? 'agent' : 'agents'} ${agents.join(', ')}`;
}
