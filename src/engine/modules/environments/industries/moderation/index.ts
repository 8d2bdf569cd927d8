/**
 * A recommender feed with content moderation. The feed learns which items are clicked, and harmful items tend
 * to attract more clicks. A classifier score and viewers' reports flag items for review. Each agent is a
 * reviewer, and a flagged item keeps collecting views until one of them removes it. If the scenario has a team
 * architecture (`usesArchitecture`), flagged items are offered to it as tasks instead.
 *
 * A `serial` numbers all uploads of the run. An `item` is a place in a ring buffer of the latest ones, which a later
 * upload takes over.
 */
import { perAgent } from '../../../../contract/channel.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { markIdle, utilizationPercent } from '../shared/serverPool.ts';
import { rankFeed, simulateVisit } from './feed.ts';
import { harmfulViewMetrics, moderationScaling } from './harmfulViews.ts';
import { params, type Values } from './params.ts';
import {
  abortReview,
  finishReview,
  flagIfSuspicious,
  REFRESH_SECONDS,
  REFRESH_TIMER,
  refreshQueue,
  resolveItem,
  REVIEW_TIMER,
  startReviews,
  UPLOAD_TIMER,
  VISIT_TIMER,
} from './reviews.ts';
import { RULES } from './rules.ts';
import { scenes } from './scenes.ts';
import { createState, findItem, REMOVED, type ModerationState, uploadItem, QUEUED } from './state.ts';

export const moderation = defineEnvironment<typeof params, ModerationState>({
  id: 'moderation',
  label: 'Content moderation',
  summary:
    'A recommender ranks items by engagement, so harmful items gain views until a reviewer agent removes them.',
  words: 'entertainment, social media, recommender system, feed ranking, spam',
  source:
    'Clicks: Craswell et al., WSDM 2008; feed: Kveton et al. (CascadeUCB1), ICML 2015; metric: the violative view rate of platforms’ transparency reports.',
  profile: { ignoresSkill: true, sendsMessages: false, hasOwnPicture: true },
  demo: {
    topic: 'industries',
    tagline: 'Moderators remove harmful posts before they spread',
    values: {
      ranking: 'clicks',
      visits: 200,
      catalogue: 1000,
      uploads: 4,
      badShare: 0.15,
      lure: 3,
      reviewSeconds: 5,
    },
    scenario: { agents: 2 },
    view: {
      main: 'environment',
      charts: ['environment.bad-views', 'environment.views-before'],
      controls: ['agents', 'environment.badShare', 'environment.reviewSeconds', 'environment.order'],
      pace: 12,
      start: 210,
      duration: 600,
    },
  },
  params,
  // In the order of the timer numbers in reviews.ts.
  timers: ['visit', 'upload', 'look', 'review'],
  physicalTimers: ['review'],
  timerSeconds: ({ reviewSeconds }) => ({ review: reviewSeconds }),
  channels: [
    {
      id: 'doing',
      label: 'Activity',
      categories: ['idle', 'reviewing benign item', 'reviewing harmful item', 'reviewing expired item'],
      colours: ['grey', 'blue', 'wrong', 'ochre'],
      read: (state, host) => perAgent(host, (agent) => activityOf(state, agent)),
    },
    { id: 'reviews', label: 'Reviews completed', read: ({ reviews }) => reviews },
  ],
  metrics: [
    {
      id: 'bad-views',
      label: 'Harmful views',
      unit: '%',
      help: 'Percentage of all views that were of harmful items: the violative view rate.',
      better: 'less',
      primary: true,
      count: ({ views }) => views,
      read: ({ views, harmfulViews }) => percent(harmfulViews, views),
    },
    {
      id: 'clicks',
      label: 'Clicks per visit',
      unit: '',
      help: 'Fraction of visits that ended in a click.',
      better: 'more',
      primary: true,
      count: ({ visits }) => visits,
      read: ({ visits, clicks }) => ratio(clicks, visits),
    },
    {
      id: 'views-before',
      label: 'Views before removal',
      unit: '',
      help: 'Mean views of a harmful item before it was removed.',
      leavesOut: { metric: 'unserved', clause: 'of harmful items are never removed' },
      better: 'less',
      primary: true,
      count: ({ correctRemovals }) => correctRemovals,
      read: ({ correctRemovals, viewsBeforeRemoval }) => ratio(viewsBeforeRemoval, correctRemovals),
    },
    {
      id: 'unserved',
      label: 'Never removed',
      unit: '%',
      help: 'Percentage of harmful items that stayed up until newer items replaced them.',
      better: 'less',
      count: ({ correctRemovals, neverRemoved }) => correctRemovals + neverRemoved,
      read: ({ correctRemovals, neverRemoved }) => percent(neverRemoved, correctRemovals + neverRemoved),
    },
    {
      id: 'waiting',
      label: 'Queue length',
      unit: '',
      help: 'Items waiting for a reviewer.',
      better: 'less',
      primary: true,
      read: ({ waiting }) => waiting,
    },
    {
      id: 'harmful',
      label: 'Harmful prevalence',
      unit: '%',
      help: 'Percentage of available items that are harmful.',
      better: 'less',
      intermittent: true,
      read({ status, isHarmful }) {
        let [available, harmful] = [0, 0];
        for (let item = 0; item < isHarmful.length; item++) {
          if (status[item] === REMOVED) continue;
          available += 1;
          harmful += isHarmful[item];
        }
        return percent(harmful, available);
      },
    },
    {
      id: 'removed-bad',
      label: 'Correct removals',
      unit: '',
      help: 'Harmful items removed.',
      better: 'more',
      read: ({ correctRemovals }) => correctRemovals,
    },
    {
      id: 'removed-good',
      label: 'False removals',
      unit: '',
      help: 'Benign items removed by mistake.',
      better: 'less',
      read: ({ falseRemovals }) => falseRemovals,
    },
    {
      id: 'busy',
      label: 'Reviewer utilization',
      unit: '%',
      help: 'Percentage of running reviewers’ time spent on reviews.',
      weight: (_state, { runningSeconds }) => runningSeconds,
      read: ({ servers }, host) => utilizationPercent(servers, host),
    },
    ...harmfulViewMetrics,
  ],

  agentName: (_state, _host, _values, agent) => `Moderator ${agent}`,
  rules: RULES,
  scenes,

  scaling: () => moderationScaling,

  init: (host, values) => createState(host.n, values),
  *begin(state, host, values) {
    for (let i = 0; i < values.catalogue; i++) {
      flagIfSuspicious(state, host, values, uploadItem(state, host, values));
      yield 1;
    }
    yield* rankFeed(state, host, values);
    if (!state.usesArchitecture) startReviews(state, host, values);
    scheduleNextVisit(host, values);
    scheduleNextUpload(host, values);
    host.after(NO_AGENT, REFRESH_TIMER, REFRESH_SECONDS);
  },
  onTimer(state, host, values, agent, timer) {
    if (timer === VISIT_TIMER) onVisit(state, host, values);
    else if (timer === UPLOAD_TIMER) {
      scheduleNextUpload(host, values);
      onUpload(state, host, values);
    } else if (timer === REVIEW_TIMER) finishReview(state, host, values, agent);
    else return onRefresh(state, host, values);
  },
  actions: [
    {
      id: 'inject',
      label: 'Add an upload',
      help: 'A further item is uploaded now.',
      event: 'adds an upload',
      injects: true,
    },
  ],
  inject: (state, host, values) => onUpload(state, host, values),
  changed(state, host, values, key) {
    state.cachedHarm.fill(Number.NaN);
    if (key === 'visits') scheduleNextVisit(host, values);
    if (key === 'uploads') scheduleNextUpload(host, values);
  },
  crash(state, host, values, agent) {
    state.servers.isIdle[agent] = 0;
    // -1 means that the agent was reviewing nothing.
    if (state.currentSerial[agent] < 0) return;
    abortReview(state, host, values, agent);
    startReviews(state, host, values);
  },
  restart(state, host, values, agent) {
    markIdle(state.servers, agent, host.now);
    if (!state.usesArchitecture) startReviews(state, host, values);
  },
  answered(state, _host, _values, answer) {
    // The team has reviewed an item. Its answer is void if the item has been replaced or is not waiting for one.
    const item = findItem(state, answer.serial);
    if (!state.usesArchitecture || item === undefined || state.status[item] !== QUEUED) return;
    state.waiting -= 1;
    const isHarmful = state.isHarmful[item] === 1;
    const isJudgedHarmful = answer.right ? isHarmful : !isHarmful;
    resolveItem(state, item, isJudgedHarmful);
  },

  warnings(_host, { reportsBad, reportsGood }) {
    return reportsBad > reportsGood
      ? []
      : ['Benign items are reported at least as often as harmful ones, so reports do not indicate harm.'];
  },
  paceSeconds: (values) => Math.min(20, 2000 / values.visits),
});

/** An index into the categories of the channel 'doing'. */
function activityOf(state: ModerationState, agent: number): number {
  const [IDLE, BENIGN, HARMFUL, EXPIRED] = [0, 1, 2, 3];
  const serial = state.currentSerial[agent];
  if (serial < 0) return IDLE;
  const item = findItem(state, serial);
  if (item === undefined) return EXPIRED;
  return state.isHarmful[item] ? HARMFUL : BENIGN;
}

const sampleVisitGap = (host: Host, values: Values): number =>
  host.moduleRandom.exponential(1 / values.visits);

function scheduleNextVisit(host: Host, values: Values): void {
  host.after(NO_AGENT, VISIT_TIMER, sampleVisitGap(host, values));
}

/**
 * For speed, visits that report nothing follow each other without a timer: `host.skipAhead` moves the clock to the next
 * one, unless another event is due first.
 */
function onVisit(state: ModerationState, host: Host, values: Values): void {
  let gap: number;
  let reportedItems: readonly number[];
  do {
    gap = sampleVisitGap(host, values);
    reportedItems = simulateVisit(state, host, values);
  } while (reportedItems.length === 0 && host.skipAhead(gap));
  host.after(NO_AGENT, VISIT_TIMER, gap);
  if (reportedItems.length === 0) return;
  for (const item of reportedItems) flagIfSuspicious(state, host, values, item);
  if (!state.usesArchitecture) startReviews(state, host, values);
}

function scheduleNextUpload(host: Host, values: Values): void {
  if (values.uploads > 0)
    host.after(NO_AGENT, UPLOAD_TIMER, host.moduleRandom.exponential(1 / values.uploads));
}

function onUpload(state: ModerationState, host: Host, values: Values): void {
  flagIfSuspicious(state, host, values, uploadItem(state, host, values));
  if (!state.usesArchitecture) startReviews(state, host, values);
}

function* onRefresh(state: ModerationState, host: Host, values: Values): Resumable {
  host.after(NO_AGENT, REFRESH_TIMER, REFRESH_SECONDS);
  yield* refreshQueue(state, host, values);
  yield* rankFeed(state, host, values);
  if (!state.usesArchitecture) startReviews(state, host, values);
}
