/**
 * Explains why a module or a parameter has no effect in a scenario, from what the modules declare. Each function
 * returns null if there may be an effect. A user's program declares nothing, so anything may matter to it.
 */
import type { Param } from '../../engine/contract/params.ts';
import { exercisesProtocol, type FindModule, type Need, profileOf } from '../../engine/contract/profile.ts';
import { programsOf } from '../../engine/contract/program.ts';
import type { Choice, Scenario } from '../../engine/contract/scenario.ts';
import { holds, readsLinks, unmetNeed } from '../../engine/contract/prerequisites.ts';
import type { Family } from '../../document/family.ts';
import { disseminates } from '../../document/fit.ts';

const hasProgram = (scenario: Scenario): boolean => programsOf(scenario).length > 0;

/** A clause on why no module sends updates through the protocol, whatever the parameters are. */
function whyProtocolIsUnused(find: FindModule, scenario: Scenario): string | null {
  const isUsed =
    profileOf(find, scenario, 'environment').sharesThroughProtocol ||
    profileOf(find, scenario, 'learner').sharesThroughProtocol ||
    exercisesProtocol(scenario);
  if (isUsed || hasProgram(scenario)) return null;
  if (!scenario.learner)
    return `this ${scenario.architecture ? 'architecture' : 'environment'} uses no protocol`;
  // A learner with the parameter `shares` can be set to use the protocol.
  const learner = find('learner', scenario.learner.id);
  const canUseProtocol = learner?.params.shares && learner.profile?.sendsMessages !== true;
  return canUseProtocol ? null : 'this learner sends its own messages';
}

/** A clause on why switching to the protocol `id` would change nothing. */
export function whyProtocolIsFutile(find: FindModule, scenario: Scenario, id: string): string | null {
  const next = find('protocol', id);
  if (!disseminates(next)) return null;
  // A protocol sends unless it declares otherwise, even if unused. Switching to a silent one stops that traffic.
  const isSendingNow = profileOf(find, scenario, 'protocol').sendsMessages === undefined;
  const isNextSilent = next?.profile?.sendsMessages === false;
  return isSendingNow && isNextSilent ? null : whyProtocolIsUnused(find, scenario);
}

function describeIdleProtocol(find: FindModule, scenario: Scenario): string | null {
  const reason = whyProtocolIsUnused(find, scenario);
  if (reason !== null) return `Carries nothing: ${reason}.`;
  const { learner, agents } = scenario;
  if (!learner) return null;
  const sharesParam = find('learner', learner.id)?.params.shares;
  if (sharesParam && (learner.shares ?? sharesParam.default) === 'nothing')
    return `Carries nothing until you set “${sharesParam.label}” under Learner.`;
  return agents === 1 ? 'Carries nothing until you add a second agent.' : null;
}

/** A sentence on why the network carries no messages. */
function describeIdleNetwork(find: FindModule, scenario: Scenario, verdict = 'No effect'): string | null {
  const sendsMessages = unmetNeed(find, scenario, 'messages') === null;
  if (sendsMessages) return null;
  const isTeam = unmetNeed(find, scenario, 'team') === null;
  return `${verdict}: ${isTeam ? 'a team’s messages do not cross the network' : 'these agents send no messages'}.`;
}

function describeIdlePopulation(find: FindModule, scenario: Scenario): string | null {
  if (exercisesProtocol(scenario)) return 'No effect: these agents neither work nor learn.';
  const { population } = scenario;
  const module = population && find('population', population.id);
  const isMet = (need: Need): boolean => unmetNeed(find, scenario, need) === null;
  if (!population || !module?.profile?.actsThrough || module.profile.actsThrough.some(isMet)) return null;
  const setsTrait = Object.entries(module.params).some(
    ([key, { needs, default: usual }]) => (population[key] ?? usual) !== usual && (!needs || isMet(needs)),
  );
  return setsTrait ? null : 'No effect until you set a trait other than skill, which this task does not use.';
}

/** A sentence on why the scenario's module of this family has no effect. */
export function describeIdleModule(find: FindModule, scenario: Scenario, family: Family): string | null {
  if (hasProgram(scenario)) return null;
  if (family === 'protocol') return describeIdleProtocol(find, scenario);
  if (family === 'population') return describeIdlePopulation(find, scenario);
  if ((family === 'network' || family === 'topology') && scenario.learner && scenario.agents === 1)
    return 'No effect until you add a second agent.';
  if (family === 'network') return describeIdleNetwork(find, scenario);
  if (family !== 'topology' || readsLinks(find, scenario)) return null;
  const fixesSize = scenario.topology.id === 'given';
  return describeIdleNetwork(find, scenario, fixesSize ? 'It only fixes the number of agents' : undefined);
}

/** A sentence on why a scenario does without a family. */
export const describeAbsentModule = (find: FindModule, scenario: Scenario, family: Family): string =>
  describeIdleModule(find, scenario, family) ??
  (family === 'population' ? 'Choose one to make the agents differ.' : `This task needs no ${family}.`);

/** A sentence on why a parameter has no effect: the scenario lacks what it needs, or its caveat applies. */
export function describeIdleParameter(
  find: FindModule,
  scenario: Scenario,
  { family, choice }: { family: Family; choice: Choice },
  { needs, caveat }: Param,
): string | null {
  const reason = needs && !hasProgram(scenario) ? unmetNeed(find, scenario, needs) : null;
  if (reason !== null) return `No effect: ${reason}.`;
  const currentValue = (key: string) => choice[key] ?? find(family, choice.id)?.params[key]?.default;
  const hasCaveat = caveat?.when.every((condition) => holds(condition, currentValue(condition.key)));
  return caveat && hasCaveat ? caveat.text : null;
}
