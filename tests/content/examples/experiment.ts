import { createHash } from 'node:crypto';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../src/engine/open.ts';
import type { Example } from '../../../src/content/examples/example.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';

export interface Variation {
  /** Label of a pinned run to use in place of the main one. */
  pinned?: string;
  set?: Record<string, Value>;
  commands?: Command[];
  /** Simulated seconds; the example's duration by default. */
  at?: number;
}

export type ReadMetric = (metric: string, variation?: Variation) => number;

/** By a hash of the run. Examples and lesson steps share many runs. */
const results = new Map<string, Record<string, number>>();

/** Reads metrics from an example as it ships, or with another seed or variation. Equal runs are simulated once. */
export function experiment({ id, document }: Example, seed?: number): ReadMetric {
  return (metric, { pinned, set = {}, commands = [], at = document.view.duration ?? 0 } = {}) => {
    const run = pinned ? document.pinned.find(({ label }) => label === pinned) : document;
    if (!run) throw new Error(`${id} has no pinned run "${pinned}"`);
    const scenario = patched(run.scenario, { ...(seed !== undefined && { seed }), ...set });
    const allCommands = [...run.commands, ...commands];
    const key = createHash('sha1')
      .update(JSON.stringify([scenario, allCommands, at]))
      .digest('hex');
    let values = results.get(key);
    if (!values) {
      const world = openWorld(scenario, allCommands);
      world.advance(at);
      values = metricValues(world);
      results.set(key, values);
    }
    return values[metric];
  };
}
