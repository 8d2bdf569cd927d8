/**
 * For each problem that a user's protocol can solve: how progress is shown and measured, and when the problem is
 * solved. A goal applies if the program has its handler (`handlers`) or mentions its function of `me` (`members`).
 */
import type { Channel } from '../../../engine/contract/channel.ts';
import type { Glyph } from '../../../engine/contract/explanation.ts';
import { formatRounded } from '../../../engine/contract/format.ts';
import type { Verdict } from '../../../engine/contract/frame.ts';
import type { Host } from '../../../engine/contract/host.ts';
import type { Metric } from '../../../engine/contract/metric.ts';
import type { ProtocolGoal } from '../../../engine/contract/program.ts';
import type { Scaling } from '../../../engine/contract/scaling.ts';
import { NOT_DELIVERED, type ProtocolState } from './reports.ts';
import type { CompiledProgram } from './state.ts';

interface Goal {
  appliesTo(program: CompiledProgram): boolean;
  metrics: readonly Metric<ProtocolState>[];
  /** A channel colours the agents, and a glyph is drawn on each. */
  channel?: Channel<ProtocolState>;
  glyph?: Glyph<ProtocolState>;
  /** When a study's run is done, and what Scaling measures then. Absent if the environment decides that. */
  ending?: {
    isReached(state: ProtocolState, host: Host): boolean;
    verdict: Omit<Verdict, 'time'>;
    scaling: Scaling;
  };
  /** A sentence on what is still missing, or null if the goal is met. */
  describeUnmet(state: ProtocolState, host: Host): string | null;
}

/** How close every estimate must be to the mean. */
const TOLERANCE = 0.1;
const MAX_NAMED_AGENTS = 4;

const runningAgents = ({ n, alive }: Host): number[] => [...Array(n).keys()].filter((agent) => alive[agent]);

/** "Agent 3 has", "Agents 1, 4 and 7 have". */
function subjectFor(agents: readonly number[]): string {
  if (agents.length === 1) return `Agent ${agents[0]} has`;
  if (agents.length > MAX_NAMED_AGENTS) return `${agents.length} agents have`;
  return `Agents ${agents.slice(0, -1).join(', ')} and ${agents.at(-1)} have`;
}

const undecidedAgents = ({ decisions }: ProtocolState, host: Host): number[] =>
  runningAgents(host).filter((agent) => Number.isNaN(decisions[agent]));

function findWorstEstimate(
  { inputMean, estimates }: ProtocolState,
  { n, alive }: Host,
): { agent: number; error: number } {
  let worst = { agent: 0, error: 0 };
  for (let agent = 0; agent < n; agent++) {
    const error = Math.abs(estimates[agent] - inputMean);
    if (alive[agent] && error > worst.error) worst = { agent, error };
  }
  return worst;
}

function timeAndMessages(verb: string, event: string): Scaling {
  const common = (id: string, noun: string) => ({
    id,
    label: `${noun} to ${verb}`,
    until: 'verdict' as const,
  });
  return {
    sizes: [3, 48],
    measures: [
      {
        ...common('goal-time', 'Time'),
        unit: 's',
        help: `Time until ${event}.`,
        kind: 'time',
        metric: 'world.seconds',
      },
      {
        ...common('goal-messages', 'Messages'),
        unit: '',
        help: `Messages sent until ${event}.`,
        kind: 'cost',
        metric: 'world.sent',
      },
    ],
  };
}

const broadcast: Goal = {
  appliesTo: ({ handlers }) => handlers.has('onUpdate'),
  metrics: [
    {
      id: 'duplicates',
      label: 'Duplicate deliveries',
      unit: '',
      help: 'Calls of me.deliver for an update that the agent had delivered since its last restart.',
      better: 'less',
      read: ({ duplicates }) => duplicates,
    },
  ],
  // The environment's channel counts an update as received for good, but a crash may have erased it.
  channel: {
    id: 'delivery',
    label: 'Delivery of the latest update',
    categories: ['not delivered', 'delivered', 'delivered before a crash'],
    colours: ['grey', 'blue', 'ochre'],
    read: ({ updates, newestUpdate }, { n }) => updates.get(newestUpdate)?.deliveries ?? new Uint8Array(n),
  },
  describeUnmet({ updates }, host) {
    for (const [id, { deliveries }] of updates) {
      const missing = runningAgents(host).filter((agent) => deliveries[agent] === NOT_DELIVERED);
      if (missing.length > 0) return `${subjectFor(missing)} not delivered update ${id}.`;
    }
    return null;
  },
};

const average: Goal = {
  appliesTo: ({ members }) => members.has('estimate'),
  metrics: [
    {
      id: 'largestError',
      label: 'Largest error',
      unit: '',
      help: 'Largest distance between a running agent’s estimate and the mean of all inputs.',
      better: 'less',
      primary: true,
      read: (state, host) => findWorstEstimate(state, host).error,
    },
  ],
  channel: { id: 'value', label: 'Estimate', read: ({ estimates }) => estimates },
  glyph: {
    kind: 'number',
    label: 'Estimate',
    read: ({ estimates }, _host, _values, agent) => Number(estimates[agent].toFixed(0)),
  },
  ending: {
    isReached: ({ estimates, inputMean }, { alive }) =>
      estimates.every((value, agent) => !alive[agent] || Math.abs(value - inputMean) <= TOLERANCE),
    verdict: { state: 'converged', text: `Every estimate is within ${TOLERANCE} of the mean.` },
    scaling: timeAndMessages('converge', `every estimate is within ${TOLERANCE} of the mean`),
  },
  describeUnmet(state, host) {
    const { agent, error } = findWorstEstimate(state, host);
    if (error <= TOLERANCE) return null;
    return `Agent ${agent} estimates ${formatRounded(state.estimates[agent])}, but the mean is ${formatRounded(state.inputMean)}; expected an error of at most ${TOLERANCE}.`;
  },
};

const election: Goal = {
  appliesTo: ({ members }) => members.has('lead'),
  metrics: [
    {
      id: 'hasLeader',
      label: 'Leader running',
      unit: '',
      help: '1 while the leader of the highest term has not crashed, otherwise 0.',
      better: 'more',
      primary: true,
      read: ({ leader }) => Number(leader?.isRunning ?? false),
    },
    {
      id: 'leaderTerm',
      label: 'Highest term led',
      unit: '',
      help: 'The highest term that has been reported with me.lead.',
      primary: true,
      read: ({ leader }) => leader?.term ?? NaN,
    },
  ],
  glyph: {
    kind: 'badge',
    label: 'Term of the latest leader',
    read: ({ leader }, _host, _values, agent) =>
      leader?.isRunning && leader.agent === agent ? leader.term : undefined,
  },
  ending: {
    isReached: ({ leader }) => leader?.isRunning ?? false,
    verdict: { state: 'agreed', text: 'A leader has been elected.' },
    scaling: timeAndMessages('elect', 'the first leader is elected'),
  },
  describeUnmet({ leader }) {
    if (!leader) return 'No agent has called me.lead.';
    if (leader.isRunning) return null;
    return `Agent ${leader.agent} led term ${leader.term} and crashed, and no agent has led since.`;
  },
};

const consensus: Goal = {
  appliesTo: ({ members }) => members.has('decide'),
  metrics: [
    {
      id: 'decided',
      label: 'Decided',
      unit: '%',
      help: 'Percentage of running agents that have decided.',
      better: 'more',
      primary: true,
      read: (state, host) => 100 * (1 - undecidedAgents(state, host).length / (host.n - host.down)),
    },
  ],
  glyph: {
    kind: 'badge',
    label: 'Latest decision, even from before a crash',
    read: ({ decisions }, _host, _values, agent) =>
      Number.isNaN(decisions[agent]) ? undefined : decisions[agent],
  },
  ending: {
    isReached: ({ decisions, firstDecider }, { alive }) =>
      firstDecider >= 0 && decisions.every((value, agent) => !alive[agent] || !Number.isNaN(value)),
    verdict: { state: 'agreed', text: 'Every running agent has decided the same input.' },
    scaling: timeAndMessages('decide', 'every running agent has decided'),
  },
  describeUnmet(state, host) {
    const undecided = undecidedAgents(state, host);
    return undecided.length > 0 ? `${subjectFor(undecided)} not decided.` : null;
  },
};

const replication: Goal = {
  appliesTo: ({ handlers }) => handlers.has('onRequest'),
  metrics: [],
  describeUnmet({ requests, entries, closedRequests }, host) {
    // `entries` is the log by index. A request's id is its position in `requests` plus 1.
    const committed = new Set([...entries.values()].map(({ id }) => id));
    const waiting = requests.findIndex(
      (_, index) => !committed.has(index + 1) && !closedRequests.has(index + 1),
    );
    if (waiting >= 0) return `No agent has committed or answered request ${waiting + 1}.`;
    for (const [index, { agents }] of entries) {
      const missing = runningAgents(host).filter((agent) => !agents.has(agent));
      if (missing.length > 0) return `${subjectFor(missing)} not committed index ${index}.`;
    }
    return null;
  },
};

export const goals: Record<ProtocolGoal, Goal> = { broadcast, average, election, consensus, replication };
