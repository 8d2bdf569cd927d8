import type { AnyModule } from '../parts.ts';

const HOOK_NAMES = ['receive', 'receiveMany', 'onTimer', 'check', 'verdict'] as const;

/**
 * The hooks that run for every event, copied out of a module. Modules have different sets of fields, which makes V8
 * slow at looking up a hook in them. These objects all have the same fields.
 */
export type EventHooks = { readonly [K in (typeof HOOK_NAMES)[number]]: AnyModule[K] };

/**
 * All runs of a module share its bound functions, so that V8 can inline them. `originals` detects a hook that has
 * been replaced since, as by a test's spy.
 */
const cache = new WeakMap<AnyModule, { originals: unknown[]; hooks: EventHooks }>();

export function eventHooksOf(module: AnyModule): EventHooks {
  const originals = HOOK_NAMES.map((name) => module[name]);
  const cached = cache.get(module);
  if (cached?.originals.every((hook, i) => hook === originals[i])) return cached.hooks;
  const hooks: EventHooks = {
    receive: module.receive?.bind(module),
    receiveMany: module.receiveMany?.bind(module),
    onTimer: module.onTimer?.bind(module),
    check: module.check?.bind(module),
    verdict: module.verdict?.bind(module),
  };
  cache.set(module, { originals, hooks });
  return hooks;
}
