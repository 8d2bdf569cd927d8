import type { QuestionEntry } from '../questions/question.ts';

/** The ids of an example, of the question that measures its effect, and of the lesson that teaches it. */
export type ExampleLinks = readonly [example: string, question: string, lesson: string];

export interface Topic {
  /** Each question names its topic by this title. */
  title: QuestionEntry['topic'];
  /** One sentence that the topic's examples bear out. */
  finding: string;
  examples: readonly ExampleLinks[];
  /** Lessons that belong to the topic but to none of its examples. */
  extraLessons?: readonly string[];
}

/** The grouping and order of the Examples page, and the source of all links between the three kinds. */
export const topics: readonly Topic[] = [
  {
    title: 'LLM agent teams',
    finding:
      'Votes level off because attempts share mistakes, so a near-perfect checker gains more; when dividing a task pays is still a hypothesis, fitted to one paper that later benchmarks did not confirm.',
    examples: [
      ['team-designs', 'architecture', 'more-agents'],
      ['sequential-task', 'how-many', 'more-agents'],
      ['llm-relay', 'check', 'more-agents'],
      ['workflow-patterns', 'how-many', 'scaling'],
      ['rate-limit', 'how-many', 'scaling'],
      ['votes-level-off', 'redundancy', 'attempts'],
      ['finding-and-choosing', 'redundancy', 'attempts'],
      ['cheap-or-strong', 'redundancy', 'attempts'],
      ['debate-or-vote', 'redundancy', 'attempts'],
    ],
  },
  {
    title: 'Services',
    finding:
      'More servers add throughput until they queue for a shared resource; splitting a monolith on the same machines adds latency, and retries can turn a brief spike into a lasting overload.',
    examples: [
      ['microservices', 'services', 'microservices'],
      ['retry-storm', 'why-fall', 'microservices'],
      ['how-far', 'talk', 'scaling'],
    ],
  },
  {
    title: 'Gossip and communication',
    finding:
      'On a well-mixed network, gossip reaches many more agents in only a few more rounds; it is slower where it must pass through a few hubs, or where links are only local.',
    examples: [
      ['scale-free-gossip', 'hubs', 'gossip'],
      ['small-world-gossip', 'four-villages', 'gossip'],
      ['large-gossip', 'gossip', 'gossip'],
      ['push-sum', 'crowd-average', 'gossip'],
      ['sir-epidemic', 'hubs', 'gossip'],
      ['plumtree', 'talk', 'gossip'],
    ],
    extraLessons: ['programming'],
  },
  {
    title: 'Consensus and replication',
    finding:
      'A protocol that needs only a majority keeps working through crashes and partitions, while one that needs everyone waits for whoever is missing.',
    examples: [
      ['raft', 'leader', 'consensus'],
      ['raft-figure-8', 'leader', 'consensus'],
      ['paxos-duel', 'leader', 'consensus'],
      ['pbft', 'liars', 'consensus'],
      ['two-phase-commit', 'receipts', 'consensus'],
      ['partition', 'how-many-copies', 'consensus'],
      ['quorums', 'how-many-copies', 'consensus'],
      ['crdts', 'how-many-copies', 'consensus'],
      ['swim', 'who-is-still-there', 'consensus'],
    ],
  },
  {
    title: 'Reinforcement learning',
    finding:
      'Agents that share what they discover each need fewer trials, but agents that learn independently can settle for less than they would gain by coordinating.',
    examples: [
      ['q-learning', 'learn', 'learning'],
      ['cliff', 'learn', 'learning'],
      ['bandit-strategies', 'neighbours', 'learning'],
      ['shared-q-learning', 'learn', 'learning'],
      ['shared-learning', 'neighbours', 'learning'],
      ['value-factorization', 'climbing', 'learning'],
      ['prisoners-dilemma', 'climbing', 'learning'],
      ['predator-prey', 'hunters', 'learning'],
    ],
  },
  {
    title: 'Federated learning',
    finding:
      'Clients can train one model without pooling their data, but it learns more slowly if their data differ, one slow client holds up a synchronous round, and a few malicious ones ruin a plain average.',
    examples: [
      ['hidden-picture', 'poisoned', 'whole-system'],
      ['fedavg', 'data', 'learning'],
      ['model-poisoning', 'poisoned', 'learning'],
      ['training-stragglers', 'stragglers', 'learning'],
    ],
  },
  {
    title: 'Heterogeneity and incentives',
    finding:
      'Differences in skill help when each step goes to the agent that is good at it; selfish agents work less the more of them share one reward, and dishonest ones must be found out by their results.',
    examples: [
      ['specialists', 'experts', 'trust'],
      ['incentives', 'pay', 'trust'],
      ['trust', 'assign', 'trust'],
    ],
  },
  {
    title: 'Fault tolerance',
    finding:
      'Redundancy helps most if the copies fail independently; error-correcting codes replace lost messages without resending them, and a network that forms new links survives the loss of its hubs.',
    examples: [
      ['majority-vote', 'redundancy', 'robustness'],
      ['erasure-coding', 'repeat-or-correct', 'robustness'],
      ['self-healing', 'mend-itself', 'robustness'],
    ],
  },
  {
    title: 'Industries',
    finding:
      'More doctors, fraud reviewers or moderators help until the queue drains, and until then the worst case should go first; more analysts add nothing if they copy each other, and a factory’s machines finish sooner with a central plan.',
    examples: [
      ['healthcare', 'doctors', 'industries'],
      ['finance', 'payments', 'industries'],
      ['herding', 'analysts', 'industries'],
      ['manufacturing', 'assign', 'industries'],
      ['entertainment', 'posts', 'industries'],
    ],
  },
];
