/** Runs a student's solution again, on the lecturer's own lesson. */
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { MODEL_REVISION } from '../../../../document/links/savedFile.ts';
import { isSameValue } from '../../../../document/parameters.ts';
import type { Challenge, Step } from '../../../../teaching/lessons/lesson.ts';
import type { Choice } from '../../../../engine/contract/scenario.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import { formatQuantity } from '../../../common/format.ts';
import type { ChoiceRule } from '../../store/adjustments.ts';
import type { Attempt, CheckedChallenge, Start } from '../../store/challenge.ts';
import { allowedSettings, applyChanges, type Changes } from '../../store/changes.ts';
import type { StepWork } from '../../store/progress.ts';
import type { Verification } from './grades.ts';

const TIME_LIMIT_SECONDS = 60;
/** Up to this revision of the models, a lower bound could meet any goal, and such a solution keeps its mark. */
const LAST_REVISION_WITHOUT_BOUNDS = 8;

export interface Runners {
  findAdjustments(
    challenge: Challenge,
    start: Start,
    set: Changes['set'],
    rule: ChoiceRule,
  ): Promise<Changes['set']>;
  meetsGoals(challenge: CheckedChallenge, attempt: Attempt, signal: AbortSignal): Promise<boolean>;
  passesCheck(start: PlaygroundDocument, program: Choice, signal: AbortSignal): Promise<boolean>;
}

const notVerified = (reason: string): Verification => ({ outcome: 'not verified', reason });

/** The adjustments that may account for settings which the step has no control for. Two rules are never mixed. */
async function explainSettings(
  settings: readonly [path: string, value: unknown][],
  adjust: (rule: ChoiceRule) => Promise<Changes['set']>,
): Promise<Changes['set']> {
  if (settings.length === 0) return {};
  const former = await adjust('chooseAsFormerly').catch((): Changes['set'] => ({}));
  return settings.every(([path, value]) => isSameValue(former[path], value))
    ? former
    : adjust('chooseModule');
}

/**
 * Only a run that ends and misses the goals, on the models that the student had, counts against the student.
 * Rejects once `cancel` is aborted.
 */
export async function verifySolution(
  step: Step,
  { solution, program }: StepWork,
  modelRevision: number,
  { findAdjustments, meetsGoals, passesCheck }: Runners,
  cancel: AbortSignal,
): Promise<Verification> {
  const { playground, challenge, exercise } = step;
  const signal = AbortSignal.any([cancel, AbortSignal.timeout(1000 * TIME_LIMIT_SECONDS)]);
  try {
    let isSolved: boolean;
    if (playground && challenge && solution) {
      const allowed = allowedSettings(step, playground, solution);
      const others = Object.entries(solution.set).filter(([path]) => !Object.hasOwn(allowed, path));
      const adjustments = await explainSettings(others, (rule) =>
        findAdjustments(challenge, playground, allowed, rule),
      );
      const checked = { ...challenge, acceptsLowerBounds: modelRevision <= LAST_REVISION_WITHOUT_BOUNDS };
      isSolved = await meetsGoals(checked, applyChanges(step, playground, solution, adjustments), signal);
    } else if (playground && exercise && program) isSolved = await passesCheck(playground, program, signal);
    else return notVerified('The file does not hold the solution.');
    if (isSolved) return { outcome: 'verified' };
    return modelRevision === MODEL_REVISION
      ? { outcome: 'failed' }
      : notVerified('It does not pass here, but was made with another revision of the models.');
  } catch (error) {
    cancel.throwIfAborted();
    return notVerified(
      signal.aborted ? `It ran for more than ${formatQuantity(TIME_LIMIT_SECONDS, 's')}.` : errorText(error),
    );
  }
}
