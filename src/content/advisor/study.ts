import type { Study } from '../../analysis/studies/study.ts';
import { type AdvisorInputs, defaultInputs } from '../questions/advisor/inputs.ts';
import type { Patch } from '../questions/question.ts';
import { defaultSetting } from '../questions/setting.ts';
import { questionStudy } from '../questions/study.ts';
import { OVERLOOK } from './headToHead.ts';
import { advisorQuestion } from './question.ts';
import { ADVISOR_MEASURES } from './recommend.ts';

/** Prices are not part of it, so changing them needs no new runs. */
export function advisorStudy({ inputs, changes }: { inputs: AdvisorInputs; changes?: Patch }): Study {
  const question = advisorQuestion(inputs);
  return { ...questionStudy(question, { ...defaultSetting(question), changes }), measure: ADVISOR_MEASURES };
}

/** The studies in samples.json: the opening task, with and without overlooked subtasks. */
export const listShippedStudies = (): Study[] =>
  [{}, { [OVERLOOK.path]: 0 }].map((changes) => advisorStudy({ inputs: defaultInputs, changes }));
