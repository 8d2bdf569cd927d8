/**
 * Fraud review as a priority queue with reneging. A risk model scores each payment and holds those with a
 * high expected loss. Agents review the held payments, and any that wait past the deadline go through
 * unreviewed. A held payment is an alert. If the scenario has a team architecture (`usesArchitecture`), each alert is
 * offered to it as a task instead.
 */
import { perAgent } from '../../../../contract/channel.ts';
import { formatMoney } from '../../../../contract/format.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import type { Step } from '../../../../contract/task.ts';
import { unservedPercent } from '../../../../math/openWork.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { setSkill } from '../../../actions/traitActions.ts';
import { markIdle, utilizationPercent } from '../shared/serverPool.ts';
import {
  abortReview,
  enqueueAlert,
  expireDueAlerts,
  finishReview,
  PAYMENT_TIMER,
  resolveAlert,
  REVIEW_TIMER,
  screenPayment,
  startReviews,
} from './alerts.ts';
import { costMetrics, fraudLoss, fraudReviewScaling, HELD_ALERTS, totalCost } from './costs.ts';
import { params, type Values } from './params.ts';
import { RULES } from './rules.ts';
import { scenes } from './scenes.ts';
import { type Alert, createState, type FraudReviewState } from './state.ts';

/** Indices into the categories of the activity channel. */
const ACTIVITY = { idle: 0, legitimate: 1, fraud: 2 };

export const fraudReview = defineEnvironment<typeof params, FraudReviewState>({
  id: 'fraud-review',
  label: 'Fraud review',
  summary:
    'A risk model holds suspicious payments for review. Payments that are not reviewed in time go through.',
  words: 'finance, fraud detection, bank, credit card, alert triage, human in the loop',
  source:
    'Elkan, The foundations of cost-sensitive learning, IJCAI 2001; base rate: Dal Pozzolo et al., IEEE CIDM 2015; reneging: Barrer 1957.',
  profile: { sendsMessages: false, hasOwnPicture: true },
  demo: {
    topic: 'industries',
    tagline: 'Reviewers check suspicious payments before they settle',
    values: { alertFrom: 2, rate: 25, fraudShare: 0.03 },
    scenario: { agents: 4 },
    view: {
      main: 'environment',
      charts: ['environment.stopped', 'environment.waiting'],
      controls: ['agents', 'environment.rate', 'environment.reviewSeconds', 'environment.order'],
      pace: 4,
      start: 28,
      duration: 200,
    },
  },
  params,
  // In the order of the timer numbers in alerts.ts.
  timers: ['payment', 'clock', 'review'],
  physicalTimers: ['review'],
  timerSeconds: ({ reviewSeconds }) => ({ review: reviewSeconds }),
  channels: [
    {
      id: 'doing',
      label: 'Activity',
      categories: ['idle', 'reviewing legitimate', 'reviewing fraud'],
      colours: ['grey', 'blue', 'wrong'],
      meanings: { main: 1 },
      read: ({ alerts, currentAlert }, host) =>
        perAgent(host, (agent) => {
          const alert = alerts.get(currentAlert[agent]);
          if (alert === undefined) return ACTIVITY.idle;
          return alert.isFraud ? ACTIVITY.fraud : ACTIVITY.legitimate;
        }),
    },
    { id: 'reviews', label: 'Reviews completed', read: ({ reviews }) => reviews },
  ],
  metrics: [
    {
      id: 'cost',
      label: 'Cost per 1,000 payments',
      short: 'Cost',
      unit: '€',
      help: 'Fraud losses, review costs and false decline costs per 1,000 payments.',
      kind: 'cost',
      leavesOut: HELD_ALERTS,
      better: 'less',
      primary: true,
      count: ({ payments }) => payments,
      read: (state, _host, values) => ratio(1000 * totalCost(state, values), state.payments),
    },
    {
      id: 'stopped',
      label: 'Fraud value stopped',
      unit: '%',
      help: 'Percentage of fraudulent value that was declined or is still held.',
      leavesOut: HELD_ALERTS,
      better: 'more',
      primary: true,
      count: ({ frauds }) => frauds,
      // A fraud is counted when it arrives, and its loss only when it settles.
      sinceStartOnly: true,
      read: (state) => 100 - percent(fraudLoss(state), state.fraudAmount),
    },
    {
      id: 'settled',
      label: 'Expired alerts',
      unit: '%',
      better: 'less',
      help: 'Percentage of closed alerts that went through without review.',
      leavesOut: HELD_ALERTS,
      primary: true,
      count: ({ expired, reviewed }) => expired + reviewed,
      read: ({ expired, reviewed }) => percent(expired, expired + reviewed),
    },
    {
      id: 'waiting',
      label: 'Queue length',
      unit: '',
      help: 'Alerts waiting for a reviewer.',
      better: 'less',
      primary: true,
      read: ({ waiting }) => waiting,
    },
    {
      id: 'caught-by-score',
      label: 'Alert recall',
      unit: '%',
      better: 'more',
      help: 'Percentage of fraudulent payments that raise an alert.',
      count: ({ frauds }) => frauds,
      read: ({ trueAlerts, frauds }) => percent(trueAlerts, frauds),
    },
    {
      id: 'hit-rate',
      label: 'Alert precision',
      unit: '%',
      help: 'Percentage of alerts that are fraud.',
      better: 'more',
      count: ({ alertsRaised }) => alertsRaised,
      read: ({ trueAlerts, alertsRaised }) => percent(trueAlerts, alertsRaised),
    },
    {
      id: 'refused-honest',
      label: 'False declines',
      unit: '',
      help: 'Legitimate payments that were declined.',
      better: 'less',
      read: ({ falseDeclines }) => falseDeclines,
    },
    {
      id: 'busy',
      label: 'Reviewer utilization',
      unit: '%',
      help: 'Percentage of running reviewers’ time spent on reviews.',
      weight: (_state, { runningSeconds }) => runningSeconds,
      read: ({ servers }, host) => utilizationPercent(servers, host),
    },
    {
      id: 'losses',
      label: 'Fraud losses',
      short: 'All losses',
      unit: '€',
      help: 'Total value of the fraudulent payments that went through: without an alert, unreviewed or approved.',
      kind: 'cost',
      leavesOut: HELD_ALERTS,
      better: 'less',
      cumulative: true,
      read: (state) => fraudLoss(state),
    },
    ...costMetrics,
    {
      id: 'unserved',
      label: 'Backlog',
      unit: '%',
      help: 'Percentage of alerts that have piled up in the queue. It is 0 while reviews and expiries keep up.',
      better: 'less',
      sinceStartOnly: true,
      read: ({ reviewed, expired, waiting }) =>
        unservedPercent({ served: reviewed + expired, open: waiting }),
    },
  ],

  agentName: (_state, _host, _values, agent) => `Reviewer ${agent}`,
  rules: RULES,
  scenes,

  scaling: () => fraudReviewScaling,

  init: (host) => createState(host.n),
  begin: (_state, host, values) => scheduleNextPayment(host, values),
  onTimer(state, host, values, agent, timer) {
    if (timer === REVIEW_TIMER) finishReview(state, host, values, agent);
    else if (timer === PAYMENT_TIMER) {
      if (values.limit > 0 && state.payments >= values.limit) return;
      onPayment(state, host, values);
      scheduleNextPayment(host, values);
    } else expireDueAlerts(state, host);
  },
  actions: [
    setSkill,
    {
      id: 'inject',
      label: 'Add a payment',
      help: 'A further payment arrives now.',
      event: 'adds a payment',
      injects: true,
    },
  ],
  inject: (state, host, values) => onPayment(state, host, values),
  changed(_state, host, values, key) {
    if (key === 'rate' || key === 'limit') scheduleNextPayment(host, values);
  },
  crash(state, host, values, agent) {
    state.servers.isIdle[agent] = 0;
    if (state.currentAlert[agent] >= 0) abortReview(state, host, values, agent);
    startReviews(state, host, values);
  },
  restart(state, host, values, agent) {
    markIdle(state.servers, agent, host.now);
    startReviews(state, host, values);
  },
  answered(state, _host, _values, answer) {
    const alert = state.alerts.get(answer.serial);
    if (!state.usesArchitecture || alert === undefined) return;
    state.waiting -= 1;
    // A correct review declines a fraud, and a wrong one declines a legitimate payment.
    const isDeclined = alert.isFraud === answer.right;
    resolveAlert(state, alert, isDeclined);
  },

  verdict(state, _host, values) {
    if (values.limit === 0 || state.payments < values.limit || state.alerts.size > 0) return null;
    return {
      state: 'done',
      text: `Processed all ${state.payments} payments at a cost of ${formatMoney((1000 * totalCost(state, values)) / state.payments, '€')} per 1,000.`,
    };
  },
  paceSeconds: (values) => 2 * values.reviewSeconds,
});

function scheduleNextPayment(host: Host, { rate }: Values): void {
  host.after(NO_AGENT, PAYMENT_TIMER, host.moduleRandom.exponential(1 / rate));
}

function onPayment(state: FraudReviewState, host: Host, values: Values): void {
  const alert = screenPayment(state, host, values);
  if (alert === null) return;
  // Set before the offer, because the architecture may answer synchronously.
  state.usesArchitecture = true;
  state.usesArchitecture = offerToArchitecture(host, values, alert);
  // The alert is gone if the team has already answered.
  if (!state.alerts.has(alert.id)) return;
  enqueueAlert(state, host, values, alert);
  if (!state.usesArchitecture) startReviews(state, host, values);
}

/** Offers the review as a one-step task. Returns false if the scenario has no architecture. */
function offerToArchitecture(host: Host, values: Values, { id, amount, expiresAt }: Alert): boolean {
  const step: Step = Object.freeze({
    needs: [],
    skill: id % host.traits.skills,
    difficulty: 0.3,
    work: values.reviewSeconds,
    tools: 0,
    evidence: 1,
  });
  return host.offer(
    Object.freeze({ serial: id, arrivedAt: host.now, deadline: expiresAt, value: amount, steps: [step] }),
  );
}
