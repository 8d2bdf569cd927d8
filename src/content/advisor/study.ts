/** The advisor chooses a design on one set of seeds, and reports it on another: the best of many runs was also lucky. */
import type { Study } from '../../analysis/studies/study.ts';
import { type AdvisorInputs, defaultInputs } from '../questions/advisor/inputs.ts';
import type { Patch } from '../questions/question.ts';
import { defaultSetting } from '../questions/setting.ts';
import { questionStudy } from '../questions/study.ts';
import { OVERLOOK } from './headToHead.ts';
import { advisorQuestion } from './question.ts';
import { ADVISOR_MEASURES, type Candidate } from './recommend.ts';

interface Task {
  inputs: AdvisorInputs;
  changes?: Patch;
}

/** Every design, on the seeds that the Playground uses. Prices are not part of it, so changing them needs no new runs. */
export function advisorStudy({ inputs, changes }: Task): Study {
  const question = advisorQuestion(inputs);
  return { ...questionStudy(question, { ...defaultSetting(question), changes }), measure: ADVISOR_MEASURES };
}

export const firstSeedOf = ({ scenario }: Study): number => (scenario as { seed: number }).seed;

/** The runs that choose the design, on the seeds after those that are reported. */
export function choiceStudy(task: Task): Study {
  const study = advisorStudy(task);
  return { ...study, scenario: { ...(study.scenario as object), seed: firstSeedOf(study) + study.seeds } };
}

/** The runs whose results are shown: of these designs, at the size of the one team among them. */
export function reportStudy(task: Task, chosen: readonly Pick<Candidate, 'design' | 'agents'>[]): Study {
  const study = advisorStudy(task);
  return {
    ...study,
    // A single agent's design sets its own size.
    vary: { agents: [Math.max(...chosen.map(({ agents }) => agents))] },
    designs: Object.fromEntries(chosen.map(({ design }) => [design, study.designs[design]])),
  };
}

/** The tasks in samples.json: the opening one, with and without overlooked subtasks. */
export const shippedTasks: readonly Task[] = [{}, { [OVERLOOK.path]: 0 }].map((changes) => ({
  inputs: defaultInputs,
  changes,
}));
