/**
 * A migration for grading. Up to 0.16, a lesson's menu offered every module and rebuilt the scenario around it. A stored
 * solution holds those settings, and they count only if this file arrives at the same ones. So its results must not
 * change, even when the rules that it imports do. Its test compares them with stored ones.
 */
import { missingPrerequisite } from '../../document/availability.ts';
import { type Family, isListFamily } from '../../document/family.ts';
import { disseminates, findWorkload, fitsEnvironment, type Workload } from '../../document/fit.ts';
import { learnersShare } from '../../document/sharedSettings.ts';
import { findInCatalog } from '../../engine/catalog.ts';
import { demoFamilies, demoScenario } from '../../engine/contract/demo.ts';
import type { Scenario, SingleFamily } from '../../engine/contract/scenario.ts';
import { openWorld } from '../../engine/open.ts';
import { normalizeScenario } from '../../input/scenario.ts';
import { chooseModule, enableSharing, moduleOf, replaceChoice } from './chooseModule.ts';

/** The most agents that were kept, the number used otherwise, and the latency. */
const workloadDefaults: Record<Workload, { maxAgents: number; agents: number; latency: number }> = {
  updates: { maxAgents: Infinity, agents: 40, latency: 0.4 },
  commands: { maxAgents: 16, agents: 5, latency: 0.015 },
  actions: { maxAgents: 50, agents: 8, latency: 0.05 },
  training: { maxAgents: 50, agents: 16, latency: 0.1 },
  tasks: { maxAgents: 16, agents: 6, latency: 0.01 },
};
const MIN_GROUP = 4;

const workloadOf = ({ environment }: Scenario): Workload => findWorkload(findInCatalog, environment.id);

function fits(draft: Scenario, family: SingleFamily, id = draft[family]?.id): boolean {
  return id !== undefined && fitsEnvironment(findInCatalog, draft, family, id);
}

function usualScenario(family: SingleFamily, id: string): Scenario | undefined {
  const { demo } = moduleOf(family, id);
  const demoFamily = demoFamilies.find((name) => name === family);
  return demo && demoFamily && demoScenario(demoFamily, id, demo);
}

function resize(draft: Scenario, agents: number): void {
  draft.agents = agents;
  if (draft.topology.id === 'given' || agents < 8) draft.topology = { id: 'complete' };
}

function switchEnvironment(draft: Scenario, id: string): void {
  const workload = findWorkload(findInCatalog, id);
  const { maxAgents, agents, latency } = workloadDefaults[workload];
  const { usualArchitecture, maxAgents: ownLimit = Infinity } = moduleOf('environment', id).profile ?? {};
  const usual = usualScenario('environment', id);
  if (workload !== workloadOf(draft)) {
    draft.network = { ...draft.network, meanSeconds: latency };
    delete draft.network.bandwidth;
    if (draft.agents > maxAgents) resize(draft, agents);
    delete draft.faults;
    delete draft.remedies;
  }
  if (draft.agents < MIN_GROUP || draft.agents > ownLimit) resize(draft, agents);
  if (usual && workload === 'actions') resize(draft, usual.agents);
  draft.environment = usual?.environment ?? { id };
  if (!fits(draft, 'learner')) draft.learner = usual?.learner;
  if (!usualArchitecture) delete draft.architecture;
  else if (!fits(draft, 'architecture')) draft.architecture = { id: usualArchitecture };
  if (workload !== 'commands') draft.protocol = { id: workload === 'updates' ? 'gossip' : 'broadcast' };
  else if (!fits(draft, 'protocol')) draft.protocol = { id: 'raft' };
}

function fitAgents(draft: Scenario, family: SingleFamily, id: string): void {
  const { worksAlone, maxAgentsWhenChosen = Infinity } = moduleOf(family, id).profile ?? {};
  if (draft.agents === 1 && !worksAlone && family !== 'learner' && family !== 'network')
    draft.agents = workloadDefaults[workloadOf(draft)].agents;
  if (draft.agents > maxAgentsWhenChosen) resize(draft, maxAgentsWhenChosen);
  if (id === 'stochastic-block') draft.agents = Math.max(draft.agents, 24);
  const sendsToAll =
    draft.topology.id === 'complete' && !('fanout' in moduleOf('protocol', draft.protocol.id).params);
  if (sendsToAll && (family === 'protocol' || family === 'topology'))
    draft.agents = Math.min(draft.agents, 300);
}

function replaceModule(draft: Scenario, family: SingleFamily, id: string): void {
  if (!fits(draft, family, id))
    switchEnvironment(draft, usualScenario(family, id)?.environment.id ?? 'facts');
  const isSlow = workloadOf(draft) === 'commands' && Number(draft.network.meanSeconds) > 0.1;
  if (family === 'protocol' && id !== draft.protocol.id && isSlow)
    draft.network = { ...draft.network, meanSeconds: workloadDefaults.commands.latency };
  const wasSharing = learnersShare(findInCatalog, draft);
  draft[family] = replaceChoice(family, id, draft[family]);
  const spreads = family === 'protocol' && disseminates(findInCatalog(family, id));
  if (wasSharing || spreads) enableSharing(draft);
  fitAgents(draft, family, id);
  const purpose = moduleOf(family, id).profile?.purpose;
  if (purpose === 'failureDetection' && !draft.faults?.length)
    draft.faults = [{ id: 'crash', law: 'once', atSeconds: 5, lastsSeconds: 0 }];
  if ((spreads || purpose === 'epidemic') && draft.environment.updates === false)
    draft.environment = { ...draft.environment, updates: true };
}

/** What `chooseModule` gave for a lesson's menu. */
export function chooseAsFormerly(scenario: Scenario, family: Family, id: string, duration: number): Scenario {
  if (isListFamily(family) || id === '') return chooseModule(scenario, family, id, duration);
  const draft = { ...scenario };
  if (family === 'environment') switchEnvironment(draft, id);
  else replaceModule(draft, family, id);
  draft.remedies &&= draft.remedies.filter(
    (remedy) => missingPrerequisite(findInCatalog, draft, 'remedies', remedy.id) === null,
  );
  if (draft.population && missingPrerequisite(findInCatalog, draft, 'population', draft.population.id))
    delete draft.population;
  for (;;) {
    try {
      const { n } = openWorld(normalizeScenario(draft).scenario);
      return draft.topology.id === 'given' ? { ...draft, agents: n } : draft;
    } catch (error) {
      if (!(error instanceof RangeError) || draft.agents <= MIN_GROUP) throw error;
      resize(draft, Math.max(MIN_GROUP, Number((draft.agents / 3).toPrecision(1))));
    }
  }
}
