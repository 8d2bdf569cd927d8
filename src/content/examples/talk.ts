import { formatQuantity } from '../../engine/contract/format.ts';
import { defineExamples } from './define.ts';
import type { CauseNote, LiveRun } from './example.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { doublingFactor, endsAhead, findFinalLead, lastPoint, nameFactor, sizeOf, worsens } from './lines.ts';
import { askFactor } from './question.ts';
import { capitalize, roughly } from './resultPhrases.ts';

const SENT = 'world.sent';
const BYTES = 'world.bytes';
const BUSIEST = 'world.busiest';
const ELAPSED = 'environment.elapsed';
const BUNDLING = 'protocol.hubSeconds';
const SOURCES = 'environment.own';
const COMPLETE = 'environment.complete';

function wordMessages(finding: CardFinding): Wording {
  const [hub, all, gossip] = finding.designs;
  if (!worsens(all) || !worsens(hub)) return finding.general;
  const factor = nameFactor(doublingFactor(all));
  // With few sources, their number is rounded, and any other factor would be that of the rounding.
  const growth =
    factor === 'four times'
      ? say`If ${named(all, 'all talk to all')}, doubling the group quadruples the messages: quadratic, not exponential.`
      : say`If ${named(all, 'all talk to all')}, the messages grow faster than the group.`;
  if (doublingFactor(all) <= 2) return finding.general;
  // A hub that bundles all news needs two messages for each agent.
  const failsToBundle = lastPoint(hub).mean > 4 * lastPoint(hub).at;
  const lead = findFinalLead(finding, gossip);
  if (lead && failsToBundle && !finding.hasOtherSettings)
    return say`${growth} ${named(hub, 'The hub')} has no time to bundle them, so ${named(gossip, 'gossip')} wins from ${sizeOf(lead.from)} on.`;
  if (!endsAhead(hub, all) || finding.winner !== hub) return say`${growth} ${finding.contest}`;
  const waits = lastPoint(hub).metric(ELAPSED) > lastPoint(all).metric(ELAPSED);
  const doubles = factor === 'four times' && nameFactor(doublingFactor(hub)) === 'twice';
  return say`${growth} With ${named(hub, 'a bundling hub')} ${doubles ? 'they only double' : 'there are fewer'}${waits && ', but all must wait'}.`;
}

function explainMessages({ designs: [hub, all, gossip] }: Finding): Evidence {
  const bytes = [hub, all, gossip].map(({ now }) => roughly(now.metric(BYTES)));
  const [ofHub, ofAll, ofGossip] = bytes.map((one) => formatQuantity(one, 'B', 3, Math.min(...bytes)));
  return {
    phrase: say`In ${named(all, 'all-to-all')}, each piece of news needs one message per listener. A bundle saves messages, but no data: all-to-all sends ${ofAll}, the ${named(hub, 'hub')} ${ofHub} and ${named(gossip, 'gossip')} ${ofGossip}. The hub sends ${Math.round((100 * hub.now.metric(BUSIEST)) / hub.now.mean)}% of its group’s messages itself.`,
    metric: BYTES,
  };
}

function noteMessages({ setting, value }: LiveRun, others: readonly LiveRun[]): CauseNote {
  const isFewest = value(COMPLETE) > 0 && others.every((other) => other.value(SENT) > value(SENT));
  const isMost = others.every((other) => other.value(SENT) < value(SENT));
  let way = setting(SOURCES) === 1 ? 'everyone tells everyone' : 'each source tells everyone';
  if (setting('protocol.id') === 'gossip') way = 'random pairs swap news';
  if (setting('topology.id') === 'star')
    way = isFewest ? 'the hub bundles the news' : 'all news goes by the hub';
  return others.length > 0 && isMost ? { text: `Most: ${way}`, isBad: true } : { text: capitalize(way) };
}

export const talkExamples = defineExamples([
  {
    id: 'talk',
    listing: { chapter: 'communication', card: 1, lesson: 'gossip' },
    source: 'Brooks (1975)',
    title: 'All-to-all, a hub and gossip',
    question: 'How fast does communication grow?',
    description:
      'A hub collects everyone’s news. A bundle counts as one message, and gossip is assumed to stop once all know.',
    summary:
      'With the square of the group, if all talk to all: 16 agents send 240 messages. A hub that bundles their news needs 30.',
    answer: {
      word: wordMessages,
      why: explainMessages,
      ask: ({ designs: [, all] }) =>
        askFactor(
          'If all talk to all, twice the agents send how many times the messages?',
          doublingFactor(all),
          [1, 2, 4, 16, 256],
        ),
      metrics: [BYTES, BUSIEST, ELAPSED],
    },
    cause: noteMessages,
    suggestion: 'let the hub wait only 1 ms.',
    action: { set: { [BUNDLING]: 0.001 } },
    mainFigure: SENT,
    figures: [BYTES],
    labels: {
      [BUNDLING]: 'Hub’s waiting time',
      [SOURCES]: 'Agents with news',
      [BYTES]: 'Data',
    },
    sliderStops: {
      agents: [4, 8, 12, 16, 20, 24, 28, 32],
      [BUNDLING]: [0.001, 0.005, 0.01, 0.03, 0.1, 0.3, 0.6],
      [SOURCES]: [0.1, 0.25, 0.5, 0.75, 1],
    },
    curveRanges: { messages: [0, 1000] },
    stillAt: 5,
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords:
      'message complexity, communication overhead, quadratic, exponential growth, Brooks, star, leader, broadcast, everyone talking meetings chatter too many messages n squared team chat drowning coordinate',
    scenario: {
      agents: 16,
      topology: { id: 'star' },
      network: { id: 'uniform', meanSeconds: 0.4 },
      // No message takes longer than this, so one bundle holds all the news.
      protocol: { id: 'broadcast', hubSeconds: 0.6 },
      environment: { id: 'facts', own: 1, memory: 1024, bytes: 1000 },
    },
    label: 'Hub',
    pinned: {
      'All-to-all': {
        own: ['topology', 'protocol.hubSeconds'],
        topology: { id: 'complete' },
        protocol: { id: 'broadcast' },
      },
      Gossip: {
        own: ['topology', 'protocol'],
        topology: { id: 'complete' },
        protocol: { id: 'gossip', mode: 'push-pull', stopsWhenDone: true },
      },
    },
    view: {
      main: 'environment',
      panel: 'Who told whom',
      charts: [SENT, COMPLETE],
      scaling: { measure: 'messages', cost: BYTES, axes: 'linear', seeds: 12 },
      controls: ['agents', BUNDLING, SOURCES],
      pace: 0.4,
      duration: 9,
    },
  },
]);
