import { type ReactNode, useEffect, useState } from 'react';
import { describeOnePass } from '../../../content/advisor/onePass.ts';
import type { Candidate, Recommendation } from '../../../content/advisor/recommend.ts';
import {
  type AdvisorField,
  advisorFields,
  type AdvisorInputs,
} from '../../../content/questions/advisor/inputs.ts';
import { advisorEntry } from '../../../content/questions/customPages.ts';
import { Slider } from '../../common/controls/Slider.tsx';
import {
  type Advice,
  advise,
  costPerSuccess,
  explainWastedBudget,
  MIN_SUCCESS,
  TIE_PERCENT,
} from './store/advice.ts';
import {
  advisorStudy,
  formatAdvisorLink,
  parseAdvisorLink,
  type Selection,
  withInputs,
} from './store/advisor.ts';
import { playgroundLink } from './store/playgroundLink.ts';
import { showNotice } from '../../common/store/notices.ts';
import { navigate, replaceHash } from '../../common/store/route.ts';
import { formatMoney, formatNumber, formatPercent } from '../../common/format.ts';
import { TeamModelNote } from '../../evidence/TeamModelNote.tsx';
import { useLinkProblems } from '../../evidence/useLinkProblems.ts';
import { QuestionLinks } from '../QuestionLinks.tsx';
import { usePageTitle } from '../../common/usePageTitle.ts';
import { SweepStatus } from '../../views/sweep/SweepStatus.tsx';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { CandidateTable } from './CandidateTable.tsx';
import { HeadToHead } from './HeadToHead.tsx';
import { TradeOffCharts } from './TradeOffCharts.tsx';
import './advisor.css';

interface AdvisorFormProps {
  inputs: AdvisorInputs;
  onChange: (inputs: AdvisorInputs) => void;
}

function AdvisorForm({ inputs, onChange }: AdvisorFormProps): ReactNode {
  const sliders = (...keys: AdvisorField[]): ReactNode =>
    keys.map((key) => (
      <Slider
        key={key}
        {...advisorFields[key]}
        commitOnRelease
        value={inputs[key]}
        onChange={(value) => onChange({ ...inputs, [key]: value })}
      />
    ));
  return (
    <section className="advisor-form" aria-label="Your task">
      <h2>Task</h2>
      {sliders('steps', 'parallel', 'accuracy', 'spread', 'minutes', 'deadline')}
      <label>
        <input
          type="checkbox"
          checked={inputs.tests}
          onChange={(event) => onChange({ ...inputs, tests: event.target.checked })}
        />{' '}
        Automated tests catch most errors
      </label>
      <h2>Tokens</h2>
      {sliders('tokens', 'outputShare', 'cacheHits', 'passes')}
      <h2>Prices ($ per million tokens)</h2>
      {sliders('inputPrice', 'outputPrice', 'cachePrice')}
    </section>
  );
}

function describeAdvice({ recommendation, failure }: Advice): string {
  if (failure) return `Model estimate: no design solves this task. ${failure.cause}`;
  if (!recommendation) return 'No estimate yet.';
  const { design } = recommendation;
  return `A hypothesis to test: ${design.label}. In the model it solves ${formatPercent(design.success)} of tasks, in ${formatNumber(design.minutes)} min for ${formatMoney(design.dollars)} per task (${formatMoney(costPerSuccess(design))} per success).`;
}

const describeRule = ({ best }: Recommendation<Candidate>): string =>
  `Designs within the noise of the highest success rate, ${best.success}%, count as tied. Among them, the lowest cost per success decides, then the shortest time; differences within ${TIE_PERCENT}% count as ties.`;

/** The advisor page: the user describes a task, and it simulates single agents and teams on it and recommends one. */
export function Advisor({ link }: { link: string }): ReactNode {
  usePageTitle(advisorEntry.title);
  const [opened] = useState(() => parseAdvisorLink(link));
  useLinkProblems(opened.problems);
  const [state, setState] = useState(opened.state);
  const select = ({ design, agents }: Selection): void =>
    setState({ ...state, selected: { design, agents } });
  const study = advisorStudy(state);
  const measuring = useMeasurements([study]);
  const [{ samples, progress, error }] = measuring.results;
  const isFinal = progress === 1 && !error;
  const advice = advise(state.inputs, samples, isFinal);
  const { recommendation } = advice;
  const fix = advice.failure?.fix;
  const selected = advice.all.find(
    ({ design, agents }) => design === state.selected.design && agents === state.selected.agents,
  );
  const wastedBudget = isFinal && explainWastedBudget(advice.all);
  const currentLink = formatAdvisorLink(state, 'advisor');
  useEffect(() => replaceHash(currentLink), [currentLink]);

  const openPlayground = (): void => {
    playgroundLink(state).then(navigate, ({ message }: Error) =>
      showNotice({ id: 'advisor', tone: 'error', text: message }),
    );
  };

  return (
    <div className="report advisor">
      <div>
        <QuestionLinks />
        <h1>{advisorEntry.title}</h1>
        <output className="report-answer">{describeAdvice(advice)}</output>
        <TeamModelNote isProminent />
        <SweepStatus measuring={measuring}>
          {fix && (
            <button
              type="button"
              className="button primary"
              onClick={() => setState(withInputs(state, { ...state.inputs, ...fix.changes }))}
            >
              {fix.label}
            </button>
          )}
          {recommendation && describeRule(recommendation)} Simulated: {samples.length} designs, {study.seeds}{' '}
          runs each.
        </SweepStatus>
      </div>
      <AdvisorForm inputs={state.inputs} onChange={(inputs) => setState(withInputs(state, inputs))} />
      <div className="report-stack">
        {Object.keys(state.changes ?? {}).length === 0 && <p>{describeOnePass(state.inputs)}</p>}
        <HeadToHead state={state} onSelect={select} />
        <TradeOffCharts advice={advice} selected={selected} onSelect={select} />
        <div className="report-row">
          {selected && (
            <span>
              Selected: <strong>{selected.label}</strong>
            </span>
          )}
          <button type="button" className="button" onClick={openPlayground}>
            Open in Playground
          </button>
          <a className="button" href={`#${formatAdvisorLink(state, 'question')}`}>
            Compare team sizes
          </a>
        </div>
        <CandidateTable advice={advice} selected={selected} onSelect={select} />
        {wastedBudget && <p>{wastedBudget}</p>}
        <p className="report-note">
          A task succeeds if every step is correct, and a design fails if that happens in under {MIN_SUCCESS}%
          of tasks. In the model, a team can cost less than one agent because each of its agents reads a
          shorter context; measured teams took more turns. Teams lose information in handoffs at the model’s
          default rates, however accurate their agents are. Real coding agents that shared files mostly lost
          far less.
        </p>
      </div>
    </div>
  );
}
