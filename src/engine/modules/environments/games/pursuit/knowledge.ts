/**
 * Metrics that split the steps of an episode by what a hunter knew of the prey: nothing, a report, or its own
 * sight.
 */
import type { Metric } from '../../../../contract/metric.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { BLIND, HISTORY_STEPS, latestStepIndex, type PursuitState, SEES, TOLD } from './state.ts';

export const PHASES = [
  { id: 'stepsBlind', source: BLIND, label: 'Searching blindly', colour: 'grey' },
  { id: 'stepsTold', source: TOLD, label: 'Following a report', colour: 'pink' },
  { id: 'stepsSeeing', source: SEES, label: 'Prey in sight', colour: 'blue' },
] as const;

/**
 * Adds the latest step to the episode's counts, as a mean over the hunters in `history`. Call it before
 * `recordCapture` overwrites that step.
 */
export function countKnowledge(state: PursuitState, endsEpisode: boolean): void {
  const { history, episodeKnowledge, totalKnowledge } = state;
  const hunters = history.length / HISTORY_STEPS;
  for (let hunter = 0; hunter < hunters; hunter++)
    episodeKnowledge[history[latestStepIndex(hunter)]] += 1 / hunters;
  if (!endsEpisode) return;
  for (const { source } of PHASES) totalKnowledge[source] += episodeKnowledge[source];
  episodeKnowledge.fill(0);
}

/** The parts of the mean steps to capture. */
export const knowledgeMetrics = PHASES.map(
  ({ id, source, label }): Metric<PursuitState> => ({
    id,
    label: `Steps to capture: ${label.toLowerCase()}`,
    short: label,
    unit: '',
    help: 'Mean steps of a completed episode that a hunter spent in this way.',
    count: ({ episodes }) => episodes[0],
    read: ({ episodes, totalKnowledge }) => ratio(totalKnowledge[source], episodes[0]),
  }),
);

const countSteps = ({ totalKnowledge }: PursuitState): number =>
  totalKnowledge.reduce((sum, steps) => sum + steps);

export const reportsMetric: Metric<PursuitState> = {
  id: 'reports',
  label: 'Hunting on a partner’s report',
  short: 'Following reports',
  unit: '%',
  help: 'Share of the steps of completed episodes in which a hunter knew of the prey only from another hunter.',
  count: ({ episodes }) => episodes[0],
  weight: countSteps,
  read: (state) => percent(state.totalKnowledge[TOLD], countSteps(state)),
};
