/**
 * The one place where stored documents get today's names, so that the engine and the page know no others. To rename
 * something that users store, add a row to a step's table, or a step to the list.
 */
import type { PlaygroundDocument, RunSpec } from '../../../content/schema/document.ts';
import { type Origin, withFormerDefaults } from './defaults.ts';
import { withPresentParameters } from './parameters.ts';
import { withPresentPictures } from './pictures.ts';
import { withPresentRange } from './ranges.ts';
import { withFormerRetries } from './retries.ts';
import { withPresentRoles } from './roles.ts';

/** Takes a run that is not yet validated, and leaves a current or invalid one as it is. It may add notices. */
type Step = (run: RunSpec, notices: string[], origin: Origin) => RunSpec;

/** Each step sees the result of those before it. */
const STEPS: readonly Step[] = [
  withPresentParameters,
  withPresentRoles,
  withFormerDefaults,
  withFormerRetries,
];

export const migrateRun = <Run extends RunSpec>(run: Run, notices: string[] = [], origin: Origin = {}): Run =>
  STEPS.reduce((current, step) => ({ ...current, ...step(current, notices, origin) }), run);

/** Brings up to date how a document is shown. Its runs stay as they are. */
export const migrateView = (document: PlaygroundDocument): PlaygroundDocument =>
  withPresentRange(withPresentPictures(document));

/** For a scenario that is stored without commands, as in the header of a study's table. */
export const migrateScenario = (scenario: unknown): unknown =>
  migrateRun({ scenario: scenario as RunSpec['scenario'], commands: [] }).scenario;
