import { formatNumber } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import { type DesignPoint, type Evidence, type Finding, say, type Wording } from './finding.ts';
import { count, numberOf } from './resultPhrases.ts';

const LEADERLESS = 'protocol.leaderless';
const TERM = 'protocol.term';
const ELECTIONS = 'protocol.elections';
const LONGEST = 'protocol.electionTimeoutMax';
const LATENCY = 'network.meanSeconds';
const SECONDS = 3;

/** More terms than a split vote or a crashed leader accounts for. */
const MANY_TERMS = 4;

/** Every run has at least one term, so below a mean of 1.5, most have no second. */
const isFirstWon = ({ metric }: DesignPoint): boolean => metric(TERM) >= 1 && metric(TERM) < 1.5;
const candidatesPerTerm = ({ metric }: DesignPoint): number => metric(ELECTIONS) / metric(TERM);

function wordElection({ current: { now, points, setting }, hasOtherSettings }: Finding): Wording | undefined {
  if (hasOtherSettings || !(now.metric(TERM) >= 1)) return undefined;
  if (Number(setting(LONGEST)) <= Number(setting('protocol.electionTimeoutMin')))
    return now.mean < SECONDS / 2
      ? undefined
      : say`No agent gets a majority, because the timers are equal and assumed to start together, so all stand at once and vote for themselves.`;
  if (isFirstWon(now)) {
    const crowd = points.at(points.findLastIndex(isFirstWon) + 1);
    const limit = crowd
      ? `From ${crowd.at} agents on, votes often split`
      : 'Equal timeouts would split the vote';
    return say`The first candidate usually gets a majority, because random timeouts give it a head start. ${limit}.`;
  }
  const outcome = now.mean < SECONDS / 2 ? 'Elections often have to be repeated' : 'Elections keep failing';
  const cause =
    candidatesPerTerm(now) >= 1.5 &&
    ', because rivals time out before a candidate’s request reaches them, and split the vote';
  return say`${outcome}${cause}.`;
}

function explainElection({ current: { now } }: Finding): Evidence {
  return {
    phrase: say`Each agent has one vote per election, and a candidate votes for itself. On average, ${formatNumber(candidatesPerTerm(now), 2)} of the ${now.at} agents stand in an election, and a run has ${formatNumber(now.metric(TERM), 2)} of these. A wider range of timeouts means fewer rivals, but a longer wait for the first candidate.`,
    metric: TERM,
  };
}

function describeRun(run: Reading): string {
  const alive = run.value('world.alive');
  if (2 * alive <= numberOf(run, 'agents'))
    return 'Without a majority running, no agent can win an election.';
  if (run.value(ELECTIONS) === 0) return `No agent calls an election in ${run.time}.`;
  if (run.value(LEADERLESS) > 0.999 * run.duration)
    return 'Elections keep timing out: there is no leader in the whole run.';
  if (run.value(LEADERLESS) > run.duration / 2)
    return `Elections keep timing out: there is no leader for ${run.text(LEADERLESS)} of the ${run.time}.`;
  if (run.value(TERM) >= MANY_TERMS)
    return `Agents keep timing out: they call ${count(run.value(ELECTIONS), 'election')} in ${run.time}, and commit ${count(run.value('protocol.committed'), 'command')}.`;
  return alive < numberOf(run, 'agents')
    ? 'A majority is still running, which is enough to keep a leader or elect a new one.'
    : `An agent times out, asks for votes and wins a majority. The group lacks a leader for ${run.text(LEADERLESS)}.`;
}

export const raftExamples = defineExamples([
  {
    id: 'raft',
    listing: { chapter: 'communication', card: 4, lesson: 'consensus' },
    title: 'Raft leader election',
    question: 'How do agents agree on a leader?',
    description:
      'An agent that hears no heartbeat calls an election. Each first waits a random time, from 150 ms up to the maximum.',
    summary:
      'A follower that hears no heartbeat starts an election. Random timeouts keep the vote from splitting.',
    answer: { word: wordElection, why: explainElection, metrics: [TERM, ELECTIONS], inThisRun: describeRun },
    suggestion: 'crash the leader.',
    action: { crash: { latest: 'elected' }, from: 0.5, pauseAt: 'elected' },
    panels: ['state'],
    sliderStops: {
      agents: [3, 5, 7, 9, 13, 17, 21, 25],
      [LONGEST]: [0.15, 0.175, 0.2, 0.25, 0.3, 0.35, 0.4, 0.5],
      [LATENCY]: [0.005, 0.015, 0.03, 0.04, 0.05, 0.07],
    },
    curveRanges: { [LEADERLESS]: [0, 1] },
    stillAt: 0.5,
    // Once a leader is elected, the timeouts no longer show.
    slidersReplayFrom: 0,
    keywords: 'consensus, servers, log replication, state machine replication, quorum, split vote',
    scenario: {
      agents: 5,
      network: { id: 'uniform', meanSeconds: 0.015 },
      protocol: { id: 'raft' },
      environment: { id: 'records', rate: 10 },
    },
    view: {
      charts: [LEADERLESS, 'protocol.committed'],
      events: ['elected'],
      scaling: { measure: LEADERLESS, axes: 'linear', seeds: 12 },
      controls: ['agents', LONGEST, LATENCY],
      start: 0.12,
      pace: 0.045,
      duration: SECONDS,
    },
  },
]);
