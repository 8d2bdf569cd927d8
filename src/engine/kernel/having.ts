import type { Layer } from './layer.ts';

/** The layers that have a step which is asked for all the time, looked for once: most have none. */
export const having = (layers: readonly Layer[]) => ({
  /** Those that are told of all that agents say. */
  heeding: layers.filter(({ module, values }) => module.heedsMessages?.(values)),
  learned: layers.filter(({ module }) => module.learned),
  execute: layers.filter(({ module }) => module.execute),
  lasts: layers.filter(({ module }) => module.lasts),
  patience: layers.filter(({ module }) => module.patience),
  /** The uppermost first. */
  verdict: layers.filter(({ module }) => module.verdict).reverse(),
});

export type Having = ReturnType<typeof having>;
