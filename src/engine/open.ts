/**
 * The engine's entry points: they turn a scenario into a running simulation (`World`) or a recording. Its
 * `Parts` are the graph, the network and one layer for each module.
 */
import { catalog, findInCatalog } from './catalog.ts';
import type { Command } from './contract/command.ts';
import type { Network } from './contract/network.ts';
import type { Protocol } from './contract/protocol.ts';
import type { Recording } from './contract/recording.ts';
import { type Scenario, several } from './contract/scenario.ts';
import type { Topology } from './contract/topology.ts';
import { atOnce, type Resumable, resultOf } from './contract/resumable.ts';
import type { AnyModule, Parts, LayerSpec } from './kernel/parts.ts';
import { Recorder } from './kernel/recording/recorder.ts';
import type { WorldOptions } from './kernel/worldContext.ts';
import { World } from './kernel/world.ts';
import { Chance } from './math/chance.ts';
import { metrics } from './modules/metrics/index.ts';
import { resolveModule } from './programs.ts';
import { completeScenario } from './scenario/parse.ts';
import { metNeeds, noEffectWarning } from './contract/prerequisites.ts';

/** The single-choice families that have hooks, in layer order. */
const LAYERS = ['protocol', 'environment', 'architecture', 'learner', 'population'] as const;

/** Resolves a scenario's modules and builds its graph. Throws a RangeError that lists all problems. */
export const partsOf = (written: unknown): Parts => atOnce(assembleParts(completeScenario(written)));

/** The resumable form of `partsOf`, for a validated scenario. */
export function* assembleParts(scenario: Scenario): Resumable<Parts> {
  const topology = catalog.topology.get(scenario.topology.id) as Topology;
  const chance = new Chance(scenario.seed, 'topology');
  const layers: LayerSpec[] = [];
  for (const name of LAYERS) {
    const choice = scenario[name];
    if (choice) layers.push({ path: name, part: resolveModule(name, choice) as AnyModule, choice });
  }
  for (const name of several)
    for (const [i, choice] of (scenario[name] ?? []).entries()) {
      const module = catalog[name].get(choice.id) as AnyModule;
      const warning = noEffectWarning(findInCatalog, scenario, name, choice, module.label);
      // A module's own warnings are beside the point if it can have no effect.
      const part = warning === null ? module : { ...module, warnings: () => [warning] };
      layers.push({ path: `${name}.${i}`, part, choice });
    }
  return {
    scenario,
    graph: yield* resultOf(topology.build(scenario.agents, scenario.topology, chance)),
    network: catalog.network.get(scenario.network.id) as Network,
    layers,
    metrics,
    provides: metNeeds(findInCatalog, scenario),
  };
}

export interface OpenOptions extends WorldOptions {
  /** Replaces the scenario's protocol, for mutation tests of the invariant checks. */
  protocol?: Protocol;
}

/** Creates a simulation at time 0. Throws a RangeError if the scenario or a command is invalid. */
export function openWorld(
  scenario: unknown,
  commands: readonly Command[] = [],
  { protocol, ...options }: OpenOptions = {},
): World {
  const parts = partsOf(scenario);
  const layers = parts.layers.map((one) =>
    protocol && one.path === 'protocol' ? { ...one, part: protocol } : one,
  );
  const world = new World({ ...parts, layers }, commands, options);
  world.startup.advance();
  return world;
}

/** The default work limit: two million messages, each counted when sent and when received. */
export const DEFAULT_WORK_LIMIT = 4_000_000;

/** Records a run until it ends, or for at most `seconds`. */
export function record(scenario: unknown, commands: readonly Command[] = [], seconds?: number): Recording {
  return atOnce(new Recorder(partsOf(scenario), commands).record(seconds, DEFAULT_WORK_LIMIT));
}
