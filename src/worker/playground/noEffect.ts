/** Says why a module or a parameter can have no effect in a scenario, as far as the modules' declarations tell. */
import type { Param } from '../../engine/contract/params.ts';
import { exercisesProtocol, type FindModule, profileOf } from '../../engine/contract/profile.ts';
import { programsOf } from '../../engine/contract/program.ts';
import type { Choice, Scenario } from '../../engine/contract/scenario.ts';
import { holds, unmetNeed } from '../../engine/scenario/prerequisites.ts';
import type { Family } from './availability.ts';
import { disseminates } from './fit.ts';

/** A program declares no profile, so anything may matter to it. */
const hasProgram = (scenario: Scenario): boolean => programsOf(scenario).length > 0;

/** Why no setting of the other modules would give the protocol any work, or null. */
function whyProtocolIsUnused(find: FindModule, scenario: Scenario): string | null {
  const { learner, architecture } = scenario;
  const isUsed = (['environment', 'learner'] as const).some(
    (family) => profileOf(find, scenario, family).sharesThroughProtocol,
  );
  if (isUsed || exercisesProtocol(scenario) || hasProgram(scenario)) return null;
  if (!learner) return `this ${architecture ? 'architecture' : 'environment'} uses no protocol`;
  const { params, profile } = find('learner', learner.id) ?? {};
  return !params?.shares || profile?.sendsMessages === true ? 'this learner sends its own messages' : null;
}

/** Why choosing a protocol in place of the present one would achieve nothing, or null. */
export function whyProtocolIsFutile(find: FindModule, scenario: Scenario, id: string): string | null {
  const protocol = find('protocol', id);
  // An unused protocol may still send messages of its own, which a silent one ends.
  const endsTraffic =
    protocol?.profile?.sendsMessages === false &&
    profileOf(find, scenario, 'protocol').sendsMessages === undefined;
  return disseminates(protocol) && !endsTraffic ? whyProtocolIsUnused(find, scenario) : null;
}

function describeIdleProtocol(find: FindModule, scenario: Scenario): string | null {
  const reason = whyProtocolIsUnused(find, scenario);
  if (reason !== null) return `Carries nothing: ${reason}.`;
  const { learner, agents } = scenario;
  if (!learner) return null;
  const shares = find('learner', learner.id)?.params.shares;
  if (shares && (learner.shares ?? shares.default) === 'nothing')
    return `Carries nothing until you set “${shares.label}” under Learner.`;
  return agents === 1 ? 'Carries nothing until you add a second agent.' : null;
}

/** A sentence on why the scenario's module of a family is idle, or null. */
export function describeIdleModule(find: FindModule, scenario: Scenario, family: Family): string | null {
  if (hasProgram(scenario)) return null;
  if (family === 'protocol') return describeIdleProtocol(find, scenario);
  // Learners may meet their neighbours, and faults may follow links, without any message.
  const onlyCarriesMessages =
    family === 'network' || (family === 'topology' && !scenario.learner && !scenario.faults?.length);
  if (!onlyCarriesMessages || unmetNeed(find, scenario, 'messages') === null) return null;
  return unmetNeed(find, scenario, 'team') === null
    ? 'No effect: a team’s messages do not cross the network.'
    : 'No effect: these agents send no messages.';
}

/** A sentence on why a parameter of one of the scenario's modules does nothing at present, or null. */
export function describeIdleParameter(
  find: FindModule,
  scenario: Scenario,
  { family, choice }: { family: Family; choice: Choice },
  { needs, caveat }: Param,
): string | null {
  const reason = needs && !hasProgram(scenario) ? unmetNeed(find, scenario, needs) : null;
  if (reason !== null) return `No effect: ${reason}.`;
  const params = find(family, choice.id)?.params;
  return caveat?.when.every((one) => holds(one, choice[one.key] ?? params?.[one.key]?.default))
    ? caveat.text
    : null;
}
