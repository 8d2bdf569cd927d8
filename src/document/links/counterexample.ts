import type { CheckSettings, Counterexample } from '../../programs/check.ts';
import { compareRuns } from '../../content/schema/compareRuns.ts';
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
  const pinned = baseline
    ? [{ label: 'Baseline', scenario: { ...scenario, learner: baseline.learner }, commands, own: [] }]
    : [];
  return {
    ...compareRuns({ scenario, commands }, pinned),
    view: { ...kept, time, duration },
  };
}
