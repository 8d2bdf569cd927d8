/** A failed task's chain of causes in plain words. */
import { groups } from 'd3';
import type { Cause, CauseKind } from '../../../engine/contract/causes.ts';
import type { Failure } from '../../session/failures.ts';
import type { RunData } from '../../session/runData.ts';
import { capitalize, formatQuantity } from '../../common/format.ts';

const MAX_LISTED = 4;
const CHECKS: readonly CauseKind[] = ['reviewMissed', 'reviewRejected', 'testsMissed', 'testsRejected'];
const ERRORS: readonly CauseKind[] = ['error', 'lie', 'stateLost', 'misreadInput', 'missingFact'];

type Names = Pick<RunData, 'agentName'>;

function joinList(items: readonly string[]): string {
  const distinct = [...new Set(items)];
  const shown =
    distinct.length > MAX_LISTED
      ? [...distinct.slice(0, MAX_LISTED - 1), `${distinct.length - MAX_LISTED + 1} others`]
      : distinct;
  return new Intl.ListFormat('en-GB').format(shown);
}

const listAgents = (names: Names, causes: readonly Cause[]): string =>
  joinList(causes.map(({ agent }) => names.agentName(agent)));

function listSteps(causes: readonly Pick<Cause, 'step'>[]): string {
  const steps = [...new Set(causes.map(({ step }) => step + 1))].sort((a, b) => a - b);
  const isRange = steps.length > 2 && steps[steps.length - 1] - steps[0] === steps.length - 1;
  if (isRange) return `steps ${steps[0]} to ${steps.at(-1)}`;
  return `${steps.length > 1 ? 'steps' : 'step'} ${joinList(steps.map(String))}`;
}

/** Says who built on the wrong result. A cause's `source` is the agent that it came from, or -1. */
function describePassing(names: Names, causes: readonly Cause[]): string {
  const byAgent = groups(causes, ({ agent }) => agent);
  if (byAgent.length >= MAX_LISTED) return `${listAgents(names, causes)} built ${listSteps(causes)} on it.`;
  const sentences = byAgent.map(([agent, own]) => {
    const [{ source }] = own;
    const name = names.agentName(agent);
    const subject =
      source < 0 || source === agent ? name : `${names.agentName(source)} handed it to ${name}, which`;
    return `${subject} built ${listSteps(own)} on it.`;
  });
  return sentences.join(' ');
}

/** Whether a review rejected the same step earlier. A cause's `from` is the time at which it began. */
const followsRejection = ({ step, from }: Cause, chain: readonly Cause[]): boolean =>
  chain.some((cause) => cause.kind === 'reviewRejected' && cause.step === step && cause.from < from);

/** Distinguishes the steps that were rejected earlier, since this review was of their redone results. */
function listReviewedSteps(reviews: readonly Cause[], chain: readonly Cause[]): string {
  const redone = reviews.filter((review) => followsRejection(review, chain));
  if (redone.length === 0) return listSteps(reviews);
  const others = reviews.filter(({ step }) => !redone.some((review) => review.step === step));
  return `the redone ${listSteps(redone)}${others.length > 0 ? `, as well as ${listSteps(others)},` : ''}`;
}

/** One sentence for all the causes of one kind in a chain. A cause's `agent` is negative if no single agent is behind it. */
function describeCauses(names: Names, causes: readonly Cause[], chain: readonly Cause[]): string {
  const [{ kind, agent, source, from, to }] = causes;
  const [agents, steps] = [listAgents(names, causes), listSteps(causes)];
  switch (kind) {
    case 'error':
      return `${agents} made the first error, in ${steps}.`;
    case 'lie':
      return `${agents} reported a false result for ${steps}.`;
    case 'stateLost':
      return `State was lost at the handoff from ${names.agentName(source)} to ${agents}, which made ${steps} wrong.`;
    case 'misreadInput':
      return `${agents} made the first error, in ${steps}, because it had an input only as a summary.`;
    case 'missingFact':
      return `${agents} made the first error, in ${steps}, because nobody had told it a fact that it needed.`;
    case 'sameError':
      return `${agents} made the same error.`;
    case 'copied':
      return `${agents} copied it in the debate.`;
    case 'passedOn':
      return describePassing(names, causes);
    case 'falseAlarm':
      return `That was a redo, after ${agent < 0 ? 'the tests' : agents} had rejected a correct result.`;
    case 'reviewMissed':
      return `${agents} reviewed ${listReviewedSteps(causes, chain)} and missed the error.`;
    case 'reviewRejected':
      return `${agents} rejected ${steps}, but no redo repaired it.`;
    case 'testsMissed':
      return 'The tests missed it.';
    case 'testsRejected':
      return 'The tests caught it, but no retry repaired it.';
    case 'outvoted':
      return `${agents} had ${steps} right, but the wrong result was chosen.`;
    case 'spoiled':
      return `It spoiled the correct result of ${agents} when the answers were joined.`;
    case 'overlooked':
      return `${agent < 0 ? 'The team' : agents} read the task and overlooked ${steps}, so it was never done.`;
    case 'deadline':
      return `The deadline left no time for ${steps}.`;
    case 'budget':
      return `The token budget ran out before ${steps} was done.`;
    case 'crash':
      return `${agent < 0 ? 'An agent' : agents} crashed, and ${steps} was never done.`;
    case 'late':
      return `Every step was correct, but the answer came ${formatQuantity(to - from, 's')} after the deadline.`;
  }
}

/** Moves the reviews that missed an error behind the first rejection, if any of them was of a redone step. */
function orderForTelling(causes: readonly Cause[]): readonly Cause[] {
  const isMiss = ({ kind }: Cause): boolean => kind === 'reviewMissed';
  if (!causes.some((cause) => isMiss(cause) && followsRejection(cause, causes))) return causes;
  const rejection = causes.findIndex(({ kind }) => kind === 'reviewRejected');
  const before = causes.slice(0, rejection + 1);
  return [
    ...before.filter((cause) => !isMiss(cause)),
    ...before.filter(isMiss),
    ...causes.slice(rejection + 1),
  ];
}

export function describeFailure(names: Names, { causes, otherSteps }: Failure): string {
  const sentences = groups(orderForTelling(causes), ({ kind }) => kind).map(([, alike]) =>
    describeCauses(names, alike, causes),
  );
  const isUnchecked = ERRORS.includes(causes[0].kind) && !causes.some(({ kind }) => CHECKS.includes(kind));
  if (isUnchecked) sentences.push('No review or test checked it.');
  if (otherSteps.length > 0)
    sentences.push(`${capitalize(listSteps(otherSteps.map((step) => ({ step }))))} also failed, separately.`);
  return sentences.join(' ');
}
