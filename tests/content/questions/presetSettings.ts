import type { Question, Setting } from '../../../src/content/questions/question.ts';
import { defaultSetting, withValue } from '../../../src/content/questions/setting.ts';

/** One setting for each combination of the offered parameter values. */
export const presetSettings = (question: Question): Setting[] =>
  question.parameters.reduce(
    (settings, { id, options }) =>
      settings.flatMap((one) => options.map(({ value }) => withValue(one, id, value))),
    [defaultSetting(question)],
  );
