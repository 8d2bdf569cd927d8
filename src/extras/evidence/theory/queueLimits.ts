/**
 * The mean sojourn time when each arrival joins the shortest of d random queues, in the limit of infinitely
 * many queues with service rate 1: Σ λ^((d^i − d)/(d − 1)). Mitzenmacher 1996; Vvedenskaya, Dobrushin &
 * Karpelevich 1996.
 */
export function shortestQueueSojourn(choices: number, load: number): number {
  if (choices === 1) return 1 / (1 - load);
  let sum = 0;
  let exponent = 0;
  let power = choices;
  for (;;) {
    const term = load ** exponent;
    if (term < 1e-18) return sum;
    sum += term;
    exponent += power;
    power *= choices;
  }
}

/** The probability that at least one leaf is slow. Dean & Barroso, The tail at scale, CACM 56(2), 2013. */
export const anySlowProbability = (leaves: number, probability: number): number =>
  1 - (1 - probability) ** leaves;
