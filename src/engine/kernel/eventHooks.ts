import type { AnyModule } from './parts.ts';

/** The hooks that run for every event. Modules all differ in shape, which makes looking them up there slow. */
export type EventHooks = {
  readonly [K in 'receive' | 'receiveMany' | 'wake' | 'check' | 'verdict']: AnyModule[K];
};

/** Runs share the bound functions, so that V8 can inline them. */
const cache = new WeakMap<AnyModule, EventHooks>();

export function eventHooksOf(module: AnyModule): EventHooks {
  const hooks = cache.get(module) ?? {
    receive: module.receive?.bind(module),
    receiveMany: module.receiveMany?.bind(module),
    wake: module.wake?.bind(module),
    check: module.check?.bind(module),
    verdict: module.verdict?.bind(module),
  };
  cache.set(module, hooks);
  return hooks;
}
