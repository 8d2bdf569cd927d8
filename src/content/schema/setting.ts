import type { Value } from '../../engine/contract/params.ts';

/** A run's present value of a parameter, by its path. Undefined if the run has no such parameter. */
export type ReadSetting = (path: string) => Value | undefined;
