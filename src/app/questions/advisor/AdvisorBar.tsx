import type { ReactNode } from 'react';
import { describeOnePass } from '../../../content/advisor/onePass.ts';
import {
  type Candidate,
  explainWastedBudget,
  MIN_SUCCESS,
  TIE_PERCENT,
} from '../../../content/advisor/recommend.ts';
import { howMany } from '../../../content/questions/howMany.ts';
import { showNotice } from '../../common/store/notices.ts';
import { navigate } from '../../common/store/route.ts';
import { Method } from '../QuestionFrame.tsx';
import type { AdvisorState } from './store/advisor.ts';
import { playgroundLink } from './store/playgroundLink.ts';

const tabs = ['Run', 'Designs'] as const;
export type AdvisorTab = (typeof tabs)[number];

interface AdvisorBarProps {
  state: AdvisorState;
  all: readonly Candidate[];
  tab: AdvisorTab;
  onTab: (tab: AdvisorTab) => void;
}

/** The advisor's tabs, its method, and the button that opens the selected design in the Playground. */
export function AdvisorBar({ state, all, tab, onTab }: AdvisorBarProps): ReactNode {
  const openPlayground = (): void => {
    playgroundLink(state).then(navigate, ({ message }: Error) =>
      showNotice({ id: 'advisor', tone: 'error', text: message }),
    );
  };
  return (
    <>
      <div className="segments" role="group" aria-label="View">
        {tabs.map((name) => (
          <button key={name} type="button" aria-pressed={name === tab} onClick={() => onTab(name)}>
            {name}
          </button>
        ))}
      </div>
      <div className="question-actions">
        <Method>
          <p>
            Every design runs on {howMany.seeds} seeds, and the stage shows one run, with a second for each
            step. A task succeeds if every step is correct, and a design fails if that happens in under{' '}
            {MIN_SUCCESS}% of tasks. Among the designs that are not clearly behind the highest success rate,
            the lowest cost per success decides, then the shortest time; differences within {TIE_PERCENT}%
            count as ties. A team must also win by these rules against the best single agent alone.
          </p>
          {Object.keys(state.changes ?? {}).length === 0 && <p>{describeOnePass(state.inputs)}</p>}
          <p>
            A retry cannot find an overlooked subtask, but another agent or pass can. One agent gets several
            passes if the token budget is above 2×. “{howMany.title}” counts steps instead of tasks, and
            without a deadline allows three passes. {explainWastedBudget(all)}
          </p>
          <p>
            In the model, a team can cost less than one agent because each of its agents reads a shorter
            context; measured teams took more turns. Teams lose information in handoffs at the model’s default
            rates, however accurate their agents are. Real coding agents that shared files mostly lost far
            less.
          </p>
        </Method>
        <button type="button" className="text-button" onClick={openPlayground}>
          Open in Playground
        </button>
      </div>
    </>
  );
}
