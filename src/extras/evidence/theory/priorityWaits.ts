import { erlangC } from './erlang.ts';

/**
 * The mean wait of each class in a non-preemptive priority queue, most urgent class first (Cobham, Operations
 * Research 2(1), 1954, equations 3 and 8). Class k waits R / ((1 − σₖ₋₁)(1 − σₖ)), where σₖ is the load of
 * the classes up to k. The wait is Infinity if σₖ ≥ 1.
 *
 * Service is exponential. With one server, R = Σ λᵢE[Sᵢ²]/2. With c servers, all classes must have the same
 * mean service time, and R = C(c, a) × mean / c, where C is the Erlang C formula.
 */
export function priorityWaits(servers: number, rates: readonly number[], means: readonly number[]): number[] {
  let offeredLoad = 0;
  let residualWork = 0;
  rates.forEach((rate, i) => {
    offeredLoad += rate * means[i];
    residualWork += rate * means[i] * means[i];
  });
  if (servers > 1)
    residualWork =
      (erlangC(servers, offeredLoad) * (offeredLoad / rates.reduce((sum, rate) => sum + rate, 0))) / servers;
  let higherLoad = 0;
  return rates.map((rate, i) => {
    const cumulativeLoad = higherLoad + (rate * means[i]) / servers;
    const wait = cumulativeLoad >= 1 ? Infinity : residualWork / ((1 - higherLoad) * (1 - cumulativeLoad));
    higherLoad = cumulativeLoad;
    return wait;
  });
}
