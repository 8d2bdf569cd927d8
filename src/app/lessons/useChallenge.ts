import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { PlaygroundDocument, RunSpec } from '../../content/schema/document.ts';
import type { Challenge, Step } from '../../teaching/lessons/lesson.ts';
import { type CheckedAttempt, withAttempt } from './store/attempts.ts';
import {
  applySolution,
  type Attempt,
  attemptOf,
  type ChallengeResult,
  type Start,
} from './store/challenge.ts';
import { applyChanges, type Changes } from './store/changes.ts';
import { preloadCheck, restrictAttempt, runCheck } from './store/runCheck.ts';
import { skipToTime } from './store/verdict.ts';
import type { StepWork } from './store/progress.ts';
import type { WorkEvent } from './store/work.ts';
import type { PlaygroundController } from '../playground/store/controller.ts';
import { joinRowDifferences, scenarioDifferences } from '../../document/differences.ts';
import { showError } from '../common/store/errors.ts';
import { type Catalog, isSameValue } from '../../document/parameters.ts';
import { reviseDocument } from '../../document/revise.ts';
import { formatCount } from '../common/format.ts';
import { afterPageSettles } from '../views/drawing/firstPicture.ts';

export interface ChallengeState {
  /** Absent before the first check, and once the run has changed. */
  result?: ChallengeResult;
  isChecking: boolean;
  /** The learner's own, and then the lesson's solution if it was the last to be checked. */
  attempts: readonly CheckedAttempt[];
  /** Whether the learner has checked a change of their own, or has checked twice. */
  hasTried: boolean;
  check(challenge: Challenge): void;
  /** Shows and checks a solution that the learner found earlier. */
  restore(challenge: Challenge, solution: Changes): void;
  showSolution(challenge: Challenge): void;
}

interface ChallengeRecord {
  work: StepWork;
  onWork(event: WorkEvent): void;
}

/** How an attempt differs from the step's own run, such as "20 agents; 2 actions". */
function describeAttempt(catalog: Catalog, { scenario, actions }: Attempt, start: Start): string {
  const differences = scenarioDifferences(catalog, scenario, start.scenario);
  const changes = joinRowDifferences(catalog, start.display, scenario, differences).map(({ text }) => text);
  if (actions.length > 0) changes.push(formatCount(actions.length, 'action'));
  return changes.join('; ') || 'No changes';
}

/** The document on screen, with the attempt as its current run. */
function documentWith({ state }: PlaygroundController, { scenario, commands }: Attempt): PlaygroundDocument {
  return { ...reviseDocument(state.catalog, state.document, scenario), commands };
}

/** With actions, the playhead stays until the challenge is solved, so that the learner can add more actions. */
const involvesActions = (challenge: Challenge, attempt: Attempt): boolean =>
  attempt.actions.length > 0 || challenge.goals.some(({ kind }) => kind === 'action');

/** At the end of the run, the next change of a slider starts it again. */
function markIfAtEnd({ clock, store }: PlaygroundController, { view }: PlaygroundDocument): void {
  if (clock.time === view.duration) store.setState({ reachedDuration: true });
}

/** Seeking to the clock's own time leaves the playhead in place, and resolves once the run is simulated that far. */
const waitForRunToReachPlayhead = ({ clock }: PlaygroundController): Promise<void> => clock.seek(clock.time);

/**
 * The state of a lesson's challenge, in which the learner changes the run `start` until it meets some goals. Check
 * simulates the learner's attempt up to the deadline, and also puts that run on the screen.
 *
 * A run's `commands` are all its timed events: the step's own, slider changes and actions. An attempt's `actions` are
 * only those that the learner added, such as a crash, without the slider changes.
 */
export function useChallenge(
  controller: PlaygroundController,
  step: Step,
  start: PlaygroundDocument,
  { work: { attempts = [] }, onWork }: ChallengeRecord,
): ChallengeState {
  const [checked, setChecked] = useState<{ run: RunSpec; settings: string; result: ChallengeResult }>();
  const [isChecking, setChecking] = useState(false);
  // A step's text may ask for one check of the unchanged run, which is not yet a try.
  const [checks, setChecks] = useState(0);
  const [hasCheckedChange, setCheckedChange] = useState(false);
  const request = useRef<AbortController>(null);
  const document = useStore(controller.store, (state) => state.document);
  // A check outlives its step, so that the attempt is recorded, but must then leave the screen alone.
  const isOnScreen = useRef(false);
  useEffect(() => {
    isOnScreen.current = true;
    return () => {
      isOnScreen.current = false;
    };
  }, []);

  const gradesActions = step.challenge !== undefined;
  useEffect(() => {
    controller.store.setState({ gradesActions });
    return () => controller.store.setState({ gradesActions: false });
  }, [controller, gradesActions]);

  useEffect(() => {
    if (step.challenge) void afterPageSettles().then(() => isOnScreen.current && preloadCheck(step, start));
  }, [step, start]);

  /** Cancels the check in progress, if any, and returns the signal for the next. */
  function replaceRequest(): AbortSignal {
    request.current?.abort();
    request.current = new AbortController();
    return request.current.signal;
  }

  /** Checks an attempt and shows its run. `ownChanges` are the learner's, and are absent for a stored solution. */
  async function evaluate(challenge: Challenge, attempt: Attempt, ownChanges?: Changes): Promise<void> {
    const signal = replaceRequest();
    const { catalog } = controller.state;
    const shown = documentWith(controller, attempt);
    const settings = describeAttempt(catalog, attempt, start);
    const holdsPlayhead = involvesActions(challenge, attempt);
    const time = holdsPlayhead ? controller.clock.time : challenge.seconds;
    async function checkAndRecord(): Promise<ChallengeResult> {
      const result = await runCheck(challenge, attempt, catalog, signal);
      // Only the learner's own attempts are handed in, or count as solving the challenge.
      if (ownChanges) onWork({ kind: 'checked', settings, result, changes: ownChanges });
      return result;
    }
    setChecking(true);
    try {
      const [result] = await Promise.all([
        checkAndRecord(),
        isOnScreen.current && controller.open(shown, { time, play: false, isRevision: true }),
      ]);
      signal.throwIfAborted();
      if (!isOnScreen.current) return;
      markIfAtEnd(controller, shown);
      setChecked({ run: attempt, settings, result });
      // The check can finish before the run on screen, which must catch up so that it agrees with the result.
      if (result.isSolved && holdsPlayhead) await skipToTime(controller, challenge.seconds);
      else await waitForRunToReachPlayhead(controller);
    } catch (error) {
      if (!signal.aborted && isOnScreen.current) showError(error);
    }
    // After a cancellation, `isChecking` belongs to the newer check.
    if (!signal.aborted) setChecking(false);
  }

  async function checkAttempt(challenge: Challenge, tried: Attempt): Promise<void> {
    const { attempt, changes } = await restrictAttempt(
      step,
      challenge,
      start,
      tried,
      controller.state.catalog,
    );
    await evaluate(challenge, attempt, changes);
    setChecks((count) => count + 1);
    if (Object.keys(changes.set).length + changes.actions.length > 0) setCheckedChange(true);
  }

  function check(challenge: Challenge): void {
    const whenPressed = controller.state.draft ?? controller.state.document;
    // Pressing Check commits a typed value, which the worker has yet to accept.
    controller.afterEdits(() => {
      const run = isOnScreen.current ? controller.state.document : whenPressed;
      checkAttempt(challenge, attemptOf(start, run)).catch(showError);
    });
  }

  function showSolution(challenge: Challenge): void {
    onWork({ kind: 'sawSolution' });
    void evaluate(challenge, attemptOf(start, applySolution(start, challenge.solution ?? {})));
  }

  const isCurrent =
    checked?.run.scenario === document.scenario && isSameValue(checked.run.commands, document.commands);
  return {
    result: isCurrent && !isChecking ? checked.result : undefined,
    isChecking,
    attempts: checked ? withAttempt(attempts, checked.settings, checked.result) : attempts,
    hasTried: hasCheckedChange || checks > 1,
    check,
    // A stored solution already has its adjustments.
    restore: (challenge, solution) =>
      void evaluate(challenge, applyChanges(step, start, solution, solution.set)),
    showSolution,
  };
}
