import { examples } from '../../../src/content/examples/index.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { bestTimes, type Result, type Trial } from '../measure.ts';
import { openLiveRun } from './liveRun.ts';

const PROFILED = ['votes-level-off', 'cliff', 'value-factorization'];

/** An example's whole timeline as the Playground records it, against the same run unobserved, as in a study. */
export function exampleRecordingCost(): Result[] {
  return examples
    .filter(({ id }) => PROFILED.includes(id))
    .map(({ id, document: { scenario, view } }) => {
      const { duration } = view;
      if (duration === undefined) throw new Error(`The example ${id} has no duration.`);
      const recorded = (): Trial => {
        const run = openLiveRun(scenario, duration);
        run.seek(duration, false);
        return { operations: 1, kept: run };
      };
      const unobserved = (): Trial => {
        const world = openWorld(scenario);
        world.advance(duration);
        return { operations: 1, kept: world };
      };
      const [live, study] = bestTimes(5, recorded, unobserved).map((nanoseconds) => nanoseconds / 1e6);
      return {
        work: `Recorded run ÷ unobserved run, ${id}`,
        result: `${(live / study).toFixed(1)}× (${live.toFixed(0)} ms against ${study.toFixed(0)} ms)`,
        target: '≤ 4×',
      };
    });
}
