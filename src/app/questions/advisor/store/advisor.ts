/**
 * The advisor page's state, its links and the studies that it runs. The advisor is a question whose scenario is
 * built from the user's description of a task, so it shares the link format of questions.
 */
import { splitFragment } from '../../../../content/documents/fragment.ts';
import {
  formatQuestionLink,
  initialQuestionState,
  parseQuestionLink,
} from '../../../../content/documents/questionLink.ts';
import { WITHOUT_FITTED_LOSSES } from '../../../../content/advisor/headToHead.ts';
import { advisorQuestion, advisorQuestionFor } from '../../../../content/advisor/question.ts';
import { ADVISOR_MEASURES, type Candidate } from '../../../../content/advisor/recommend.ts';
import type { Study } from '../../../../analysis/studies/study.ts';
import { allDesigns } from '../../../../analysis/studies/sweep/sweep.ts';
import {
  type AdvisorInputs,
  defaultInputs,
  impliedInputs,
  parseInputs,
} from '../../../../content/questions/advisor/inputs.ts';
import type { Patch, Setting } from '../../../../content/questions/question.ts';
import { defaultSetting } from '../../../../content/questions/setting.ts';
import { questionStudy } from '../../../../content/questions/study.ts';
import { roundNoise } from '../../../common/store/quantity.ts';

export type Selection = Pick<Candidate, 'design' | 'agents'>;

/** An orchestrator with four workers. */
export const USUAL_TEAM: Selection = { design: 'lead', agents: 5 };

export interface AdvisorState {
  inputs: AdvisorInputs;
  selected: Selection;
  /** Further scenario values from the link. */
  changes?: Patch;
}

export function parseAdvisorLink(link: string): { state: AdvisorState; problems: string[] } {
  const { query } = splitFragment(link);
  if (!query) return { state: { inputs: defaultInputs, selected: USUAL_TEAM }, problems: [] };
  const task = query.get('task') ?? '';
  const inputs = parseInputs(task) ?? impliedInputs;
  const { setting, problems } = parseQuestionLink(link, advisorQuestionFor(task));
  // The link's `work` and `deadline` keys override the values in `task`. They are a share and a number of turns, and
  // become a percentage and minutes.
  const parallel = roundNoise(100 * Number(setting.values.work));
  const deadline = roundNoise(inputs.minutes * Number(setting.values.deadline));
  // `at` is the number of agents.
  const selected = setting.at > 1 ? { design: setting.design, agents: setting.at } : USUAL_TEAM;
  return {
    state: { inputs: { ...inputs, parallel, deadline }, selected, changes: setting.changes },
    problems,
  };
}

export const settingOf = ({ inputs, selected, changes }: AdvisorState): Setting => ({
  ...defaultSetting(advisorQuestion(inputs)),
  at: selected.agents,
  design: selected.design,
  changes,
});

/** A link to the advisor, or to the same task as an ordinary question. The command line runs the selected design. */
export function formatAdvisorLink(state: AdvisorState, page: 'advisor' | 'question'): string {
  return formatQuestionLink({
    ...initialQuestionState(advisorQuestion(state.inputs)),
    setting: settingOf(state),
    // A link opens the advisor if its panel is "mine".
    panel: page === 'advisor' ? 'mine' : null,
  });
}

/** Prices are not part of it, so changing them needs no new runs. */
export const advisorStudy = (state: AdvisorState): Study => ({
  ...questionStudy(advisorQuestion(state.inputs), settingOf(state)),
  measure: ADVISOR_MEASURES,
});

/**
 * Two studies of one team beside the single agents: one as in `advisorStudy`, and one without the losses of
 * information that were fitted to published results.
 */
export function headToHeadStudies(state: AdvisorState, team: Selection): Study[] {
  const { baselines = [] } = advisorQuestion(state.inputs);
  const ids = [team.design, ...baselines.map(({ id }) => id)];
  return [state.changes, { ...state.changes, ...WITHOUT_FITTED_LOSSES }].map((changes) => {
    const study = advisorStudy({ ...state, changes });
    return {
      ...study,
      vary: { agents: [team.agents] },
      designs: Object.fromEntries(ids.map((id) => [id, study.designs[id]])),
    };
  });
}

/** Changes the task. A design that the new task does not offer gives way to the usual team. */
export function withInputs(state: AdvisorState, inputs: AdvisorInputs): AdvisorState {
  const isOffered = allDesigns(advisorQuestion(inputs)).some(({ id }) => id === state.selected.design);
  return { ...state, inputs, selected: isOffered ? state.selected : USUAL_TEAM };
}
