/**
 * Runs the cases of cases.json on random numbers. A case is a reference figure, with its experiment described in
 * the source's own terms.
 */
import { Chance } from '../../../engine/math/chance.ts';
import { nextBits } from '../../../engine/math/sfc32.ts';
import { meanOf, numberIn } from '../summary.ts';
import type { Translator } from '../types.ts';

/** Checks the engine's generator (sfc32) and samplers. Test vectors of other generators are skipped. */
export const chanceCases: Translator = ({ scenario: fields, metric }, { seed }) => {
  const generator = String(fields.generator ?? '');
  if (/^sfc32\b/i.test(generator)) {
    // The case gives the four words of the state as "a=…, b=…", and asks for the "first N" outputs.
    const state = Int32Array.from(['a', 'b', 'c', 'd'], (name) => numberIn(generator, `\\b${name}`) | 0);
    const count = numberIn(metric, 'first');
    return { value: Array.from({ length: count }, () => nextBits(state, 0) >>> 0), reps: 1 };
  }
  if (typeof fields.sampler !== 'string' || !metric.startsWith('mean; variance')) return null;
  const sample = parseSampler(fields.sampler, new Chance(seed, 'evidence'));
  if (sample === null) return null;
  const values = Float64Array.from({ length: Number(fields.n ?? 1e6) }, sample);
  const { value, sd, reps } = meanOf(values);
  return { value: [value, sd * sd], reps };
};

/** Parses a description such as "Exp(mean 2)", "N(3,2^2)" or "Geometric p=0.2 on {1,2,..}". */
function parseSampler(description: string, rng: Chance): (() => number) | null {
  const numbers = Array.from(description.matchAll(/\d+(?:\.\d+)?/g), ([text]) => Number(text));
  const [first, second] = numbers;
  if (description.startsWith('U(')) return () => first + (second - first) * rng.uniform();
  if (/^Exp/i.test(description)) return () => rng.exponential(first);
  if (description.startsWith('N(')) return () => rng.normal(first, second);
  if (/^Poisson/i.test(description)) return () => rng.poisson(first);
  if (/^Geometric/i.test(description)) return () => rng.geometric(first);
  if (/^Binomial/i.test(description)) return () => rng.binomial(first, second);
  return null;
}
