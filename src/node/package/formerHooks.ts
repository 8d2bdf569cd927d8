import type { Entry } from '../../engine/contract/entry.ts';
import { FORMER_HOOK_NAMES } from '../../engine/contract/formerNames.ts';
import type { Family } from './define.ts';
import { hookNames } from './hookNames.ts';

type Members = Record<string, unknown>;

const adaptedModules = new WeakMap<Entry, Entry>();

/** Whether a member with a hook's current name is that hook. A module from before 0.7 may have a helper of that name. */
function isMeantAsHook(family: Family, members: Members, name: string): boolean {
  if (typeof members[name] !== 'function') return false;
  if (name === 'onTimer') return true;
  const isPlayHook = ['observe', 'step', 'maxActiveFeatures'].includes(name);
  return isPlayHook ? family === 'environment' && 'actionCount' in members : family === 'remedies';
}

/**
 * A copy of a custom module whose hooks have their current names. Where it has both names, the former one wins. Each
 * hook still runs with the module itself as `this`, so a helper that it calls there is not replaced.
 */
export function withCurrentHookNames(family: Family, module: Entry): Entry {
  const known = adaptedModules.get(module);
  if (known) return known;
  const members = module as Entry & Members;
  const adapted: Entry & Members = Object.assign(Object.create(Object.getPrototypeOf(module)), module);
  for (const name of hookNames) {
    const hook = members[name];
    if (typeof hook === 'function') adapted[name] = hook.bind(module);
  }
  for (const [former, current] of Object.entries(FORMER_HOOK_NAMES)) {
    if (typeof members[former] === 'function') adapted[current] = adapted[former];
    else if (current in members && !isMeantAsHook(family, members, current)) adapted[current] = undefined;
  }
  adaptedModules.set(module, adapted);
  return adapted;
}
