/** Amdahl's law (1967): the speedup of a fixed workload on n processors. */
export const amdahl = (serialShare: number, n: number): number => 1 / (serialShare + (1 - serialShare) / n);

/** Gustafson's law (1988): the speedup when the parallel part of the workload grows with n. */
export const gustafson = (serialShare: number, n: number): number => n - serialShare * (n - 1);

/**
 * The Universal Scalability Law (Gunther 1993, 2007): capacity n / (1 + σ(n − 1) + κn(n − 1)) relative to one
 * node, with contention σ and coherency cost κ.
 */
export const universalScalability = (contention: number, coherency: number, n: number): number =>
  n / (1 + contention * (n - 1) + coherency * n * (n - 1));

/** The n at which that capacity is largest: √((1 − σ)/κ), Infinity without coherency cost. */
export const peakSize = (contention: number, coherency: number): number =>
  Math.sqrt((1 - contention) / coherency);
