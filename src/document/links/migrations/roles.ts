/** A fault can target the agents in a role, such as "leader". This replaces the names that roles once had. */
import type { RunSpec } from '../../../content/schema/document.ts';
import { catalog } from '../../../engine/catalog.ts';
import type { Module } from '../../../engine/contract/module.ts';
import { containsProgram } from '../../../engine/contract/program.ts';
import { type Scenario, several, single } from '../../../engine/contract/scenario.ts';

/** The present names of each former role. Which one applies depends on the scenario's modules. */
const RENAMED_ROLES = new Map<string, readonly string[]>([
  ['infective', ['infected', 'informed']],
  ['removed', ['recovered']],
  ['leans to 0', ['prefers 0']],
  ['leans to 1', ['prefers 1']],
  ['traitor', ['Byzantine']],
  ['has not heard', ['uninformed']],
  ['has heard', ['informed']],
  ['behind', ['stale']],
  ['complete', ['up to date']],
  ['down, unnoticed', ['down, undetected']],
  ['susceptible', ['uninformed']],
  ['traitorous leader', ['Byzantine leader']],
  ['none yet', ['undecided']],
  ['has the latest write', ['up to date']],
  ['traitorous primary', ['Byzantine primary']],
  ['outside', ['detached']],
  ['inner', ['internal']],
  ['falsely held dead', ['falsely declared dead']],
  ['at work', ['computing']],
  ['learns', ['learning']],
  ['learns no more', ['frozen']],
  ['explores no more', ['greedy']],
  ['neither learns nor explores', ['frozen and greedy']],
  ['just heard', ['newly informed']],
  ['knows', ['informed']],
  ['free', ['idle']],
  ['reviews an honest payment', ['reviewing legitimate']],
  ['reviews a fraud', ['reviewing fraud']],
  ['on its way', ['en route']],
  ['works', ['busy']],
  ['waits for its plan’s job', ['waiting for scheduled job']],
  ['sits out', ['unpaired']],
  ['reviews a harmless item', ['reviewing benign item']],
  ['reviews a harmful item', ['reviewing harmful item']],
  ['reviews what is gone', ['reviewing expired item']],
  ['first, scores on the left', ['player 1 (scores left)']],
  ['second, scores on the right', ['player 2 (scores right)']],
  ['without', ['no ball']],
  ['gives an opinion', ['consulting']],
  ['chooses the game', ['player 1 (chooses)']],
  ['follows', ['player 2']],
  ['serves', ['serving']],
  ['takes part', ['active']],
  ['left out', ['quarantined']],
  ['does nothing', ['no action']],
  ['a later action', ['other action']],
]);

const TARGET_PATH = /^faults\.\d+\.named$/;

/** The roles that the modules of a scenario give to agents. The scenario is not yet validated. */
const listRoles = (scenario: Scenario): string[] =>
  [...single, ...several]
    .flatMap((family) => [scenario[family] ?? []].flat().map((choice) => catalog[family].get(choice?.id)))
    .flatMap((module) => (module as Module | undefined)?.channels ?? [])
    .flatMap(({ categories = [] }) => categories);

function renameRole<Target>(target: Target, scenario: Scenario): Target | string {
  const role = String(target).trim();
  const successors = RENAMED_ROLES.get(role);
  // A program names its own roles, which the catalog does not know.
  if (!successors || containsProgram(scenario)) return target;
  const known = listRoles(scenario);
  return [role, ...successors].find((name) => known.includes(name)) ?? target;
}

export function withPresentRoles({ scenario, commands }: RunSpec): RunSpec {
  if (!Array.isArray(scenario?.faults)) return { scenario, commands };
  const faults = scenario.faults.map((fault) =>
    typeof fault?.named === 'string' ? { ...fault, named: renameRole(fault.named, scenario) } : fault,
  );
  return {
    scenario: { ...scenario, faults },
    commands: commands.map((command) =>
      TARGET_PATH.test(command.path ?? '')
        ? { ...command, value: renameRole(command.value, scenario) }
        : command,
    ),
  };
}
