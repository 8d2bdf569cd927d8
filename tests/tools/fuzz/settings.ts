import { catalog } from '../../../src/engine/catalog.ts';
import type { Param, Value } from '../../../src/engine/contract/params.ts';
import { Recorder } from '../../../src/engine/kernel/recording/recorder.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { boundaryValues, type Family } from '../../../src/analysis/conformance/scenarios.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import { isReadable, type Fuzzer, formatError } from './fuzzer.ts';
import { Random } from './random.ts';

/** Typical numbers of agents, from 1 to the size of the largest questions. */
const SIZES = [1, 2, 3, 7, 24, 100, 1000];

/** The probability of leaving out each optional module family. */
const OMISSION_PROBABILITY: Partial<Record<Family, number>> = {
  architecture: 0.7,
  learner: 0.7,
  population: 0.6,
  faults: 0.4,
};

function randomValue(param: Param, random: Random): Value {
  if (random.chance(0.3)) return param.default;
  const extremes = boundaryValues(param);
  if (param.kind !== 'number' || random.chance(0.7)) return random.pick(extremes);
  const value = param.min + random.uniform() * (param.max - param.min);
  return param.integer ? Math.round(value) : value;
}

/**
 * A random scenario from the whole catalog, with many parameters at their extremes. It may be invalid, in
 * which case the engine must explain why.
 */
export function randomScenario(random: Random): Record<string, unknown> {
  const scenario: Record<string, unknown> = {
    version: 1,
    seed: random.below(1000),
    agents: random.pick(SIZES),
  };
  for (const family of Object.keys(catalog) as Family[]) {
    if (catalog[family].size === 0 || random.chance(OMISSION_PROBABILITY[family] ?? 0)) continue;
    const entry = random.pick([...catalog[family].values()]);
    const choice: Record<string, Value> = { id: entry.id };
    for (const [key, param] of Object.entries(entry.params))
      if (random.chance(0.5)) choice[key] = randomValue(param, random);
    scenario[family] = family === 'faults' || family === 'remedies' ? [choice] : choice;
  }
  return scenario;
}

/** Enough events to reach most code paths, and few enough to run 10,000 cases. */
const MAX_EVENTS = 2000;
/** The page has a similar, higher limit. A scenario that exceeds it is rejected with a readable error. */
const MAX_WORK_PER_EVENT = 200_000;

/** Every random scenario must either run or be rejected with a readable error. */
export const settings: Fuzzer = {
  description: 'random combinations of modules and parameters',
  runCase(seed) {
    const scenario = randomScenario(new Random(seed));
    try {
      atOnce(new Recorder(partsOf(scenario), [], MAX_WORK_PER_EVENT).record(undefined, MAX_EVENTS));
      return null;
    } catch (error) {
      if (error instanceof RangeError && isReadable(error.message)) return null;
      return `${formatError(error)}\n  ${JSON.stringify(scenario)}`;
    }
  },
};
