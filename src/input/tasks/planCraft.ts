import { type JsonObject, rejectValue } from '../../engine/contract/values.ts';
import { expectList, expectObject, expectText } from '../json.ts';

/** Step difficulty rises from 0.4 to 0.6 at this many distractor items. */
const MAX_DISTRACTORS = 32;

/**
 * Converts PlanCraft instances (Dagan et al., 2024) to tasks. The optimal plan becomes a chain of steps.
 * An impossible instance becomes one step of the highest difficulty: recognizing that there is no plan.
 */
export function readPlanCraft(instances: unknown): JsonObject[] {
  return expectList(instances, 'instances').map((value, i) => {
    const path = `instances[${i}]`;
    const {
      id,
      target,
      impossible,
      optimal_path: plan,
      num_distractors: distractors = 0,
    } = expectObject(value, path);
    const name = `${expectText(id, `${path}.id`)} ${expectText(target, `${path}.target`)}`;
    if (impossible === true) return { name, steps: [{ difficulty: 0.6 }] };
    if (typeof distractors !== 'number' || distractors < 0)
      rejectValue(`${path}.num_distractors`, distractors, 'a number of at least 0');
    if (!Array.isArray(plan) || plan.length === 0)
      rejectValue(`${path}.optimal_path`, plan, 'a non-empty list, or impossible: true');
    const difficulty = 0.4 + (0.2 * Math.min(distractors, MAX_DISTRACTORS)) / MAX_DISTRACTORS;
    return { name, steps: plan.map((_, step) => ({ needs: step === 0 ? [] : [step - 1], difficulty })) };
  });
}
