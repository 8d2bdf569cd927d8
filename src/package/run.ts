import type { Command } from '../engine/contract/command.ts';
import { atOnce } from '../engine/contract/pausing.ts';
import { completeScenario } from '../engine/scenario/parse.ts';
import { measuresOf } from '../lab/study/measures.ts';
import { running } from '../lab/study/running.ts';
import { opened } from './opened.ts';

export interface RunOptions {
  /** In place of the scenario's own. */
  seed?: number;
  /** Simulated seconds that it lasts. Absent: until it ends by itself, and an hour at most. */
  seconds?: number;
  /** What hands do, beside what a link or file holds. */
  commands?: readonly Command[];
}

export interface Outcome {
  seed: number;
  /** The state of the verdict: "converged", "done", …; "time" or "events" where a bound ended the run. */
  ended: string;
  /** All measures by their full names: "environment.tokens", "world.sent". */
  measures: Readonly<Record<string, number>>;
}

/** One run to its end, of an object, a file or a link. Throws a RangeError in words if it can't be. */
export function run(scenario: unknown, options: RunOptions = {}): Outcome {
  const { scenario: written, commands } = opened(scenario);
  const { seed = Number(written.seed), seconds } = options;
  const measure = [...measuresOf(completeScenario({ ...written, seed })).keys()];
  const work = running(
    {
      ...{ scenario: written, commands: [...commands, ...(options.commands ?? [])], measure },
      ...{ vary: {}, designs: { run: {} }, seeds: 1 },
      ...(seconds !== undefined && { seconds }),
    },
    { run: 0, seed, design: 'run', values: {} },
  );
  const { ended, measures } = atOnce(work);
  return { seed, ended, measures };
}
