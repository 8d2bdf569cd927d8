import type { Resumable } from '../contract/resumable.ts';
import { errorText } from '../contract/values.ts';

type Outcome<T> = { value: T } | { error: string };

/** One parse of one text. It has an `outcome` once it has finished. */
interface ParseJob<T> {
  text: string;
  progress: Resumable<T>;
  outcome?: Outcome<T>;
}

/**
 * Parses a text parameter once, and shares the result between validation and every world that uses the text.
 * If one caller pauses partway, the next caller resumes the same parse.
 */
export class CachedParser<T> {
  private readonly parse: (text: string) => Resumable<T>;
  private last: ParseJob<T> | undefined;
  private readonly jobsByOwner = new WeakMap<object, ParseJob<T>>();

  /** `parse` must throw an error with a readable message for invalid text. */
  constructor(parse: (text: string) => Resumable<T>) {
    this.parse = parse;
  }

  /** Returns the error message for an invalid text, or null. */
  *check(text: string): Resumable<string | null> {
    const outcome = yield* finishJob(this.getJob(text));
    return 'error' in outcome ? outcome.error : null;
  }

  /**
   * Returns the parsed value, or throws a RangeError. The result stays cached while `owner` is alive, even if
   * other texts are parsed. A module that passes its parameter values as the owner in `init` therefore gets
   * the result immediately in every later event.
   */
  *read(text: string, owner?: object): Resumable<T> {
    const outcome = yield* finishJob(this.getJob(text, owner));
    if ('error' in outcome) throw new RangeError(outcome.error);
    return outcome.value;
  }

  private getJob(text: string, owner?: object): ParseJob<T> {
    const ownersJob = owner && this.jobsByOwner.get(owner);
    const cached = [ownersJob, this.last].find((candidate) => candidate?.text === text);
    const job = cached ?? { text, progress: this.parse(text) };
    if (!cached) this.last = job;
    // Keep the caller's copy of the text, since identical strings compare in O(1) and equal copies in O(n).
    job.text = text;
    if (owner) this.jobsByOwner.set(owner, job);
    return job;
  }
}

function* finishJob<T>(job: ParseJob<T>): Resumable<Outcome<T>> {
  while (!job.outcome) {
    try {
      const step = job.progress.next();
      if (step.done) job.outcome = { value: step.value };
    } catch (error) {
      job.outcome = { error: errorText(error) };
    }
    yield;
  }
  return job.outcome;
}
