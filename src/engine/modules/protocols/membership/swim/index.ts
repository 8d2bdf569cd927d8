import { defineProtocol } from '../../../../contract/protocol.ts';
import { clearAgent, isCurrent } from '../../shared/seenSet.ts';
import { swimDemo } from '../demos.ts';
import { timeOut } from './actions.ts';
import { channels } from './channels.ts';
import { acceptItem, announceAlive, retireItem } from './dissemination.ts';
import { glyphs, recordTeller, RULES } from './explanation.ts';
import { describeMessage, inspect } from './inspect.ts';
import { applyUpdate, expireSuspicions, rescheduleSuspicions } from './memberList.ts';
import { ACK, messages, PING, type ProbePayload } from './messages.ts';
import { metrics, verdict } from './metrics.ts';
import { params } from './params.ts';
import { beginPeriod, probeIndirectly, receiveProbe } from './probe.ts';
import { sendNacks } from './relay.ts';
import {
  ALIVE,
  countStatuses,
  createSwimState,
  PERIOD_TIMER,
  PING_TIMER,
  setStatus,
  SUSPECT,
  SUSPICION_TIMER,
  type SwimState,
} from './state.ts';
import { scenes } from './scenes.ts';
import { swimScaling } from '../scaling.ts';

/**
 * SWIM. In each protocol period, a member pings one other member. If no Ack arrives in time, it asks k
 * members to ping the target indirectly (probe.ts). A target that stays silent is suspected, and is declared
 * dead unless it refutes the suspicion with a higher incarnation number (memberList.ts). Membership updates
 * are piggybacked on the probe messages (dissemination.ts). Lifeguard's three extensions are options.
 *
 * Unlike in the paper, the group is fixed: all members know each other from the start, and a dead member can
 * return.
 */
export const swim = defineProtocol<typeof params, SwimState>({
  id: 'swim',
  label: 'SWIM membership',
  summary:
    'Each member pings one peer per period and probes indirectly before suspecting it. Membership updates are piggybacked on the pings.',
  words: 'failure detector, failure detection, Lifeguard, memberlist, Serf, Consul, cluster, churn',
  source:
    'Das, Gupta & Motivala, SWIM, DSN 2002; Dadgar, Phillips & Currey, Lifeguard, DSN-W 2018 (arXiv:1707.00788).',
  profile: {
    purpose: 'failureDetection',
    sendsToNeighbours: false,
    maxAgents: 1000,
    maxAgentsWhenChosen: 500,
    charts: ['protocol.failed-probes'],
  },
  demo: swimDemo,
  params,
  messages,
  timers: ['period', 'timeout', 'suspicion', 'relay'],
  timerSeconds: (values) => ({ period: values.periodSeconds, timeout: values.timeoutSeconds }),
  actions: [timeOut],
  channels,
  glyphs,
  scenes,
  rules: RULES,
  metrics,
  paceSeconds: (values) => values.periodSeconds / 2,

  warnings({ n, graph }, values) {
    const warnings: string[] = [];
    if (values.timeoutSeconds >= values.periodSeconds)
      warnings.push('The ping timeout is not below the protocol period, so indirect probes never run.');
    if (!graph.complete && n > 2)
      warnings.push('SWIM contacts any member, so on this topology its messages take several hops.');
    return warnings;
  },

  inspect,
  describeMessage,

  scaling: swimScaling,

  init: createSwimState,

  start(_state, host, values, agent) {
    const phase = values.phases === 'together' ? 0 : values.periodSeconds * host.chance.at(agent).uniform();
    host.after(agent, PERIOD_TIMER, phase);
  },

  share: (state, host, _values, agent, slot) => acceptItem(state, host, agent, slot, -1),
  retired: (state, host, _values, slot) => retireItem(state, host, slot),

  receive(state, host, values, to, from, kind, sequence, rawPayload) {
    const payload = rawPayload as ProbePayload | undefined;
    if (payload !== undefined) {
      for (const update of payload.memberUpdates) {
        const before = state.status[to * host.n + update.member];
        applyUpdate(state, host, values, to, update);
        recordTeller(state, host, to, from, update.member, before);
      }
      for (const slot of payload.itemSlots)
        if (isCurrent(host, slot)) acceptItem(state, host, to, slot, from);
    }
    // Without a payload, this is a direct Ping from the origin or a direct Ack from the target.
    const origin = payload?.origin ?? (kind === PING ? from : to);
    const target = payload?.target ?? (kind === PING ? to : from);
    if (kind === ACK && origin === to && sequence === state.sequence[to])
      state.answeredSequence[to] = sequence;
    receiveProbe(state, host, values, to, from, kind, { origin, sequence, target });
  },

  onTimer(state, host, values, agent, timer) {
    if (timer === PERIOD_TIMER) {
      recordMissedProbe(state, agent);
      beginPeriod(state, host, values, agent);
    } else if (timer === PING_TIMER) probeIndirectly(state, host, values, agent);
    else if (timer === SUSPICION_TIMER) expireSuspicions(state, host, agent);
    else sendNacks(state, host, values, agent);
  },

  changed: rescheduleSuspicions,

  // The member list and the seen set are persistent. Probes, suspicion timers and buffers are lost.
  crash(state, host, _values, agent) {
    // The counts of who is suspected or dead cover only running agents, so this one's list is subtracted.
    countStatuses(state, host, agent, -1);
    state.target[agent] = -1;
    state.relayedPings[agent] = [];
    state.suspicions[agent] = [];
    state.updateBuffer[agent] = [];
    state.itemBuffer[agent] = [];
    state.health[agent] = 0;
    state.counts.crashes += 1;
    state.crashedAt[agent] = host.now;
    // For the metrics: the times at which the others react to this crash are not known yet.
    state.pingedAt[agent] = Infinity;
    state.detectedAt[agent] = Infinity;
    state.disseminatedAt[agent] = Infinity;
  },

  restart(state, host, values, agent, wiped) {
    const { n } = host;
    // The agent's own member list starts at this index of `status` and `incarnation`.
    const row = agent * n;
    state.crashedAt[agent] = Infinity;
    if (wiped) {
      state.status.fill(ALIVE, row, row + n);
      state.incarnation.fill(0, row, row + n);
      state.liveMembers[agent] = n - 1;
      clearAgent(state.seen, host, agent);
    }
    countStatuses(state, host, agent, 1);
    // The suspicion timers were lost in the crash, so suspects count as alive again.
    for (let member = 0; member < n; member++)
      if (state.status[row + member] === SUSPECT)
        setStatus(state, host, agent, member, ALIVE, state.incarnation[row + member]);
    // A higher incarnation overrides the updates about the crash. After a wipe, the agent first has to learn
    // from those updates which number to exceed.
    if (!wiped) state.incarnation[row + agent] += 1;
    announceAlive(state, host, agent);
    host.after(agent, PERIOD_TIMER, values.periodSeconds * host.chance.at(agent).uniform());
  },

  check(state, host) {
    if (state.violation !== '') host.violate('Detector accuracy', state.violation);
  },

  verdict,
});

/** For the check of accuracy, which goes by what the network delivered and so holds under any fault. */
function recordMissedProbe(
  { target, sequence, answeredSequence, hasMissedProbe }: SwimState,
  agent: number,
): void {
  if (target[agent] >= 0 && answeredSequence[agent] !== sequence[agent]) hasMissedProbe[target[agent]] = 1;
}
