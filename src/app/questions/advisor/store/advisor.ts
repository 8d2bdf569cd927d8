/**
 * The advisor page's state, its links and the studies that it runs. The advisor is a question whose scenario is
 * built from the user's description of a task, so it shares the link format of questions.
 */
import { splitFragment } from '../../../../document/links/fragment.ts';
import {
  formatQuestionLink,
  initialQuestionState,
  parseQuestionLink,
} from '../../../../document/links/questionLink.ts';
import { findFavouringLoss, OVERLOOK, type Pair } from '../../../../content/advisor/headToHead.ts';
import { advisorQuestion, advisorQuestionFor } from '../../../../content/advisor/question.ts';
import type { Candidate } from '../../../../content/advisor/recommend.ts';
import type { Study } from '../../../../analysis/studies/study.ts';
import {
  type AdvisorInputs,
  defaultInputs,
  impliedInputs,
  parseInputs,
} from '../../../../content/questions/advisor/inputs.ts';
import type { Patch, Setting } from '../../../../content/questions/question.ts';
import { defaultSetting } from '../../../../content/questions/setting.ts';
import { reportStudy } from '../../../../content/advisor/study.ts';
import { roundNoise } from '../../../../document/quantity.ts';

type Selection = Pick<Candidate, 'design' | 'agents'>;

export interface AdvisorState {
  inputs: AdvisorInputs;
  /** Further scenario values from the link. */
  changes?: Patch;
}

export function parseAdvisorLink(link: string): { state: AdvisorState; problems: string[] } {
  const { query } = splitFragment(link);
  if (!query) return { state: { inputs: defaultInputs }, problems: [] };
  const task = query.get('task') ?? '';
  const inputs = parseInputs(task) ?? impliedInputs;
  const { setting, problems } = parseQuestionLink(link, advisorQuestionFor(task));
  // The link's `work` and `deadline` keys override the values in `task`. They are a share and a number of turns, and
  // become a percentage and minutes.
  const parallel = roundNoise(100 * Number(setting.values.work));
  const deadline = roundNoise(inputs.minutes * Number(setting.values.deadline));
  return {
    state: { inputs: { ...inputs, parallel, deadline }, changes: setting.changes },
    problems,
  };
}

export const settingOf = ({ inputs, changes }: AdvisorState, selected?: Selection): Setting => ({
  ...defaultSetting(advisorQuestion(inputs)),
  ...(selected && { at: selected.agents, design: selected.design }),
  changes,
});

/** A link to the advisor. The command line runs the selected design. */
export function formatAdvisorLink(state: AdvisorState, selected?: Selection): string {
  return formatQuestionLink({
    ...initialQuestionState(advisorQuestion(state.inputs)),
    setting: settingOf(state, selected),
    // A link opens the advisor if its panel is "mine".
    panel: 'mine',
  });
}

/** The pair's team and the single agents, without the fitted loss that favours the recommendation. */
export function losslessStudy(state: AdvisorState, [recommended, rival]: Pair): Study {
  const team = recommended.agents > 1 ? recommended : rival;
  const { baselines = [] } = advisorQuestion(state.inputs);
  const singleAgents = baselines.map(({ id }) => ({ design: id, agents: 1 }));
  const changes = { ...state.changes, [findFavouringLoss(recommended).path]: 0 };
  return reportStudy({ ...state, changes }, [team, ...singleAgents]);
}

export const withInputs = (
  { inputs, changes }: AdvisorState,
  changed: Partial<AdvisorInputs>,
): AdvisorState => ({ inputs: { ...inputs, ...changed }, changes });

/** The fitted share is no change, so that returning to it reuses the earlier runs. */
export function withOverlook({ inputs, changes = {} }: AdvisorState, share: number): AdvisorState {
  const { [OVERLOOK.path]: _earlier, ...others } = changes;
  return { inputs, changes: share === OVERLOOK.fitted ? others : { ...others, [OVERLOOK.path]: share } };
}
