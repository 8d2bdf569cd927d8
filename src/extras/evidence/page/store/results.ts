import type { ArchitectureResults } from '../../../../content/questions/architecture/comparison.ts';
import stored from '../../../../content/questions/architecture/results.json';

/** The precomputed results of the team model on the benchmarks of the paper to which it is fitted. */
export const results = stored as ArchitectureResults;
