/** The sentences under the rows of “Why?”. */
import type { Causes } from '../../../../findings/why/causes.ts';
import { cancelOut } from '../../../../findings/why/ranking.ts';
import { hasDoneHarm, type Remedies } from '../../../../findings/why/remedies.ts';
import { isComplete, type TrialSetup } from '../../../../findings/why/trials.ts';
import type { Outcome } from './trialJobs.ts';

const STOPPED = 'A worker stopped, so some trials are missing. Open this panel again to repeat them.';

export function describeCauses({ value, isCutShort }: Outcome<Causes>): string | undefined {
  if (isCutShort) return STOPPED;
  if (!value) return 'The earlier settings have no such result to compare with.';
  const missing = value.changes.filter(({ alone, undone }) => !alone || !undone);
  if (missing.length === 0)
    return cancelOut(value.leading) ? 'These changes pull in opposite directions.' : undefined;
  const names = new Intl.ListFormat('en-GB').format(missing.map(({ change }) => `“${change.label}”`));
  return `${names} cannot be run apart from the other changes, so the order may be wrong.`;
}

/** Whether a change has done harm to the current design, or some of its runs have no result. */
export function needsRemedy({ rules }: TrialSetup, causes?: Causes, remedies?: Remedies): boolean {
  const lacksResults = remedies !== undefined && !isComplete(remedies.now);
  return lacksResults || (causes !== undefined && hasDoneHarm(causes.designs[0], rules));
}

/** How far the search has come. That nothing helps is said only where something `isWrong`. */
export function describeRemedies(
  { value, isFinal, isCutShort }: Outcome<Remedies>,
  isWrong: boolean,
): string | undefined {
  if (isCutShort) return STOPPED;
  if (value && value.left > 0)
    return `Tried ${value.total - value.left} of ${value.total}${isFinal ? '.' : '…'}`;
  if (!isWrong || value?.offered.length) return undefined;
  if (!value?.tried) return 'There is no remedy to try here.';
  return value.tried === 1
    ? 'The one remedy tried does not help.'
    : `None of the ${value.tried} remedies tried helps.`;
}
