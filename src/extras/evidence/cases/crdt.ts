/**
 * Runs the cases of cases.json on conflict-free replicated data types. A case is a reference figure, with its
 * experiment described in the source's own terms.
 */
import { Chance } from '../../../engine/math/chance.ts';
import { dataTypes } from '../../../engine/modules/protocols/replication/crdt/dataTypes.ts';
import type { ReplicatedType } from '../../../engine/modules/protocols/replication/crdt/replicatedType.ts';
import type { Translator } from '../types.ts';

const REPLICAS = 4;
const STEPS = 12;

/** The semilattice laws. Each returns the two sides of its equation. */
const laws: Record<
  string,
  (type: ReplicatedType<unknown>, a: unknown, b: unknown, c: unknown) => [unknown, unknown]
> = {
  commutative: (type, a, b) => [type.merge(a, b), type.merge(b, a)],
  associative: (type, a, b, c) => [type.merge(type.merge(a, b), c), type.merge(a, type.merge(b, c))],
  idempotent: (type, a, b) => [type.merge(type.merge(a, b), type.merge(a, b)), type.merge(a, b)],
};

/** Counts violations of the law named in the case's id, over all data types. */
export const crdtCases: Translator = ({ id, scenario: fields, metric }, effort) => {
  const law = Object.keys(laws).find((name) => id.toLowerCase().includes(name));
  if (!('merge' in fields) || law === undefined || metric !== 'violations') return null;
  const trials = Math.max(Number(fields.trials ?? 0), effort.reps);
  const chance = new Chance(effort.seed, 'laws of replicated types');
  let violations = 0;
  for (let trial = 0; trial < trials; trial++)
    for (const type of Object.values(dataTypes)) {
      const [a, b, c] = createRandomReplicas(type, chance);
      const [left, right] = laws[law](type, a, b, c);
      if (JSON.stringify(left) !== JSON.stringify(right)) violations += 1;
    }
  return {
    value: violations,
    reps: trials,
    reading: `${Object.keys(dataTypes).join(', ')}: replica states after random updates and merges`,
  };
};

/** The states of several replicas after a random history of updates and merges. */
export function createRandomReplicas(type: ReplicatedType<unknown>, chance: Chance): unknown[] {
  const states: unknown[] = new Array(REPLICAS).fill(type.empty);
  const serials = new Int32Array(REPLICAS);
  for (let step = 0; step < STEPS; step++) {
    const actor = chance.below(REPLICAS);
    if (chance.flip(0.6))
      states[actor] = type.applyRandom(states[actor], actor, ++serials[actor], chance.uint32());
    else states[actor] = type.merge(states[actor], states[chance.below(REPLICAS)]);
  }
  return states;
}
