/**
 * Before revision 9, every retry of a workflow was a fresh attempt, and all its copies shared one difficulty. That
 * overstated success, so only lessons keep it: their marks depend on it.
 */
import type { PlaygroundDocument, RunSpec } from '../../../content/schema/document.ts';
import { isObject } from '../../../engine/contract/values.ts';
import { workflowFactsOf } from '../../customWorkflow.ts';
import type { Origin } from './defaults.ts';

type Rule = 'fresh' | 'harder';

const FIRST_REVISION = 9;
const NOTICE =
  'This workflow’s figures may have changed: retries now mend less, as real models’ do, and separate tasks differ in difficulty. For the former figures, set Retries (environment.retry) to Fresh attempts (fresh).';

export const predatesRetryRule = (revision = FIRST_REVISION): boolean => revision < FIRST_REVISION;

/** Whether a run's results depend on a rule that it does not name. */
export const omitsRetryRule = ({ scenario }: RunSpec): boolean =>
  isObject(scenario?.environment) &&
  scenario.environment.retry === undefined &&
  workflowFactsOf(scenario.environment)?.dependsOnRetryRule === true;

function withRule<Run extends RunSpec>(run: Run, retry: Rule): Run {
  if (!omitsRetryRule(run)) return run;
  return { ...run, scenario: { ...run.scenario, environment: { ...run.scenario.environment, retry } } };
}

export function withFormerRetries(
  run: RunSpec,
  notices: string[],
  { revision, isInLesson }: Origin,
): RunSpec {
  if (!predatesRetryRule(revision)) return run;
  if (isInLesson) return withRule(run, 'fresh');
  if (omitsRetryRule(run)) notices.push(NOTICE);
  return run;
}

/** Names the rule in each of a document's runs that omits it. */
export function withRetryRule(document: PlaygroundDocument, retry: Rule): PlaygroundDocument {
  const { pinned, aside, start } = document;
  return {
    ...withRule(document, retry),
    pinned: pinned.map((run) => withRule(run, retry)),
    ...(aside && { aside: aside.map((run) => withRule(run, retry)) }),
    ...(start && { start: withRule(start, retry) }),
  };
}
