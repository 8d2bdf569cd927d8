import { formatNumber, formatQuantity } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { type Contest, wordContest } from './contest.ts';
import { defineExamples } from './define.ts';
import { type DesignResult, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { describeReach } from './gossip.ts';
import { count, numberOf, roughly } from './resultPhrases.ts';

const SENT = 'world.sent';
const BUSIEST = 'world.busiest';
const ELAPSED = 'environment.elapsed';
const COVERAGE = 'environment.spread';
const BANDWIDTH = 'network.bandwidth';
const INTERVAL = 'protocol.periodSeconds';

/** Messages a second. Without a limit, this is 0. */
const rateOf = ({ setting }: DesignResult): number =>
  Number(setting(BANDWIDTH)) / Number(setting('environment.bytes'));

function wordSpread(finding: Finding): Wording {
  const { designs, hasOtherSettings } = finding;
  const [gossip, broadcast] = designs;
  const rate = rateOf(broadcast);
  const isQueueing = rate > 0 && broadcast.now.metric(BUSIEST) / rate > broadcast.now.mean / 2;
  const isShared = gossip.now.metric(BUSIEST) < broadcast.now.metric(BUSIEST);
  const sharing = `every listener passes the news on, while a lone sender manages only ${count(rate, 'message')} a second`;
  const isDirect = broadcast.now.metric(SENT) === broadcast.now.metric(BUSIEST);
  const direct = 'it needs only one hop, while gossip waits at each of several';
  const contest: Contest = {
    sides: [
      { name: 'gossip', cause: !hasOtherSettings && isQueueing && isShared && sharing },
      { name: 'broadcast', cause: !hasOtherSettings && isDirect && direct },
    ],
    onAxis: (at) => `With ${formatNumber(at)} agents`,
    onAssumption: (bandwidth) => `At ${formatQuantity(bandwidth, 'B/s')}`,
    prefersAssumption: true,
  };
  return wordContest(finding, contest);
}

function explainSpread({ designs: [gossip, broadcast] }: Finding): Evidence {
  const messages = (metric: string): string => count(roughly(gossip.now.metric(metric)), 'message');
  return {
    phrase: say`In a ${named(broadcast, 'broadcast')}, one agent queues all ${count(broadcast.now.metric(SENT), 'message')}. With ${named(gossip, 'gossip')}, the busiest queues about ${messages(BUSIEST)}, but the news takes several hops. Many also hear it twice, so gossip costs about ${messages(SENT)} in all.`,
    metric: BUSIEST,
  };
}

/** Without loss, a broadcast that ends early after a crash has lost its sender. */
const isStranded = (run: Reading): boolean =>
  run.value('world.alive') < numberOf(run, 'agents') &&
  numberOf(run, 'network.loss') === 0 &&
  run.value(COVERAGE) < 90 &&
  !(run.during(Math.max(0, run.duration - 2), run.duration).bySeed('rate:world.delivered')[0] > 0);

export const gossipAndBroadcastExamples = defineExamples([
  {
    id: 'gossip',
    listing: { chapter: 'communication', card: 2, lesson: 'gossip' },
    title: 'Gossip and broadcast',
    question: 'Is gossip faster than broadcast?',
    description:
      'One agent tells everyone, or all who know keep telling random peers. Each sends its 1 kB messages at a limited rate.',
    summary:
      'Yes, if one sender is too slow: gossip reaches 1,000 agents in under 2 s instead of 50 s, for over ten times the messages.',
    answer: {
      word: wordSpread,
      why: explainSpread,
      assumption: BANDWIDTH,
      metrics: [BUSIEST, SENT],
      inThisRun: (gossip, broadcast) =>
        isStranded(broadcast) && gossip.value(COVERAGE) > 90
          ? 'Broadcast stops when its one sender crashes. Gossip does not depend on any one agent.'
          : `Gossip reaches ${describeReach(gossip)}, and broadcast ${describeReach(broadcast)}.`,
    },
    suggestion: 'raise Sending limit to 1 MB/s.',
    action: { set: { [BANDWIDTH]: 1_000_000 } },
    mainFigure: ELAPSED,
    figures: [COVERAGE],
    labels: {
      [BANDWIDTH]: 'Sending limit',
      [ELAPSED]: 'Time so far',
      [COVERAGE]: 'Agents reached',
      [SENT]: 'Messages sent or queued',
      [BUSIEST]: 'Busiest agent queued',
    },
    runNotes: { Gossip: 'Every listener becomes a teller', Broadcast: 'One sender tells each in turn' },
    sliderStops: {
      agents: [8, 16, 32, 64, 125, 250, 500, 750, 1000],
      [BANDWIDTH]: [20_000, 30_000, 50_000, 100_000, 200_000, 500_000, 1_000_000],
      [INTERVAL]: [0.02, 0.05, 0.1, 0.2, 0.5, 1],
    },
    curveRanges: { time: [0, 60] },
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
      scaling: { measure: 'time', axes: 'linear' },
      controls: ['agents', BANDWIDTH, INTERVAL],
      pace: 0.4,
      fastForward: [3, 50],
      duration: 60,
    },
  },
]);
