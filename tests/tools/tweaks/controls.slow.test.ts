import { expect, it } from 'vitest';
import { controlsOf } from '../../../src/document/presentation.ts';
import type { PlaygroundDocument, RunSpec } from '../../../src/content/schema/document.ts';
import type { Example } from '../../../src/content/examples/example.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { catalog, findExample, otherValues, tweak } from '../../app/playground/tweaks.ts';
import { timesOf } from '../../helpers/demos.ts';
import { sampled } from '../../helpers/sample.ts';
import { computeOnce } from '../../helpers/sharedResults.ts';

const TIMEOUT_MS = 120_000;
/** Most controls act at once, so the whole duration is simulated only for the others. */
const SHARES_OF_DURATION = [0.05, 0.25, 1];

const readMetrics = ({ scenario, commands }: RunSpec, seconds: number): string =>
  computeOnce(['metric values', scenario, commands, seconds], () => {
    const world = openWorld(scenario, commands, { checks: false });
    world.advance(seconds);
    return Object.values(metricValues(world)).join();
  });

/** Whether another value of the control changes a metric of any of the runs. */
function hasEffect(example: Example, path: string): boolean {
  const runsOf = (document: PlaygroundDocument) => [document, ...document.pinned];
  const original = runsOf(example.document);
  const { horizon } = timesOf(example.document);
  return SHARES_OF_DURATION.some((share) =>
    otherValues(example, path).some((value) =>
      runsOf(tweak(example.document, path, value)).some(
        (run, index) => readMetrics(run, share * horizon) !== readMetrics(original[index], share * horizon),
      ),
    ),
  );
}

const controls = examples.flatMap((example) =>
  controlsOf(catalog, example.document).map((path) => ({ example, path, name: `${example.id} ${path}` })),
);

it.each(sampled(controls, ({ name }) => name, 12))(
  'the main control $name changes a run',
  ({ example, path }) => expect(hasEffect(example, path)).toBe(true),
  TIMEOUT_MS,
);

it('finds a control that has no effect', () => {
  // A task without parallel subtasks has none to overlook.
  expect(hasEffect(findExample('sequential-task'), 'architecture.overlook')).toBe(false);
});
