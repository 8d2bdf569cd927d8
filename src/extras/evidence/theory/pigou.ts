/** Mean latency under selfish and under optimal routing, and their ratio. */
export interface Routing {
  equilibrium: number;
  optimum: number;
  priceOfAnarchy: number;
}

/**
 * Pigou's example: unit demand on two parallel links, one with latency `fixed` and one with `slope` times its
 * load. Pigou 1920; Roughgarden & Tardos, Journal of the ACM 49(2), 2002.
 */
export function pigou(fixed = 1, slope = 1): Routing {
  const selfish = Math.min(1, fixed / slope);
  const best = Math.min(1, fixed / (2 * slope));
  const cost = (share: number) => slope * share * share + fixed * (1 - share);
  return { equilibrium: cost(selfish), optimum: cost(best), priceOfAnarchy: cost(selfish) / cost(best) };
}
