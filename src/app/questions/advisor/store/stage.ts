import { findRival, isTeam, OVERLOOK } from '../../../../content/advisor/headToHead.ts';
import { advisorQuestion } from '../../../../content/advisor/question.ts';
import type { Candidate } from '../../../../content/advisor/recommend.ts';
import { initialQuestionState } from '../../../../content/documents/questionLink.ts';
import type { Design } from '../../../../content/questions/question.ts';
import type { PageState } from '../../store/model.ts';
import { type AdvisorState, type Selection, settingOf } from './advisor.ts';

/** Plays until there is a recommendation: an orchestrator with four workers. */
const USUAL_TEAM: Selection = { design: 'lead', agents: 5 };
/** The run shown is this many times as long as a measured one, so that its figures come near the means. */
const RUN_LENGTH = 3;

/** A design that the task no longer offers gives way to the first. */
const keepOnly = (designs: readonly Design[], id?: string): Design[] => [
  designs.find((design) => design.id === id) ?? designs[0],
];

/** The question whose runs the stage plays: the selected design, and the best of the other kind. */
export function stageState(state: AdvisorState, all: readonly Candidate[]): PageState {
  const { selected = USUAL_TEAM } = state;
  const rival = findRival(all, selected);
  const [team = USUAL_TEAM, single] = isTeam(selected) ? [selected, rival] : [rival, selected];
  const whole = advisorQuestion(state.inputs);
  // Any change in a setting makes the figures cover a trailing window, so the slider's goes into the scenario.
  const { [OVERLOOK.path]: overlook = OVERLOOK.fitted, ...changes } = state.changes ?? {};
  const architecture = { id: 'single', ...whole.scenario.architecture, overlook };
  const question = {
    ...whole,
    scenario: { ...whole.scenario, architecture },
    designs: keepOnly(whole.designs, team.design),
    baselines: keepOnly(whole.baselines ?? [], single?.design),
    metric: { ...whole.metric, id: 'environment.allRight', label: 'Task success' },
    run: {
      ...whole.run,
      patch: { 'environment.limit': RUN_LENGTH * Number(whole.scenario.environment.limit) },
    },
  };
  return {
    ...initialQuestionState(question),
    setting: settingOf({ ...state, changes, selected: { design: selected.design, agents: team.agents } }),
    designActions: [],
    view: 'run',
    isRevealed: true,
    guess: null,
    answers: null,
    catalog: [],
    previous: null,
    notice: '',
  };
}
