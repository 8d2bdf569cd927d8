/** Generates an input from a seed and checks how the product handles it. */
export interface Fuzzer {
  /** Describes the generated inputs, for the command's help. */
  description: string;
  /** The CPU time allowed per case, for work that no event counter bounds. */
  maxCpuMs?: number;
  /** Returns a description of the failure, or null. Throws only if the code under test does. */
  runCase(seed: number): string | null;
}

/** Sends one request to a worker and measures how long it takes. */
export type TimeRequest = <T>(label: string, request: () => T | Promise<T>) => Promise<T>;

/** A workload that checks that workers respond in time. */
export interface ResponsivenessCheck {
  description: string;
  /** The number of cases, if it is finite. */
  cases?: number;
  /** `maxSlices` overrides the check's own limit on time slices per run. */
  runCase(seed: number, timed: TimeRequest, maxSlices?: number): Promise<void>;
}

/** An error with the top of its stack, for a failure report. */
export const formatError = (error: unknown): string =>
  error instanceof Error
    ? (error.stack ?? error.message).split('\n').slice(0, 4).join('\n  ')
    : String(error);

/** Whether an error message is written for users, and not leaked from a JavaScript error. */
export const isReadable = (message: string): boolean =>
  message !== '' &&
  !/\[object|: undefined;|TypeError|is not a function|is not iterable|Cannot read/.test(message);
