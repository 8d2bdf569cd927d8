import type { Command } from '../../../src/engine/contract/command.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { completeScenario } from '../../../src/engine/scenario/parse.ts';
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

const MAX_OPEN_RUNS = 4;
/** The latest runs, newest first. A reading at a later time continues one of them. */
let openRuns: { key: string; world: World }[] = [];

function readAt(scenario: Scenario, commands: readonly Command[], at: number): Record<string, number> {
  const key = JSON.stringify([{ ...scenario, title: undefined }, commands]);
  return computeOnce(['metrics', key, at], () => {
    const [furthest] = openRuns
      .filter((run) => run.key === key && run.world.now <= at)
      .sort((a, b) => b.world.now - a.world.now);
    const run = furthest ?? { key, world: openWorld(scenario, commands) };
    openRuns = [run, ...openRuns.filter((other) => other !== run)].slice(0, MAX_OPEN_RUNS);
    run.world.advance(at);
    return metricValues(run.world);
  });
}

/** Reads metrics from an example as it ships, or with another seed or variation. Equal runs are simulated once. */
export function experiment({ id, document }: Example, seed?: number): ReadMetric {
  return (metric, { pinned, set = {}, commands = [], at = document.view.duration ?? 0 } = {}) => {
    const run = pinned ? document.pinned.find(({ label }) => label === pinned) : document;
    if (!run) throw new Error(`${id} has no pinned run "${pinned}"`);
    const scenario = patched(run.scenario, { ...(seed !== undefined && { seed }), ...set });
    // With its defaults filled in, a scenario is equal to one that only spells them out.
    return readAt(completeScenario(scenario), [...run.commands, ...commands], at)[metric];
  };
}
