/** Runs solutions in the page's workers. */
import type { PlaygroundDocument } from '../../../../content/documents/document.ts';
import type { Challenge } from '../../../../content/lessons/lesson.ts';
import { PROGRAM_ID, programsOf, sourceOf } from '../../../../engine/contract/program.ts';
import type { Choice } from '../../../../engine/contract/scenario.ts';
import { checkInWorkers } from '../../../playground/code/store/checkPool.ts';
import { withProgram } from '../../../playground/code/store/programRun.ts';
import { completeCatalog } from '../../../playground/store/programCatalog.ts';
import type { Attempt } from '../../store/challenge.ts';
import { runCheck } from '../../store/runCheck.ts';
import type { Runners } from './verify.ts';

async function meetsGoals(challenge: Challenge, attempt: Attempt, signal: AbortSignal): Promise<boolean> {
  const catalog = await completeCatalog([], [attempt]);
  return (await runCheck(challenge, attempt, catalog, signal)).isSolved;
}

async function passesCheck(
  start: PlaygroundDocument,
  program: Choice,
  signal: AbortSignal,
): Promise<boolean> {
  const [{ family }] = programsOf(start.scenario);
  const own = { ...start.scenario, [family]: { ...program, id: PROGRAM_ID } };
  const catalog = await completeCatalog([], [start, { scenario: own, commands: [] }]);
  const scenario = withProgram(catalog, own, { family, source: sourceOf(program) });
  signal.throwIfAborted();
  return (await checkInWorkers({ scenario, settings: start.view.check ?? {} }, () => {}, signal)).passed;
}

export const pageRunners: Runners = { meetsGoals, passesCheck };
