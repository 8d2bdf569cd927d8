/** What it costs to tell everyone: all-to-all talk and broadcast, against gossip. */
import { formatNumber } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { contrast, count, numberOf, roughly, YES_IF_LOWER } from './resultPhrases.ts';

const SENT = 'world.sent';
const TIME_TO_ALL = 'environment.allKnow';
const ELAPSED = 'environment.elapsed';
const COVERAGE = 'environment.spread';

const SMALL_GROUP = 8;
const LARGE_GROUP = 64;
/** Growth counts as quadratic if its exponent is this close to 2. */
const EXPONENT_MARGIN = 0.2;

const pushPull = { id: 'gossip', mode: 'push-pull', stopsWhenDone: true };

const messagesOf = (run: Reading): string => formatNumber(Math.round(run.value(SENT)));

function describeGrowth(own: Reading, small: Reading, large: Reading): string {
  if (![own, small, large].every((run) => run.has(SENT)))
    return numberOf(own, 'network.loss') > 0
      ? 'All-to-all never repeats a lost message, so some agents miss news.'
      : 'With all-to-all, the news does not always reach everyone.';
  const exponent = Math.log(large.value(SENT) / small.value(SENT)) / Math.log(LARGE_GROUP / SMALL_GROUP);
  const other = own.setting('agents') === LARGE_GROUP ? small : own;
  const sizes = `for ${count(numberOf(other, 'agents'), 'agent')}, and ${messagesOf(large)} for ${LARGE_GROUP} agents`;
  return Math.abs(exponent - 2) < EXPONENT_MARGIN
    ? `Messages grow with the square of the group: all-to-all takes ${messagesOf(other)} ${sizes}.`
    : `All-to-all takes ${messagesOf(other)} messages ${sizes}.`;
}

/** Whether a counter still rises at the end of the run. */
const keepsRising = (run: Reading, counter: string): boolean =>
  run.during(Math.max(0, run.duration - 2), run.duration).bySeed(`rate:${counter}`)[0] > 0;

/** A hub and gossip stop once all know, which a crash can prevent. */
function compareMessages(all: Reading, hub: Reading, gossip: Reading): string {
  return [hub, gossip].every((run) => keepsRising(run, SENT))
    ? 'The hub and gossip keep sending, because an agent still lacks some news.'
    : `All-to-all sends ${messagesOf(all)} messages, the hub ${messagesOf(hub)} and gossip ${messagesOf(gossip)}.`;
}

const describeReach = (run: Reading): string =>
  run.has(TIME_TO_ALL) ? `everyone in ${run.text(TIME_TO_ALL)}` : `only ${run.text(COVERAGE)} in ${run.time}`;

const compareTimes = contrast(TIME_TO_ALL, YES_IF_LOWER, ([byGossip, byBroadcast], [gossip, broadcast]) => {
  const isTradeOff =
    gossip.value(TIME_TO_ALL) < broadcast.value(TIME_TO_ALL) && gossip.value(SENT) > broadcast.value(SENT);
  return `gossip takes ${byGossip} instead of ${byBroadcast}, ${isTradeOff ? 'but' : 'and'} sends ${formatNumber(roughly(gossip.value(SENT)))} messages instead of ${messagesOf(broadcast)}`;
});

const compareSpread = (gossip: Reading, broadcast: Reading): string | undefined =>
  gossip.has(TIME_TO_ALL) && broadcast.has(TIME_TO_ALL)
    ? compareTimes(gossip, broadcast)
    : `Gossip reaches ${describeReach(gossip)}, and broadcast ${describeReach(broadcast)}.`;

/** Without loss, a broadcast that ends early after a crash has lost its sender. */
const isStranded = (run: Reading): boolean =>
  run.value('world.alive') < numberOf(run, 'agents') &&
  numberOf(run, 'network.loss') === 0 &&
  run.value(COVERAGE) < 90 &&
  !keepsRising(run, 'world.delivered');

export const communicationExamples: Example[] = defineExamples([
  {
    id: 'talk',
    listing: { chapter: 'communication', card: 1, lesson: 'gossip' },
    title: 'All-to-all, a hub and gossip',
    question: 'How fast does communication grow?',
    description:
      'Agents have news for all the others. A hub and gossip send it in bundles, and are assumed to stop once all know.',
    summary: 'With the square of the group: 56 messages for 8 agents, and 65,280 for 256.',
    answer: {
      source: 'point',
      baselines: [{ agents: SMALL_GROUP }, { agents: LARGE_GROUP }],
      state: (all, _hub, _gossip, small, large) => describeGrowth(all, small, large),
      inThisRun: compareMessages,
    },
    suggestion: 'double Agents to 32.',
    action: { set: { agents: 32 } },
    mainFigure: SENT,
    figures: ['world.bytes', 'world.busiest'],
    labels: {
      'environment.own': 'Agents with news',
      'world.bytes': 'Data',
      'world.busiest': 'Busiest agent sent',
    },
    sliderRanges: { agents: [4, 64], 'environment.own': [0.25, 1], 'network.loss': [0, 0.3] },
    stillAt: 5,
    slidersReplayFrom: 0,
    keywords:
      'message complexity, communication overhead, quadratic, exponential growth, Brooks, star, leader, broadcast, everyone talking meetings chatter too many messages n squared team chat drowning coordinate',
    scenario: {
      agents: 16,
      network: { id: 'uniform', meanSeconds: 0.4 },
      protocol: { id: 'broadcast' },
      environment: { id: 'facts', own: 1, memory: 1024, bytes: 1000 },
    },
    label: 'All-to-all',
    pinned: { Hub: { topology: { id: 'star' }, protocol: pushPull }, Gossip: { protocol: pushPull } },
    view: {
      main: 'environment',
      panel: 'Who told whom',
      charts: ['world.delivered'],
      scaling: {
        measure: 'messages',
        cost: 'world.bytes',
        from: 8,
        to: 64,
        steps: 8,
        spacing: 'linear',
        axes: 'linear',
        seeds: 4,
      },
      controls: ['agents', 'environment.own', 'network.loss'],
      pace: 0.4,
      duration: 9,
    },
  },
  {
    id: 'gossip',
    listing: { chapter: 'communication', card: 2, lesson: 'gossip' },
    title: 'Gossip and broadcast',
    question: 'Is gossip faster than broadcast?',
    description:
      'One agent tells everyone itself, or all who know pass the news on until everyone has it. Bandwidth is limited.',
    summary: 'Yes: it reaches 1,000 agents in under 2 s instead of 50 s, for over ten times the messages.',
    answer: {
      state: compareSpread,
      inThisRun: (gossip, broadcast) =>
        isStranded(broadcast) && gossip.value(COVERAGE) > 90
          ? 'Broadcast stops when its one sender crashes. Gossip does not depend on any one agent.'
          : compareSpread(gossip, broadcast),
    },
    suggestion: 'lower Agents to 8.',
    action: { set: { agents: 8 } },
    mainFigure: ELAPSED,
    figures: [COVERAGE],
    labels: {
      [ELAPSED]: 'Time taken',
      [COVERAGE]: 'Agents reached',
      [SENT]: 'Messages sent or queued',
    },
    sliderRanges: { agents: [8, 1000], 'network.meanSeconds': [0.01, 0.5], 'network.loss': [0, 0.5] },
    stillAt: 2,
    slidersReplayFrom: 0,
    keywords: 'epidemic, rumour spreading, dissemination, fanout, packet loss, bandwidth, one-to-all',
    scenario: {
      agents: 1000,
      network: { id: 'constant', meanSeconds: 0.1, bandwidth: 20_000 },
      protocol: { id: 'gossip', mode: 'push', periodSeconds: 0.05, stopsWhenDone: true },
      environment: { id: 'facts', limit: 1, bytes: 1000 },
    },
    label: 'Gossip',
    pinned: { Broadcast: { protocol: { id: 'broadcast' } } },
    view: {
      main: 'network',
      colour: 'news',
      charts: [COVERAGE],
      scaling: { measure: 'time', from: 8, to: 1000, steps: 7, axes: 'linear' },
      controls: ['agents', 'network.meanSeconds', 'network.loss'],
      pace: 0.4,
      fastForward: [3, 50],
      duration: 60,
    },
  },
]);
