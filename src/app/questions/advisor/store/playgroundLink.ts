import { encodeLink } from '../../../../content/documents/link.ts';
import { advisorQuestion } from '../../../../content/advisor/question.ts';
import { baseScenario, settingPatch } from '../../../../content/questions/setting.ts';
import { resolveScenario } from '../../../views/sweep/store/workers.ts';
import { type AdvisorState, settingOf } from './advisor.ts';

/** Opens the selected design on the user's task. */
export async function playgroundLink(state: AdvisorState): Promise<string> {
  const question = advisorQuestion(state.inputs);
  const setting = settingOf(state);
  const { scenario } = await resolveScenario(
    baseScenario(question, setting),
    settingPatch(question, setting),
  );
  return encodeLink({
    scenario,
    commands: [],
    pinned: [],
    view: { main: 'environment', colour: 'lastResult' },
  });
}
