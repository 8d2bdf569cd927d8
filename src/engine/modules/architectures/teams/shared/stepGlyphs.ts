/**
 * The captions and badges (glyphs) on the nodes of the network view that say which step of the current task
 * each agent has. Steps are shown numbered from 1.
 */
import type { Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { TaskRun } from './state.ts';

/** What the glyphs read of a team's state. */
interface TaskInProgress {
  run: TaskRun | null;
}

/** Whether an agent's attempt at a step, by default its current one, checks the result of a peer. */
export type PeerCheckTest<V> = (run: TaskRun, values: V, agent: number, step?: number) => boolean;

/** A `PeerCheckTest` for one agent. It is false for step -1, which means that the agent is attempting none. */
type IsCheck = (step: number) => boolean;

/** The latest thing that an agent has finished, according to the task's record (`trail`). Reviews take precedence. */
function describeLatest(
  { trail, groups, orchestrator, owners }: TaskRun,
  agent: number,
  isCheck: IsCheck,
): string | undefined {
  const review = trail?.reviews.findLast((event) => event.agent === agent);
  if (review) return `${review.isRejected ? 'rejected' : 'accepted'} step ${review.step + 1}`;
  const attempt = trail?.attempts.findLast((event) => event.agent === agent);
  if (!attempt) return undefined;
  const stepName = `step ${attempt.step + 1}`;
  if (attempt.cause === 'copied') return `adopted a peer’s ${stepName}`;
  const hasOrchestrator = orchestrator >= 0;
  if (!hasOrchestrator) return `did ${stepName}`;
  if (isCheck(attempt.step)) return `checked ${stepName}`;
  // An orchestrator's workers form one group, which holds the progress of each step.
  if (groups.at(0)?.accepted[attempt.step]) return `${stepName} accepted`;
  const madeFirstAttempt = owners[attempt.step] === agent;
  return madeFirstAttempt ? `reported ${stepName}` : `redid ${stepName}`;
}

/** What an agent is doing or, if it is idle, what it did last. */
function describeWork(run: TaskRun, agent: number, isCheck: IsCheck): string | undefined {
  const step = run.currentStep[agent];
  if (isCheck(step)) return `step ${step + 1} of Agent ${run.owners[step]}`;
  if (step >= 0) {
    const isRetry = run.attemptsEnded[step] > 0;
    return isRetry ? `step ${step + 1} again` : `step ${step + 1}`;
  }
  if (run.reviewing[agent] >= 0) return `reviews step ${run.reviewing[agent] + 1}`;
  if (agent === run.orchestrator && run.busy[agent]) return `plans task ${run.task.serial + 1}`;
  return describeLatest(run, agent, isCheck);
}

/** If any agent is selfish, the nodes show effort (incentives/glyphs.ts) instead of the step caption. */
const hasNoSelfishAgent = (_state: unknown, { traits }: Host): boolean =>
  traits.selfishness.every((weight) => weight === 0);

export const stepCaption = <V>(isPeerCheck?: PeerCheckTest<V>): Glyph<TaskInProgress, V> => ({
  kind: 'caption',
  label: 'Current step',
  applies: hasNoSelfishAgent,
  read({ run }, _host, values, agent) {
    if (!run) return undefined;
    const isCheck: IsCheck = (step) => isPeerCheck?.(run, values, agent, step) ?? false;
    return describeWork(run, agent, isCheck);
  },
});

/** For a tree, whose leaves have no room for captions. */
export const stepBadge: Glyph<TaskInProgress> = {
  kind: 'badge',
  label: 'Step in work or review',
  read({ run }, _host, _values, agent) {
    // Each is -1 unless the agent is attempting or reviewing a step.
    const step = run ? Math.max(run.currentStep[agent], run.reviewing[agent]) : -1;
    return step < 0 ? undefined : step + 1;
  },
};
