import { catalog } from '../../engine/catalog.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import type { AnyModule } from '../../engine/kernel/parts.ts';
import { isProgram } from '../../engine/programs.ts';
import type { Family } from './availability.ts';

/** What an environment asks of the agents. */
export type Workload = 'updates' | 'commands' | 'actions' | 'training' | 'tasks';

const banditLearners = new Set([
  'epsilon-greedy',
  'ucb1',
  'discounted-ucb',
  'lin-ucb',
  'thompson',
  'exp3',
  'coop-ucb',
]);
const payoffLearners = new Set(['gradient-play', 'replicator', 'fictitious-play', 'imitation']);
const opponentLearners = new Set(['joint-action', 'minimax-q', 'nash-q']);
const teamLearners = new Set(['vdn', 'qmix', 'coma']);
const deployments = new Set(['monolith', 'microservices']);

/** Protocols that solve a problem of their own and carry updates only in passing. */
const standaloneProtocols = new Set([
  'push-sum',
  'pairwise-averaging',
  'linear-consensus',
  'voter',
  'majority-gossip',
  'opinion-dynamics',
  'majority-dynamics',
  'swim',
  'phi-accrual',
  'heartbeat',
  'sir',
  'sis',
  'reed-frost',
]);

/** Stands for any program. Its author decides which workloads it suits, so it is taken to suit them all. */
const anyProgram: Partial<AnyModule> = { params: {}, share: () => undefined, agree: () => undefined };

export function moduleOf(family: Family, id: string): AnyModule {
  if (isProgram(family, id)) return anyProgram as AnyModule;
  const entry = Object.hasOwn(catalog, family) ? catalog[family].get(id) : undefined;
  if (!entry) throw new RangeError(`module: "${family}.${id}"; expected a module such as "protocol.raft"`);
  return entry as AnyModule;
}

export function workloadOf(environment: string): Workload {
  const { perform, gradient, answered, committed } = moduleOf('environment', environment);
  if (perform) return 'actions';
  if (gradient) return 'training';
  if (answered) return 'tasks';
  return committed ? 'commands' : 'updates';
}

export const spreadsUpdates = (protocol: string): boolean =>
  moduleOf('protocol', protocol).share !== undefined && !standaloneProtocols.has(protocol);

const trainsModel = (learner: string): boolean =>
  moduleOf('learner', learner).metrics?.some(({ id }) => id === 'loss') ?? false;

export function learnerFits(learner: string, environment: string): boolean {
  const { perform, gradient, payoff, partner } = moduleOf('environment', environment);
  if (trainsModel(learner)) return gradient !== undefined;
  if (banditLearners.has(learner)) return environment === 'bandit' || payoff !== undefined;
  if (payoffLearners.has(learner)) return payoff !== undefined;
  if (opponentLearners.has(learner)) return partner !== undefined;
  if (teamLearners.has(learner))
    return partner !== undefined || ['pursuit', 'foraging', 'traffic-junction'].includes(environment);
  return perform !== undefined;
}

export function architectureFits(architecture: string, environment: string): boolean {
  return (
    workloadOf(environment) === 'tasks' && deployments.has(architecture) === (environment === 'requests')
  );
}

/** Whether the choice of protocol would make a difference in this scenario. */
export function protocolFits(protocol: string, { environment, learner }: Scenario): boolean {
  const { share, agree } = moduleOf('protocol', protocol);
  const workload = workloadOf(environment.id);
  if (workload === 'commands') return agree !== undefined;
  if (workload === 'updates') return share !== undefined || agree === undefined;
  return spreadsUpdates(protocol) && (workload === 'actions' || learner?.id === 'gossip-learning');
}

/** The environment in which a protocol, learner or architecture is usually shown. */
export function usualEnvironment(family: Family, id: string): string {
  if (family === 'architecture') return deployments.has(id) ? 'requests' : 'tasks';
  if (family === 'protocol') return moduleOf(family, id).agree && !spreadsUpdates(id) ? 'records' : 'facts';
  if (trainsModel(id)) return 'dataset';
  if (banditLearners.has(id)) return 'bandit';
  if (teamLearners.has(id)) return 'two-step-game';
  return learnerFits(id, 'grid-world') ? 'grid-world' : 'matrix-game';
}

export function usualLearner(environment: string): string | undefined {
  const workload = workloadOf(environment);
  if (workload === 'training') return 'fedavg';
  if (workload !== 'actions') return undefined;
  if (environment === 'bandit') return 'ucb1';
  return environment === 'mountain-car' ? 'linear-td' : 'q-learning';
}
