import type { Choice, Scenario, SeveralFamily } from '../contract/scenario.ts';

/*
 * What each fault and mitigation needs in order to have any effect. The page disables it with the reason, and
 * a scenario that has it anyway runs with a warning. This file imports no module, so that the page can use it
 * without the engine. Omitted parameters therefore have their defaults spelled out here, and
 * tests/engine/scenario/prerequisites.test.ts checks the rules against simulations.
 */

const DEPLOYMENTS = ['monolith', 'microservices'];
const TRAINING_ENVIRONMENTS = ['dataset', 'quadratics'];

/** Protocols that send nothing unless another module shares something. */
const PASSIVE_PROTOCOLS = ['flooding', 'broadcast'];

/** Protocols that only react to messages or follow global rounds, unless their timing is Poisson. */
const PROTOCOLS_WITHOUT_CLOCKS = [
  ...PASSIVE_PROTOCOLS,
  'gossip',
  'rumour',
  'anti-entropy',
  'infect-and-die',
  'crdt',
  'push-sum',
  'bracha',
  'reed-frost',
  'oral-messages',
  'linear-consensus',
  'opinion-dynamics',
  'majority-dynamics',
];

/** Protocols that address any agent directly, over a shortest path of working links. */
const ROUTING_PROTOCOLS = [
  'broadcast',
  'raft',
  'multi-paxos',
  'two-phase-commit',
  'primary-backup',
  'partial-quorum',
  'pbft',
  'hotstuff',
  'basic-hotstuff',
  'ben-or',
  'bracha',
  'bracha-agreement',
  'oral-messages',
  'heartbeat',
  'swim',
  'hyparview',
];

/** Protocols whose messages carry values that a Byzantine agent can falsify. */
const FALSIFIABLE_PROTOCOLS = [
  'bracha',
  'bracha-agreement',
  'ben-or',
  'oral-messages',
  'pbft',
  'hotstuff',
  'basic-hotstuff',
  'push-sum',
  'pairwise-averaging',
  'linear-consensus',
  'opinion-dynamics',
  'voter',
  'majority-dynamics',
  'majority-gossip',
];

const hasTeam = ({ architecture }: Scenario): boolean =>
  architecture !== undefined && !DEPLOYMENTS.includes(architecture.id);

const hasDeployment = ({ architecture }: Scenario): boolean => DEPLOYMENTS.includes(architecture?.id ?? '');

const learnersCommunicate = ({ learner, environment }: Scenario): boolean =>
  learner !== undefined &&
  (TRAINING_ENVIRONMENTS.includes(environment.id) ||
    learner.id === 'coop-ucb' ||
    (learner.shares ?? (learner.id === 'policy-distillation' ? 'policy' : 'nothing')) !== 'nothing');

/** Whether anything crosses the network. A team's messages and a monolith's calls do not. */
function sendsMessages(scenario: Scenario): boolean {
  const { environment, architecture, learner, protocol } = scenario;
  if (!PASSIVE_PROTOCOLS.includes(protocol.id)) return true;
  if (architecture) return architecture.id === 'microservices' && architecture.services !== 1;
  if (learner) return learnersCommunicate(scenario);
  if (environment.id === 'triage') return Number(environment.readers ?? 1) > 1;
  if (environment.id === 'job-shop')
    return environment.transport !== 'at-once' || environment.rule === 'least-next';
  return !['fraud-review', 'moderation'].includes(environment.id);
}

/** Whether some messages go to a neighbour in the topology, and are not routed to a distant agent. */
function sendsToNeighbours(scenario: Scenario): boolean {
  const { protocol, environment, learner } = scenario;
  if (learner?.id === 'coop-ucb' || learner?.id === 'decentralized-sgd') return true;
  if (protocol.id !== 'flooding') return !ROUTING_PROTOCOLS.includes(protocol.id);
  if (TRAINING_ENVIRONMENTS.includes(environment.id)) return learner?.id === 'gossip-learning';
  return environment.id === 'facts' || learnersCommunicate(scenario);
}

/** Whether the duration of some work depends on an agent's speed. */
const hasTimedWork = ({ architecture, learner }: Scenario): boolean =>
  architecture !== undefined ||
  Number(learner?.stepSeconds ?? (learner?.id === 'parameter-server' ? 0.1 : 0)) > 0;

function hasAgentTimers(scenario: Scenario): boolean {
  const { protocol, environment } = scenario;
  if (!PROTOCOLS_WITHOUT_CLOCKS.includes(protocol.id) || protocol.timing === 'poisson') return true;
  return (
    hasTimedWork(scenario) || ['analysts', 'fraud-review', 'moderation', 'triage'].includes(environment.id)
  );
}

/** The Byzantine behaviours that the scenario's modules react to. */
export function effectiveBehaviours(scenario: Scenario): string[] {
  const isFalsifiable =
    hasTeam(scenario) ||
    learnersCommunicate(scenario) ||
    FALSIFIABLE_PROTOCOLS.includes(scenario.protocol.id);
  return [
    ...(isFalsifiable ? ['equivocating', 'lying'] : []),
    ...(sendsMessages(scenario) ? ['silent', 'delaying'] : []),
  ];
}

/** A condition on the scenario, and the reason to show if it does not hold. */
type Prerequisite = readonly [isMet: (scenario: Scenario) => boolean, reason: string];

const messages: Prerequisite = [sendsMessages, 'needs network messages'];
const timedWork: Prerequisite = [hasTimedWork, 'needs work that takes time'];
const sparseTopology: Prerequisite = [
  ({ topology }) => topology.id !== 'complete',
  'needs a sparse topology',
];
const architecture: Prerequisite = [
  (scenario) => scenario.architecture !== undefined,
  'needs an architecture',
];
const team: Prerequisite = [hasTeam, 'needs a team that works on tasks'];
const teammates: Prerequisite = [
  (scenario) => scenario.architecture?.id !== 'single',
  'needs more than one agent at work',
];

const prerequisites: Record<SeveralFamily, Readonly<Record<string, readonly Prerequisite[] | undefined>>> = {
  faults: {
    slow: [timedWork],
    hang: [timedWork],
    cascade: [sparseTopology],
    partition: [messages],
    loss: [messages],
    duplication: [messages],
    reordering: [messages],
    garbled: [messages],
    skew: [[hasAgentTimers, 'needs agents with their own timers']],
    byzantine: [[(scenario) => effectiveBehaviours(scenario).length > 0, 'needs agents that communicate']],
  },
  remedies: {
    repeat: [messages],
    parity: [messages],
    checksum: [messages],
    correct: [messages],
    breaker: [
      [
        (scenario) => hasDeployment(scenario) || sendsMessages(scenario),
        'needs network messages or service calls',
      ],
    ],
    heal: [sparseTopology, [sendsToNeighbours, 'needs messages between neighbours']],
    copies: [architecture, team],
    checkpoints: [architecture, team],
    hedge: [architecture],
    shed: [architecture],
    quarantine: [architecture, teammates],
    patience: [
      [
        (scenario) =>
          Number(scenario.architecture?.timeoutSeconds) > 0 || scenario.protocol.id === 'heartbeat',
        'needs heartbeats or service calls with a timeout',
      ],
    ],
  },
};

/** What a fault or mitigation lacks in this scenario, such as "needs network messages", or null. */
export function unmetPrerequisite(scenario: Scenario, family: SeveralFamily, id: string): string | null {
  const needed = Object.hasOwn(prerequisites[family], id) ? prerequisites[family][id] : undefined;
  return needed?.find(([isMet]) => !isMet(scenario))?.[1] ?? null;
}

/** The warning for a fault or mitigation of the scenario that can have no effect, or null. */
export function noEffectWarning(
  scenario: Scenario,
  family: SeveralFamily,
  { id, behaviour }: Choice,
  label: string,
): string | null {
  const reason = unmetPrerequisite(scenario, family, id);
  if (reason !== null) return `“${label}” has no effect in this scenario: it ${reason}.`;
  if (id !== 'byzantine') return null;
  const effective = effectiveBehaviours(scenario);
  if (effective.includes(String(behaviour))) return null;
  return `Byzantine agents that are ${String(behaviour)} have no effect in this scenario. Choose ${effective.join(' or ')}.`;
}
