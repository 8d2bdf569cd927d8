import { catalog } from '../../src/engine/catalog.ts';
import type { Entry } from '../../src/engine/contract/entry.ts';
import type { Param, Value } from '../../src/engine/contract/params.ts';
import { type Scenario, several } from '../../src/engine/contract/scenario.ts';
import { base, type Family } from '../../src/analysis/conformance/scenarios.ts';

/** A scenario without the module under test. */
type Context = Partial<Scenario>;

const complete = { topology: { id: 'complete' }, network: { id: 'exponential', meanSeconds: 0.02 } };
const gossip: Context = {};
const noisyGossip: Context = { faults: [{ id: 'garbled' }, { id: 'loss' }] };
const replicas: Context = { ...complete, agents: 7, environment: { id: 'records', rate: 4 } };
const team: Context = {
  ...complete,
  agents: 5,
  environment: { id: 'tasks' },
  architecture: { id: 'centralized' },
};
const services: Context = {
  ...complete,
  agents: 9,
  environment: { id: 'requests' },
  architecture: { id: 'microservices' },
};
const workload = (architecture: string): Context => ({ ...team, architecture: { id: architecture } });
const learning = (environment: string, learner = 'q-learning', agents = 4): Context => ({
  ...complete,
  agents,
  environment: { id: environment },
  learner: { id: learner },
});

const banditLearners = [
  'epsilon-greedy',
  'ucb1',
  'discounted-ucb',
  'lin-ucb',
  'thompson',
  'exp3',
  'coop-ucb',
];
const gameLearners = [
  ...['joint-action', 'hysteretic-q', 'lenient-q', 'minimax-q', 'nash-q'],
  ...['gradient-play', 'wolf-phc', 'replicator', 'fictitious-play', 'imitation'],
];
const cooperativeLearners = ['vdn', 'qmix', 'coma'];
const federatedLearners = ['fedavg', 'scaffold', 'parameter-server', 'decentralized-sgd', 'gossip-learning'];

function learnerContext(id: string): Context {
  if (banditLearners.includes(id)) return learning('bandit');
  if (gameLearners.includes(id)) return learning('matrix-game');
  if (cooperativeLearners.includes(id)) return learning('two-step-game', id, 2);
  return learning(federatedLearners.includes(id) ? 'quadratics' : 'grid-world');
}

function environmentContext(environment: Entry): Context {
  if ('step' in environment) return learning(environment.id);
  if ('gradient' in environment) return learning(environment.id, 'fedavg');
  if ('committed' in environment) return { ...replicas, protocol: { id: 'raft' } };
  if (environment.id === 'requests') return services;
  if ('answered' in environment) return workload(environment.id === 'analysts' ? 'chain' : 'pool');
  return gossip;
}

function mitigationContext(mitigation: Entry): Context {
  if ('carry' in mitigation) return noisyGossip;
  return 'offered' in mitigation ? services : team;
}

/** A small scenario in which the module has work to do. */
function contextOf(family: Family, entry: Entry): Context {
  switch (family) {
    case 'protocol':
      return 'agree' in entry ? replicas : gossip;
    case 'learner':
      return learnerContext(entry.id);
    case 'environment':
      return environmentContext(entry);
    case 'architecture':
      return ['monolith', 'microservices'].includes(entry.id) ? services : team;
    case 'population':
      return team;
    case 'remedies':
      return mitigationContext(entry);
    default:
      return gossip;
  }
}

/** The module in its context, with default values except for those given. */
export function referenceScenario(family: Family, id: string, values: Record<string, Value> = {}): Scenario {
  const choice = { id, ...values };
  const isList = (several as readonly string[]).includes(family);
  const context = contextOf(family, catalog[family].get(id) as Entry);
  return { ...base, ...context, [family]: isList ? [choice] : choice };
}

/** Adds packet loss, a crash with a restart, and a Byzantine agent. */
export const withFaults = (scenario: Scenario): Scenario => ({
  ...scenario,
  network: { ...scenario.network, loss: 0.05 },
  faults: [
    ...(scenario.faults ?? []),
    { id: 'crash', who: 'first', law: 'once', atSeconds: 1, lastsSeconds: 2 },
    { id: 'byzantine' },
  ],
});

/** Values that take other code paths than the default: the other options, or a nearby number. */
export function otherValues(param: Param): Value[] {
  switch (param.kind) {
    case 'choice':
      return param.options.map(({ value }) => value).filter((value) => value !== param.default);
    case 'toggle':
      return [!param.default];
    case 'number': {
      const larger = param.default > 0 ? 2 * param.default : Math.min(3, (param.default + param.max) / 2);
      const value = larger <= param.max ? larger : (param.default + param.min) / 2;
      return [param.integer ? Math.ceil(value) : value];
    }
    default:
      return [];
  }
}
