import type { Command } from '../../../src/engine/contract/command.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../src/engine/open.ts';
import type { Example } from '../../../src/content/examples/example.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { computeOnce } from '../../helpers/sharedResults.ts';

export interface Variation {
  /** Label of a pinned run to use in place of the main one. */
  pinned?: string;
  set?: Record<string, Value>;
  commands?: Command[];
  /** Simulated seconds; the example's duration by default. */
  at?: number;
}

export type ReadMetric = (metric: string, variation?: Variation) => number;

/** Reads metrics from an example as it ships, or with another seed or variation. Equal runs are simulated once. */
export function experiment({ id, document }: Example, seed?: number): ReadMetric {
  return (metric, { pinned, set = {}, commands = [], at = document.view.duration ?? 0 } = {}) => {
    const run = pinned ? document.pinned.find(({ label }) => label === pinned) : document;
    if (!run) throw new Error(`${id} has no pinned run "${pinned}"`);
    const scenario = patched(run.scenario, { ...(seed !== undefined && { seed }), ...set });
    const allCommands = [...run.commands, ...commands];
    const values = computeOnce<Record<string, number>>(['metrics', scenario, allCommands, at], () => {
      const world = openWorld(scenario, allCommands);
      world.advance(at);
      return metricValues(world);
    });
    return values[metric];
  };
}
