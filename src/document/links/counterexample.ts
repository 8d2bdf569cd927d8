import type { CheckSettings, Counterexample } from '../../programs/check.ts';
import type { PlaygroundDocument, ViewSettings } from '../../content/schema/document.ts';

/** Leaves room on the timeline after the violation. */
const TIMELINE_MARGIN = 1.25;

/** A counterexample as an ordinary run that is paused at its violation. A baseline is pinned beside it. */
export function counterexampleDocument(
  { scenario, commands, time }: Counterexample,
  check: CheckSettings,
  view: ViewSettings,
): PlaygroundDocument {
  const { baseline } = check;
  const { agent: _agent, pauseAt: _pauseAt, ...kept } = view;
  const duration = Number(Math.max(1, TIMELINE_MARGIN * time).toPrecision(2));
  return {
    scenario,
    commands,
    pinned: baseline
      ? [{ label: 'Baseline', scenario: { ...scenario, learner: baseline.learner }, commands }]
      : [],
    view: { ...kept, time, duration },
  };
}
