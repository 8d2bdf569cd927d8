import type { Challenge } from '../../../teaching/lessons/lesson.ts';
import type { Catalog } from '../../../document/parameters.ts';
import { openSeries, preloadRuns } from '../../session/client.ts';
import { callEditor, callEditorOnce } from '../../playground/store/editorClient.ts';
import { type ChoiceRule, findAdjustments } from './adjustments.ts';
import { applyChanges, type Changes, changesOf, choosesModules, type Permissions } from './changes.ts';
import { type Attempt, type ChallengeResult, checkChallenge, type Start } from './challenge.ts';

/** Starts the workers that a step's check needs, which takes longer than most checks. The check reports a failure. */
export function preloadCheck(step: Permissions, start: Start): void {
  preloadRuns([start], 'series');
  if (step.controls && choosesModules(step, start))
    callEditorOnce((editor) => editor.preload(start.scenario)).catch(() => undefined);
}

/** Checks an attempt at a challenge in the background worker. Aborting stops the simulation and rejects. */
export async function runCheck(
  challenge: Challenge,
  attempt: Attempt,
  catalog: Catalog,
  signal: AbortSignal,
): Promise<ChallengeResult> {
  signal.throwIfAborted();
  const run = openSeries(attempt, { keepsHistory: false });
  signal.addEventListener('abort', () => run.close());
  try {
    const result = await checkChallenge(challenge, attempt, run, catalog);
    signal.throwIfAborted();
    return result;
  } finally {
    run.close();
  }
}

/** Finds the adjustments for a challenge's settings, with the page's own worker. */
export const runAdjustments = (
  { seconds }: Challenge,
  { scenario }: Start,
  set: Changes['set'],
  catalog: Catalog,
  rule: ChoiceRule = 'chooseModule',
): Promise<Changes['set']> =>
  findAdjustments(catalog, scenario, set, (...choice) =>
    callEditor((editor) => editor[rule](...choice, seconds)),
  );

/** The attempt without whatever was changed by other routes than the step's controls, and the changes that remain. */
export async function restrictAttempt(
  step: Permissions,
  challenge: Challenge,
  start: Start,
  attempt: Attempt,
  catalog: Catalog,
): Promise<{ attempt: Attempt; changes: Changes }> {
  const { set } = changesOf(step, start, attempt);
  const adjustments = step.controls && (await runAdjustments(challenge, start, set, catalog));
  const changes = changesOf(step, start, attempt, adjustments);
  return { attempt: applyChanges(step, start, changes, adjustments), changes };
}
