import { type ReactNode, use, useEffect, useEffectEvent, useState } from 'react';
import { advisorQuestion, TEAM_SIZES } from '../../../content/advisor/question.ts';
import { describeSize } from '../../../content/advisor/recommend.ts';
import { cacheKey } from '../../../content/documents/longTexts.ts';
import { advisorEntry } from '../../../content/questions/customPages.ts';
import { Picker } from '../../common/controls/Picker.tsx';
import { capitalize } from '../../common/format.ts';
import { replaceHash } from '../../common/store/route.ts';
import { usePageTitle } from '../../common/usePageTitle.ts';
import { Caveat } from '../../evidence/Caveat.tsx';
import { useLinkProblems } from '../../evidence/useLinkProblems.ts';
import { SweepStatus } from '../../views/sweep/SweepStatus.tsx';
import { QuestionContext, useQuestion } from '../context.ts';
import { Finding, QuestionFrame } from '../QuestionFrame.tsx';
import { RoutedIdContext } from '../QuestionLinks.tsx';
import { PlaygroundScope, RunCard, RunPanes, RunPlayback } from '../RunStage.tsx';
import { type PageState, QuestionModel } from '../store/model.ts';
import { useRuns } from '../useRuns.ts';
import { AdvisorBar, type AdvisorTab } from './AdvisorBar.tsx';
import { AdvisorForm } from './AdvisorForm.tsx';
import { CandidateTable } from './CandidateTable.tsx';
import {
  type AdvisorState,
  formatAdvisorLink,
  parseAdvisorLink,
  type Selection,
  withInputs,
} from './store/advisor.ts';
import { stageState } from './store/stage.ts';
import { TradeOffCharts } from './TradeOffCharts.tsx';
import { type ShownAdvice, useAdvice } from './useAdvice.ts';
import '../../evidence/report.css';
import './advisor.css';

/** Selects any team, also one that the table leaves out. */
function TeamPickers({
  state,
  onSelect,
}: {
  state: AdvisorState;
  onSelect: (team: Selection) => void;
}): ReactNode {
  const [{ question, setting }] = useQuestion();
  const team = { design: question.designs[0].id, agents: setting.at };
  return (
    <div className="report-row">
      <Picker
        inline
        label="Team"
        value={team.design}
        options={advisorQuestion(state.inputs).designs.map(({ id, label }) => ({ value: id, label }))}
        onChange={(design) => onSelect({ ...team, design })}
      />
      <Picker
        inline
        label="Size"
        value={team.agents}
        options={TEAM_SIZES.map((value) => ({ value, label: capitalize(describeSize(team.design, value)) }))}
        onChange={(agents) => onSelect({ ...team, agents })}
      />
      <a className="button" href={`#${formatAdvisorLink(state, 'question')}`}>
        Compare team sizes
      </a>
    </div>
  );
}

interface LayoutProps extends ShownAdvice {
  state: AdvisorState;
  onChange: (state: AdvisorState) => void;
}

function Layout({ state, onChange, advice, isFinal, measuring, sentence, note }: LayoutProps): ReactNode {
  const [{ notice }] = useQuestion();
  const [tab, setTab] = useState<AdvisorTab>('Run');
  const session = useRuns(tab === 'Run' ? 'all' : null, measuring.progress < 1 && !measuring.isStopped);
  const isLive = tab === 'Run' && session !== null;
  // In a lesson, the player owns the keyboard.
  const isPage = use(RoutedIdContext) !== null;
  const fix = isFinal && advice.failure?.fix;
  const selected = advice.all.find(
    ({ design, agents }) => design === state.selected?.design && agents === state.selected.agents,
  );
  const onSelect = ({ design, agents }: Selection): void =>
    onChange({ ...state, selected: { design, agents } });
  const answer = (
    <div
      className="question-answer advisor-answer"
      role="status"
      aria-label="Answer"
      aria-busy={measuring.progress < 1}
    >
      <Finding sentence={sentence} isStale={!isFinal}>
        {note}{' '}
        {fix && (
          <button type="button" className="link" onClick={() => onChange(withInputs(state, fix.changes))}>
            {fix.label}
          </button>
        )}
      </Finding>
    </div>
  );
  return (
    <QuestionFrame
      title={advisorEntry.title}
      description="Simulated LLM agents try your task, alone and in teams."
      controls={<AdvisorForm {...{ state, onChange }} />}
      bar={<AdvisorBar state={state} all={advice.all} tab={tab} onTab={setTab} />}
      answer={answer}
      card={isLive && <RunCard />}
      playback={isLive && <RunPlayback shortcuts={isPage} />}
    >
      <div className="question-stage advisor" data-view="run" data-pending={!isFinal}>
        {isLive && <RunPanes />}
        {tab === 'Run' && !session && <p className="muted">{notice || 'Starting…'}</p>}
        {tab === 'Designs' && (
          <>
            <TradeOffCharts {...{ advice, selected, onSelect }} />
            <TeamPickers {...{ state, onSelect }} />
            <CandidateTable {...{ advice, selected, onSelect }} />
          </>
        )}
      </div>
      <div className="playground-status question-status">
        <SweepStatus measuring={measuring}>
          <Caveat />
        </SweepStatus>
      </div>
    </QuestionFrame>
  );
}

/** A model that follows `page`, so that the old picture stays until the new runs are ready. */
function useStageModel(page: PageState): QuestionModel {
  const [model] = useState(() => new QuestionModel(page));
  const update = useEffectEvent(() => model.update(page));
  const { scenario, designs, baselines } = page.question;
  const key = cacheKey([scenario, designs, baselines, page.setting]);
  // oxlint-disable-next-line react/exhaustive-effect-dependencies -- the key identifies the runs
  useEffect(() => update(), [key]);
  return model;
}

/** The advisor page: the user describes a task, and it simulates single agents and teams on it and recommends one. */
export function Advisor({ link }: { link: string }): ReactNode {
  usePageTitle(advisorEntry.title);
  const [opened] = useState(() => parseAdvisorLink(link));
  useLinkProblems(opened.problems);
  const [chosen, setChosen] = useState(opened.state);
  const shown = useAdvice(chosen);
  const { all, recommendation, failure } = shown.advice;
  const advised = { ...chosen, selected: chosen.selected ?? (failure ? all.at(0) : recommendation?.design) };
  const model = useStageModel(stageState(advised, all));
  // An outdated recommendation stays on the stage, but must not enter a link as the user's choice.
  const currentLink = formatAdvisorLink(shown.isFinal ? advised : chosen, 'advisor');
  useEffect(() => replaceHash(currentLink), [currentLink]);
  return (
    <QuestionContext value={model}>
      <PlaygroundScope>
        <Layout {...shown} state={advised} onChange={setChosen} />
      </PlaygroundScope>
    </QuestionContext>
  );
}
