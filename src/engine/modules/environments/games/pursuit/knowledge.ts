/**
 * What each hunter knows of the prey: nothing, a report, or its own sight. It is recorded in every step for
 * the pictures, and for the metrics that split the steps of an episode by it. `history` has a row of recent steps for
 * each of the first hunters, oldest step first. `cells` has the hunters' positions, followed by those of the prey.
 */
import type { Metric } from '../../../../contract/metric.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { nearestVisiblePrey } from './observation.ts';
import { isInCaptureRange, type PursuitRules } from './rules.ts';
import {
  BLIND,
  CAPTURES,
  countHistoryHunters,
  latestStepIndex,
  type PursuitState,
  SEES,
  TOLD,
} from './state.ts';

export const PHASES = [
  { id: 'stepsBlind', source: BLIND, label: 'Searching blindly', colour: 'grey' },
  { id: 'stepsTold', source: TOLD, label: 'Following a report', colour: 'pink' },
  { id: 'stepsSeeing', source: SEES, label: 'Prey in sight', colour: 'blue' },
] as const;

export interface Knowledge {
  /** `SEES`, `TOLD` or `BLIND`. */
  source: number;
  /** Where the hunter believes the prey is, or -1 if it is `BLIND`. */
  preyCell: number;
}

export function locatePrey(
  state: PursuitState,
  rules: PursuitRules,
  hunter: number,
  alive: Uint8Array,
): Knowledge {
  if (!alive[hunter]) return { source: BLIND, preyCell: -1 };
  const { cells, hunters, reportedCells } = state;
  const seen = nearestVisiblePrey(rules, cells, hunters, hunter);
  if (seen >= 0) return { source: SEES, preyCell: seen };
  let reported = reportedCells[hunter];
  // With shared vision, whatever another hunter sees counts as a report.
  if (rules.senses === 'shared')
    for (let scout = 0; scout < hunters && reported < 0; scout++)
      if (alive[scout]) reported = nearestVisiblePrey(rules, cells, hunters, scout);
  return { source: reported < 0 ? BLIND : TOLD, preyCell: reported };
}

/** Adds what each hunter knows to its history. Call it before the hunters move. */
export function recordKnowledge(state: PursuitState, rules: PursuitRules, alive: Uint8Array): void {
  const { history } = state;
  state.stepsSinceCapture += 1;
  // Shifts all rows left by one step at once. The loop then overwrites the last entry of each row.
  history.copyWithin(0, 1);
  for (let hunter = 0; hunter < countHistoryHunters(history); hunter++)
    history[latestStepIndex(hunter)] = locatePrey(state, rules, hunter, alive).source;
}

/**
 * Notes the captured prey's cell, and marks the captors in the history. Call it before the agents are
 * repositioned.
 */
export function recordCapture(state: PursuitState, rules: PursuitRules): void {
  const { history, captors, cells, hunters } = state;
  const captorsNeeded = rules.captors === 'two' ? 2 : 1;
  const isCaptured = (preyCell: number): boolean =>
    cells.filter((cell, agent) => captors[agent] && isInCaptureRange(rules, cell, preyCell)).length >=
    captorsNeeded;
  state.captureCell = cells.subarray(hunters).find(isCaptured) ?? -1;
  state.stepsSinceCapture = 0;
  for (let hunter = 0; hunter < countHistoryHunters(history); hunter++)
    if (captors[hunter]) history[latestStepIndex(hunter)] = CAPTURES;
}

/**
 * Adds the latest step to the episode's counts, as a mean over the running hunters in `history`. Call it before
 * `recordCapture` overwrites that step.
 */
export function countKnowledge(state: PursuitState, endsEpisode: boolean, alive: Uint8Array): void {
  const { history, episodeKnowledge, totalKnowledge } = state;
  const hunters = countHistoryHunters(history);
  let running = 0;
  for (let hunter = 0; hunter < hunters; hunter++) running += alive[hunter];
  if (running === 0) episodeKnowledge[BLIND] += 1;
  for (let hunter = 0; hunter < hunters; hunter++)
    if (alive[hunter]) episodeKnowledge[history[latestStepIndex(hunter)]] += 1 / running;
  if (!endsEpisode) return;
  for (const { source } of PHASES) totalKnowledge[source] += episodeKnowledge[source];
  episodeKnowledge.fill(0);
}

/** A capture ends the episode of every hunter, so hunter 0 stands for all. */
const countEpisodes = ({ episodes }: PursuitState): number => episodes[0];

/** The parts of the mean steps to capture. */
export const knowledgeMetrics = PHASES.map(
  ({ id, source, label }): Metric<PursuitState> => ({
    id,
    label: `Steps to capture: ${label.toLowerCase()}`,
    short: label,
    unit: '',
    help: 'Mean steps of a completed episode that a hunter spent in this way.',
    count: countEpisodes,
    read: (state) => ratio(state.totalKnowledge[source], countEpisodes(state)),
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
  count: countEpisodes,
  weight: countSteps,
  read: (state) => percent(state.totalKnowledge[TOLD], countSteps(state)),
};
