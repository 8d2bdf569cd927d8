import { examples } from '../examples/index.ts';
import type { QuestionEntry } from '../questions/question.ts';

/** The ids of an example, of the question that measures its effect, and of the lesson that teaches it. */
export type ExampleLinks = readonly [example: string, question: string, lesson: string];

export interface Topic {
  /** Each example and question names its topic by this title. */
  title: QuestionEntry['topic'];
  /** One sentence that the topic's examples bear out. */
  finding: string;
  examples: readonly ExampleLinks[];
  /** Lessons that belong to the topic but to none of its examples. */
  extraLessons?: readonly string[];
}

const headings: readonly Omit<Topic, 'examples'>[] = [
  {
    title: 'LLM agent teams',
    finding:
      'Votes level off because attempts share mistakes, so a near-perfect checker gains more; when dividing a task pays is still a hypothesis, fitted to one paper that later benchmarks did not confirm.',
  },
  {
    title: 'Services',
    finding:
      'More servers add throughput until they queue for a shared resource; splitting a monolith on the same machines adds latency, and retries can turn a brief spike into a lasting overload.',
  },
  {
    title: 'Gossip and communication',
    finding:
      'On a well-mixed network, gossip reaches many more agents in only a few more rounds; it is slower where it must pass through a few hubs, or where links are only local.',
    extraLessons: ['programming'],
  },
  {
    title: 'Consensus and replication',
    finding:
      'A protocol that needs only a majority keeps working through crashes and partitions, while one that needs everyone waits for whoever is missing.',
  },
  {
    title: 'Reinforcement learning',
    finding:
      'Agents that share what they discover each need fewer trials, but agents that learn independently can settle for less than they would gain by coordinating.',
  },
  {
    title: 'Federated learning',
    finding:
      'Clients can train one model without pooling their data, but it learns more slowly if their data differ, one slow client holds up a synchronous round, and a few malicious ones ruin a plain average.',
  },
  {
    title: 'Heterogeneity and incentives',
    finding:
      'Differences in skill help when each step goes to the agent that is good at it; selfish agents work less the more of them share one reward, and dishonest ones must be found out by their results.',
  },
  {
    title: 'Fault tolerance',
    finding:
      'Redundancy helps most if the copies fail independently; error-correcting codes replace lost messages without resending them, and a network that forms new links survives the loss of its hubs.',
  },
  {
    title: 'Industries',
    finding:
      'More doctors, fraud reviewers or moderators help until the queue drains, and until then the worst case should go first; more analysts add nothing if they copy each other, and a factory’s machines finish sooner with a central plan.',
  },
];

/** The grouping and order of the Examples page, with the links that each example declares. */
export const topics: readonly Topic[] = headings.map((heading) => ({
  ...heading,
  examples: examples
    .filter(({ listing }) => listing.topic === heading.title)
    .map(({ id, listing }) => [id, listing.question, listing.lesson]),
}));
