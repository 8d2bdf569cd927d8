/**
 * Decides which modules can work together, for the Playground's menus. That follows from the profile that
 * each module declares, and from the hooks that it implements.
 */
import { catalog } from '../../engine/catalog.ts';
import { demoFamilies, demoScenario } from '../../engine/contract/demo.ts';
import type { Profile } from '../../engine/contract/profile.ts';
import type { Scenario, SingleFamily } from '../../engine/contract/scenario.ts';
import type { AnyModule } from '../../engine/kernel/parts.ts';
import { isProgram } from '../../engine/programs.ts';
import type { Family } from './availability.ts';

/** What an environment asks of the agents. */
export type Workload = 'updates' | 'commands' | 'actions' | 'training' | 'tasks';

/** Stands for any user's program. Its author decides which workloads it suits, so it is taken to suit them all. */
const anyProgram: Partial<AnyModule> = { params: {}, share: () => undefined, agree: () => undefined };

export function moduleOf(family: Family, id: string): AnyModule {
  if (isProgram(family, id)) return anyProgram as AnyModule;
  const entry = Object.hasOwn(catalog, family) ? catalog[family].get(id) : undefined;
  if (!entry) throw new RangeError(`module: "${family}.${id}"; expected a module such as "protocol.raft"`);
  return entry as AnyModule;
}

export const moduleProfile = (family: Family, id: string): Profile => moduleOf(family, id).profile ?? {};

/**
 * Each workload has a hook of its own: `perform` is a reinforcement learning step, `gradient` serves training,
 * `answered` takes a task's result, and `committed` an agreed command.
 */
export function workloadOf(environment: string): Workload {
  const { perform, gradient, answered, committed } = moduleOf('environment', environment);
  if (perform) return 'actions';
  if (gradient) return 'training';
  if (answered) return 'tasks';
  return committed ? 'commands' : 'updates';
}

/** Whether a protocol disseminates updates (it has the hook `share`) and declares no other purpose. */
export const spreadsUpdates = (protocol: string): boolean =>
  moduleOf('protocol', protocol).share !== undefined &&
  moduleProfile('protocol', protocol).purpose === undefined;

/** Learners that train on data, unlike reinforcement learners, report a loss. */
const trainsModel = (learner: string): boolean =>
  moduleOf('learner', learner).metrics?.some(({ id }) => id === 'loss') ?? false;

export function learnerFits(learner: string, environment: string): boolean {
  const { perform, gradient, payoff, partner } = moduleOf('environment', environment);
  if (trainsModel(learner)) return gradient !== undefined;
  const { problem } = moduleProfile('learner', learner);
  if (problem === undefined) return perform !== undefined;
  if (problem === moduleProfile('environment', environment).problem) return true;
  // A learner made for another problem still works if the environment has the hook that it relies on: `payoff`
  // (the reward for a pair of actions) or, for two-player and team games, `partner` (the other player).
  const needsPayoff = problem === 'bandit' || problem === 'matrixGame';
  return needsPayoff ? payoff !== undefined : partner !== undefined;
}

/** A deployment serves requests, and any other architecture is a team. An environment suits one of the two kinds. */
const isDeployment = (architecture?: string): boolean =>
  architecture !== undefined && moduleProfile('architecture', architecture).isDeployment === true;

export function architectureFits(architecture: string, environment: string): boolean {
  const { usualArchitecture } = moduleProfile('environment', environment);
  return (
    workloadOf(environment) === 'tasks' && isDeployment(architecture) === isDeployment(usualArchitecture)
  );
}

/** Whether the choice of protocol would make a difference in this scenario. */
export function protocolFits(protocol: string, { environment, learner }: Scenario): boolean {
  const { share, agree } = moduleOf('protocol', protocol);
  const canDisseminate = share !== undefined;
  const isConsensus = agree !== undefined;
  const workload = workloadOf(environment.id);
  if (workload === 'commands') return isConsensus;
  // Every protocol but a pure consensus protocol can run here, even one that spreads nothing.
  if (workload === 'updates') return canDisseminate || !isConsensus;
  // Elsewhere, a protocol only carries what the learners share.
  const learnerUsesProtocol =
    learner !== undefined && moduleProfile('learner', learner.id).sharesThroughProtocol === true;
  return spreadsUpdates(protocol) && (workload === 'actions' || learnerUsesProtocol);
}

/** The scenario in which a module is best shown, or undefined for a program or a module without a demo. */
export function usualScenario(family: SingleFamily, id: string): Scenario | undefined {
  const { demo } = moduleOf(family, id);
  const demoFamily = demoFamilies.find((name) => name === family);
  return demo && demoFamily && demoScenario(demoFamily, id, demo);
}
