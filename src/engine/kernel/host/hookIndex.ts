import type { Layer } from './layer.ts';

/**
 * Lists the layers, or module instances, that implement each frequently called hook, so that the kernel need
 * not ask every layer for every event. A list has the name of its hook in `Hooks` or `Remedy`.
 */
export const indexLayersByHook = (layers: readonly Layer[]) => ({
  /** Layers that observe every message. */
  messageObservers: layers.filter(({ module, values }) => module.heedsMessages?.(values)),
  learned: layers.filter(({ module }) => module.learned),
  /** Whether every layer with a `learned` hook can also take many agents in one call. */
  canLearnInBulk: layers.every(({ module }) => !module.learned || module.learnedMany),
  execute: layers.filter(({ module }) => module.execute),
  stepDuration: layers.filter(({ module }) => module.stepDuration),
  timeout: layers.filter(({ module }) => module.timeout),
  beginCall: layers.filter(({ module }) => module.beginCall),
  /** In reverse, because a later layer's verdict overrides an earlier one's. */
  verdict: layers.filter(({ module }) => module.verdict).reverse(),
});

export type HookIndex = ReturnType<typeof indexLayersByHook>;
