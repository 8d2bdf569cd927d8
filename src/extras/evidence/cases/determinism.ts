/**
 * Runs the cases of cases.json on determinism. A case is a reference figure, with its experiment described in the
 * source's own terms.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import { openWorld } from '../../../engine/open.ts';
import { catalog } from '../../../engine/catalog.ts';
import { fingerprint } from '../../../analysis/conformance/worlds.ts';
import type { Translator } from '../types.ts';

const SCENARIOS = 100;
const RUNS = 3;
/** A run ends at whichever of these limits it reaches first. */
const MAX_SECONDS = 20;
const MAX_WORK = 20_000;

/** Cycles through all protocols and several topologies, with message loss, duplication and crashes. */
function createScenario(i: number): JsonObject {
  const protocols = [...catalog.protocol.keys()];
  const topologies = ['complete', 'ring', 'watts-strogatz', 'star', 'random-regular'];
  return {
    version: 1,
    seed: i,
    agents: 8 + (i % 13),
    topology: { id: topologies[i % topologies.length] },
    network: { id: i % 2 === 0 ? 'exponential' : 'uniform', meanSeconds: 0.2, loss: 0.1, duplication: 0.1 },
    protocol: { id: protocols[i % protocols.length] },
    environment: { id: i % 3 === 0 ? 'records' : 'facts' },
    faults: [{ id: 'crash', betweenSeconds: 5 }],
  };
}

/**
 * Repeats each scenario with the same seed, and reports the largest number of distinct fingerprints that any
 * of them produced. Browsers are compared separately, by `npm run hunt -- digest`.
 */
export const determinismCases: Translator = ({ metric }) => {
  if (!metric.includes('distinct trajectory hashes')) return null;
  let maxDistinct = 0;
  for (let i = 0; i < SCENARIOS; i++) {
    const fingerprints = new Set<string>();
    for (let run = 0; run < RUNS; run++) {
      const world = openWorld(createScenario(i), [], { digest: true });
      world.advance(MAX_SECONDS, MAX_WORK);
      fingerprints.add(fingerprint(world));
    }
    maxDistinct = Math.max(maxDistinct, fingerprints.size);
  }
  return {
    value: maxDistinct,
    reps: SCENARIOS * RUNS,
    scenario: createScenario(0),
    reading:
      'Three runs in one runtime; Chromium, Firefox, WebKitGTK and Node are compared by npm run hunt -- digest',
  };
};
