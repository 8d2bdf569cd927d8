import { protocolGoals } from '../../engine/contract/program.ts';
import { isObject } from '../../engine/contract/values.ts';
import { type CheckSettings, faultKinds, MAX_CHECK_RUNS, MAX_CHECK_SECONDS } from '../../programs/check.ts';
import { type FieldRule, invalidField, listOf, oneOf, positive, shortText, wholeNumber } from './fields.ts';

const seconds: FieldRule = {
  accepts: (value) => positive.accepts(value) && Number(value) <= MAX_CHECK_SECONDS,
  expected: `seconds above 0 and at most ${MAX_CHECK_SECONDS}`,
};

const rules: Record<keyof CheckSettings, FieldRule> = {
  goal: oneOf(protocolGoals),
  runs: {
    accepts: (value) => wholeNumber.accepts(value) && Number(value) >= 1 && Number(value) <= MAX_CHECK_RUNS,
    expected: `a whole number from 1 to ${MAX_CHECK_RUNS}`,
  },
  faults: listOf(oneOf(faultKinds), `a list of some of ${faultKinds.join(', ')}`),
  faultSeconds: seconds,
  settleSeconds: seconds,
  maxMessages: wholeNumber,
  maxLatency: seconds,
  minorityStaysDown: oneOf([true, false]),
  rotatesArms: oneOf([true, false]),
  baseline: {
    accepts: (value) =>
      isObject(value) &&
      isObject(value.learner) &&
      shortText.accepts(value.metric) &&
      positive.accepts(value.share) &&
      ['undefined', 'boolean'].includes(typeof value.needsMessages),
    expected:
      'an object such as { "learner": { "id": "ucb1" }, "metric": "environment.regret", "share": 0.5 }',
  },
};

/** The error for the first invalid field, or null. */
export function findSettingsError(settings: object): RangeError | null {
  for (const [key, value] of Object.entries(settings)) {
    if (!Object.hasOwn(rules, key))
      return invalidField('check', key, `one of ${Object.keys(rules).join(', ')}`);
    const rule = rules[key as keyof CheckSettings];
    if (value !== undefined && !rule.accepts(value)) return invalidField(key, value, rule.expected);
  }
  return null;
}

export const checkSettingsRule: FieldRule = {
  accepts: (value) => isObject(value) && findSettingsError(value) === null,
  expected: `an object with valid values for some of ${Object.keys(rules).join(', ')}`,
};
