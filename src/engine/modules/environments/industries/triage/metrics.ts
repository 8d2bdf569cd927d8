import type { Metric } from '../../../../contract/metric.ts';
import { sum } from '../../../../math/sum.ts';
import type { Host } from '../../../../contract/host.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { utilizationPercent } from '../shared/serverPool.ts';
import { isWithinTarget } from './care.ts';
import type { Values } from './params.ts';
import { ACUITY_NAMES, isWaiting, LEVELS, type Patient, secondsWaited, type TriageState } from './state.ts';

export const metrics: readonly Metric<TriageState, Values>[] = [
  {
    id: 'in-time',
    label: 'Seen within target',
    unit: '%',
    help: 'Percentage of seen, deceased or overdue patients whose wait met the target for their acuity on arrival.',
    better: 'more',
    primary: true,
    count: countDue,
    read: (state, host, values) => percent(sum(state.seenInTarget), countDue(state, host, values)),
  },
  {
    id: 'waiting',
    label: 'Patients waiting',
    unit: '',
    help: 'Patients in the queue.',
    better: 'less',
    primary: true,
    read: ({ waiting }) => waiting,
  },
  {
    id: 'worsened',
    label: 'Deterioration rate',
    unit: '%',
    help: 'Percentage of patients who deteriorated at least once while waiting.',
    better: 'less',
    count: ({ arrivals }) => arrivals,
    // A patient is counted on arrival, and deteriorates later.
    sinceStartOnly: true,
    read: ({ arrivals, deteriorated }) => percent(deteriorated, arrivals),
  },
  {
    id: 'lost',
    label: 'Deaths while waiting',
    unit: '',
    help: 'Level 1 patients who died before being seen.',
    better: 'less',
    read: ({ deaths }) => deaths,
  },
  {
    id: 'sensitivity',
    label: 'Sensitivity',
    unit: '%',
    help: 'Percentage of sick patients diagnosed as sick.',
    better: 'more',
    count: ({ truePositives, falseNegatives }) => truePositives + falseNegatives,
    read: ({ truePositives, falseNegatives }) => successPercent(truePositives, falseNegatives),
  },
  {
    id: 'specificity',
    label: 'Specificity',
    unit: '%',
    help: 'Percentage of healthy patients diagnosed as healthy.',
    better: 'more',
    count: ({ trueNegatives, falsePositives }) => trueNegatives + falsePositives,
    read: ({ trueNegatives, falsePositives }) => successPercent(trueNegatives, falsePositives),
  },
  {
    id: 'correct',
    label: 'Diagnostic accuracy',
    unit: '%',
    help: 'Percentage of diagnoses that are correct.',
    better: 'more',
    primary: true,
    count: (state) => countDiagnoses(state),
    read: ({ truePositives, trueNegatives, falseNegatives, falsePositives }) =>
      successPercent(truePositives + trueNegatives, falseNegatives + falsePositives),
  },
  {
    id: 'busy',
    label: 'Clinician utilization',
    unit: '%',
    help: 'Percentage of running clinicians’ time spent working.',
    weight: (_state, { runningSeconds }) => runningSeconds,
    read: ({ servers }, host) => utilizationPercent(servers, host),
  },
  ...Array.from({ length: LEVELS }, (_, levelIndex) => waitMetric(levelIndex)),
  {
    id: 'helped',
    label: 'Timely and correct',
    unit: '%',
    help: 'Percentage of diagnosed, deceased or overdue patients who were seen within target and diagnosed correctly.',
    better: 'more',
    count: countOutcomes,
    // An overdue patient leaves the count while being seen, so differences of it mean nothing.
    sinceStartOnly: true,
    intermittent: true,
    read: (state, host, values) => successPercent(state.timelyAndCorrect, countFailures(state, host, values)),
  },
  {
    id: 'misdiagnosed',
    label: 'Misdiagnosed',
    unit: '%',
    help: 'Percentage of diagnosed, deceased or overdue patients who got a wrong diagnosis.',
    better: 'less',
    count: countOutcomes,
    sinceStartOnly: true,
    intermittent: true,
    read: (state, host, values) =>
      percent(state.falseNegatives + state.falsePositives, countOutcomes(state, host, values)),
  },
  ...Array.from({ length: LEVELS }, (_, levelIndex) => unseenMetric(levelIndex)),
];

/** The patients who are still waiting past their target. */
function listOverdue({ patients }: TriageState, host: Host, values: Values): Patient[] {
  return [...patients.values()].filter(
    (patient) => isWaiting(patient) && !isWithinTarget(host, values, patient),
  );
}

function countDue(state: TriageState, host: Host, values: Values): number {
  return sum(state.seen) + state.deaths + listOverdue(state, host, values).length;
}

/** The patients of one arrival level who were seen, have died or are overdue, and their total wait so far. */
function tallyLevel(state: TriageState, host: Host, values: Values, levelIndex: number) {
  const overdue = listOverdue(state, host, values).filter(({ arrivalLevel }) => arrivalLevel === levelIndex);
  const unseen = state.died[levelIndex] + overdue.length;
  const ended = state.waitSeconds[levelIndex] + state.diedWaitSeconds[levelIndex];
  return {
    unseen,
    due: state.seen[levelIndex] + unseen,
    seconds: overdue.reduce((total, patient) => total + secondsWaited(patient, host.now), ended),
  };
}

/** An acuity name starts with its level's digit and a space. */
function nameLevel(levelIndex: number): string {
  return ACUITY_NAMES[levelIndex].slice(2);
}

/** The mean wait at one acuity level. `levelIndex` counts from 0, and the levels on screen from 1. */
function waitMetric(levelIndex: number): Metric<TriageState, Values> {
  const name = nameLevel(levelIndex);
  return {
    id: `wait-${levelIndex + 1}`,
    label: `Wait of ${name.toLowerCase()} cases`,
    short: `${name} wait`,
    unit: 'min',
    help: `Mean wait of patients who arrived at acuity level ${levelIndex + 1}. One who has died or is overdue counts with the wait so far.`,
    better: 'less',
    leavesOut: {
      metric: `unseen-${levelIndex + 1}`,
      clause: `of ${name.toLowerCase()} cases are never seen or lack opinions`,
    },
    count: (...args) => tallyLevel(...args, levelIndex).due,
    read(...args) {
      const { seconds, due } = tallyLevel(...args, levelIndex);
      return ratio(seconds, due) / 60;
    },
  };
}

function unseenMetric(levelIndex: number): Metric<TriageState, Values> {
  return {
    id: `unseen-${levelIndex + 1}`,
    label: `${nameLevel(levelIndex)} cases unseen`,
    short: `Unseen, level ${levelIndex + 1}`,
    unit: '%',
    help: `Percentage of patients at acuity level ${levelIndex + 1} who died, are still waiting past their target, or were diagnosed without half or more of their second opinions.`,
    better: 'less',
    sinceStartOnly: true,
    read(state, host, values) {
      const { unseen, due } = tallyLevel(state, host, values, levelIndex);
      // A request for an opinion that is lost saves a colleague's time, and so shortens the queue.
      return percent(unseen + state.lackedOpinions[levelIndex], due);
    },
  };
}

const successPercent = (successes: number, failures: number): number =>
  percent(successes, successes + failures);
const countDiagnoses = (state: TriageState): number =>
  state.truePositives + state.falseNegatives + state.trueNegatives + state.falsePositives;

function countOutcomes(state: TriageState, host: Host, values: Values): number {
  return state.timelyAndCorrect + countFailures(state, host, values);
}

/** Patients who were seen late or misdiagnosed, who died, or who are still waiting past their target. */
function countFailures(state: TriageState, host: Host, values: Values): number {
  const overdue = listOverdue(state, host, values).length;
  return countDiagnoses(state) - state.timelyAndCorrect + state.deaths + overdue;
}
