/** One way to attack: what a number stands for is tried, and any fault told in words. */
export interface Kind {
  /** What is made and changed at random. */
  says: string;
  /** Processor time that a case may take, where no counter bounds it. */
  atMostMs?: number;
  /** Null if all went well. Throws only where what it tries does. */
  attack(seed: number): string | null;
}

/** Makes one request of a thread, and takes its time. */
export type Timed = <T>(what: string, request: () => T | Promise<T>) => Promise<T>;

/** One way to keep the threads busy. */
export interface Wait {
  says: string;
  /** Where there are only so many. */
  cases?: number;
  /** `slices`: of one run at most, in place of its own choice. */
  ask(seed: number, timed: Timed, slices?: number): Promise<void>;
}

/** What somebody threw, as it stands in a report. */
export const thrown = (error: unknown): string =>
  error instanceof Error
    ? (error.stack ?? error.message).split('\n').slice(0, 4).join('\n  ')
    : String(error);

/** Whether a refusal shows what came as a person would read it. */
export const isInWords = (message: string): boolean =>
  message !== '' &&
  !/\[object|: undefined;|TypeError|is not a function|is not iterable|Cannot read/.test(message);
