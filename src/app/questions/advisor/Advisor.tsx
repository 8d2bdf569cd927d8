import { type ReactNode, useEffect, useState } from 'react';
import { findRival } from '../../../content/advisor/headToHead.ts';
import { describeOnePass } from '../../../content/advisor/onePass.ts';
import { explainWastedBudget, MIN_SUCCESS, TIE_PERCENT } from '../../../content/advisor/recommend.ts';
import { advisorEntry } from '../../../content/questions/customPages.ts';
import { howMany } from '../../../content/questions/index.ts';
import { replaceHash } from '../../common/store/route.ts';
import { useAsync } from '../../common/useAsync.ts';
import { Caveat } from '../../common/Caveat.tsx';
import { useLinkProblems } from '../../common/useLinkProblems.ts';
import { SweepStatus } from '../../views/sweep/SweepStatus.tsx';
import { AdvisorForm } from './AdvisorForm.tsx';
import type { Advice } from '../../../content/advisor/advice.ts';
import { type AdvisorState, formatAdvisorLink, parseAdvisorLink, withInputs } from './store/advisor.ts';
import { playgroundLink } from './store/playgroundLink.ts';
import { useAdvice } from './useAdvice.ts';
import '../../common/report.css';
import './advisor.css';

function Method({ state, advice }: { state: AdvisorState; advice: Advice }): ReactNode {
  return (
    <details>
      <summary>Method</summary>
      <p>
        Every design runs on {howMany.seeds} seeds. A task succeeds if every step is correct, and a design
        fails if that happens in under {MIN_SUCCESS}% of tasks. Among the designs that are not clearly behind
        the highest success rate, the lowest cost per success decides, then the shortest time; differences
        within {TIE_PERCENT}% count as ties. A team must also win by these rules against the best single agent
        alone. The chosen design and its rival then run on {howMany.seeds} other seeds, which give the figures
        above.
      </p>
      {Object.keys(state.changes ?? {}).length === 0 && <p>{describeOnePass(state.inputs)}</p>}
      <p>
        A retry cannot find an overlooked subtask, but another agent or pass can. One agent is tried with
        every number of passes that the token budget allows. {explainWastedBudget(advice.all)}
      </p>
      <p>
        In the model, a team can cost less than one agent because each of its agents reads a shorter context;
        measured teams took more turns. Teams lose information in handoffs at the model’s default rates,
        however accurate their agents are. Real coding agents that shared files mostly lost far less.
      </p>
    </details>
  );
}

/** The user describes a task. The advisor simulates single agents and teams on it, and recommends one. */
export function Advisor({ link }: { link: string }): ReactNode {
  const [opened] = useState(() => parseAdvisorLink(link));
  useLinkProblems(opened.problems);
  const [state, setState] = useState(opened.state);
  const { advice, isFinal, measuring, sentence, note } = useAdvice(state);
  const { all, recommendation, failure } = advice;
  const best = isFinal ? (recommendation ?? all.at(0)) : undefined;
  const address = formatAdvisorLink(state, best);
  useEffect(() => replaceHash(address), [address]);
  const runs = useAsync(address, async () => best && playgroundLink(state, best, findRival(all, best)));
  const fix = isFinal && failure?.fix;
  return (
    <div className="report advisor">
      <h1>{advisorEntry.title}</h1>
      <div className="advisor-answer" role="status" aria-label="Answer" aria-busy={measuring.progress < 1}>
        <p className={isFinal ? 'report-answer' : 'report-answer muted'}>{sentence}</p>
        <p className="report-note">
          {note}{' '}
          {fix && (
            <button type="button" className="link" onClick={() => setState(withInputs(state, fix.changes))}>
              {fix.label}
            </button>
          )}
        </p>
      </div>
      <div className="report-row">
        {runs.isCurrent && runs.value && (
          <a className="button primary" href={`#${runs.value}`}>
            Open in Playground
          </a>
        )}
        <SweepStatus measuring={measuring}>
          The agents are simulated LLMs. <Caveat />
        </SweepStatus>
      </div>
      <AdvisorForm state={state} onChange={setState} />
      <Method state={state} advice={advice} />
    </div>
  );
}
