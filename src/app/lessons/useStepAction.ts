import { useState } from 'react';
import { useStore } from 'zustand';
import { viewNames } from '../../content/documents/document.ts';
import type { Step, StepAction } from '../../content/lessons/lesson.ts';
import { DEFAULT_AGENTS } from '../../content/overview/systems.ts';
import { showError } from '../common/store/errors.ts';
import { prefersReducedMotion } from '../common/store/motion.ts';
import type { OverviewSettings } from '../overview/Systems.tsx';
import type { PlaygroundController } from '../playground/store/controller.ts';
import { firstRunView } from '../playground/store/views.ts';
import { findActionTime, hasOtherChanges, performAction } from './store/action.ts';

export interface ActionState {
  /** The reader has yet to perform the action, so Next does. */
  isDue: boolean;
  /** The run on screen has the action's change. */
  isApplied: boolean;
  /** The effect can be seen, so the closing sentence holds. */
  hasEffect: boolean;
  /** With `set`, it performs the action with other values. */
  perform(set?: StepAction['set']): void;
  /** For a step that shows the Overview. */
  overview: OverviewSettings;
  setOverview(settings: OverviewSettings): void;
}

/** Follows a step's action, whichever control performs it. `key` identifies the step on screen. */
export function useStepAction(
  controller: PlaygroundController,
  step: Step | undefined,
  key: string | number,
): ActionState {
  const { action, playground, controls } = step ?? {};
  const agents = step?.overview?.agents ?? DEFAULT_AGENTS;
  const opening: OverviewSettings = { agents, showsRemedies: false, isPaused: prefersReducedMotion() };
  const fresh = { key, wasPerformed: false, overview: opening };
  const [stored, setVisit] = useState(fresh);
  const visit = stored.key === key ? stored : fresh;
  if (stored.key !== key) setVisit(fresh);
  const { overview } = visit;

  const since = useStore(controller.store, (state) =>
    action && playground ? findActionTime(state, playground, action) : undefined,
  );
  const isAlone = useStore(controller.store, (state) => !action || !hasOtherChanges(state, action, controls));
  const hasPlayed = useStore(
    controller.clock.status,
    ({ time, ended, caughtUp }) =>
      since !== undefined && caughtUp === null && (ended || time >= since + (action?.after ?? 0)),
  );
  const isApplied = step?.overview ? overview.agents === action?.set?.agents : since !== undefined;
  if (isApplied && !visit.wasPerformed) setVisit({ ...visit, wasPerformed: true });

  function perform(otherValues?: StepAction['set']): void {
    if (!action) return;
    const set = otherValues ?? action.set;
    const wasPerformed = visit.wasPerformed || !otherValues;
    if (!playground)
      return setVisit({ key, wasPerformed, overview: { ...overview, agents: Number(set?.agents) } });
    setVisit({ ...visit, wasPerformed });
    // The Scaling tab stops the run, in which the effect shows.
    const { catalog, document } = controller.state;
    const offered = viewNames.filter((view) => step?.views?.includes(view) ?? true);
    if (document.view.main === 'scaling')
      controller.setView({ main: firstRunView(catalog, document, offered) });
    performAction(controller, playground, { ...action, set }).catch((error: unknown) => {
      const { opened, draft } = controller.state;
      if ((draft ?? opened) === playground) showError(error);
    });
  }
  return {
    isDue: action !== undefined && !visit.wasPerformed,
    isApplied,
    hasEffect: isApplied && (step?.overview !== undefined || (hasPlayed && isAlone)),
    perform,
    overview,
    setOverview: (settings) => setVisit({ ...visit, overview: settings }),
  };
}
