/** Why each question comes out as it does, by id. A cause names the mechanism and no result, so it holds at every preset. */
export const causes: Readonly<Partial<Record<string, string>>> = {
  'how-many': 'Agents work in parallel, but each spends shared tokens on reading and messages.',
  redundancy:
    'A vote removes only errors that are not shared. One agent with as many tokens can vote over its own passes.',
  price: 'A retry repairs a step before others build on it. A vote comes only at the end.',
  check: 'Errors spread to later steps, so early reviews save more. A single agent has no handoffs to fail.',
  storm: 'A crash ends a single agent’s task, while a team has others left to work on it.',
  turned: 'The injection travels in messages, and independent agents never read each other’s.',
  recording: 'A task of 3 steps leaves little to divide, and every agent spends tokens on reading it.',
  colleagues:
    'Copies tend to share their mistakes. Different models share fewer, and weights favour the better ones.',
  experts: 'A specialist is better at one type of step and worse at the rest, so routing matters.',
  assign: 'Bids reveal skill but cost tokens for every agent. A record of past work costs none.',
  pay: 'A selfish agent learns to make an effort only if that raises its own pay by more than it costs.',
  gossip: 'A broadcast has one sender. In gossip, every node that has the update sends it on.',
  talk: 'Each sender writes to all others, so twice the nodes take about four times the messages.',
  hubs: 'A hub also tells only one neighbour per second, so the nodes that depend on it wait.',
  'four-villages': 'News must find one of the few links between communities. A ring has no shortcuts at all.',
  'crowd-average':
    'Every round pulls the values together, and push-sum gets the most rounds from its messages.',
  leader: 'Similar timeouts make servers stand together and split the vote. Long ones notice the crash late.',
  liars: 'PBFT needs 3f + 1 nodes to survive f liars. Voting has it easier, with a trusted vote counter.',
  'votes-to-one': 'A round of votes takes about n messages through a leader, and n² from all to all.',
  'how-many-copies': 'A read can miss the latest write, unless R + W exceeds the total number of replicas.',
  'who-is-still-there':
    'SWIM waits for a ping to fail, and heartbeats for a timeout. Phi accrual misses a crash that comes before it has learned the rhythm.',
  learn: 'Once one agent finds the goal, the others can learn from it without searching.',
  'larger-world':
    'An agent wanders until it finds the reward, and each walk passes it back by about one cell.',
  climbing: 'A partner’s exploration makes the best action look bad, unless bad outcomes are discounted.',
  hunters: 'A predator that is told where the prey is can approach without seeing it.',
  neighbours: 'Shared estimates save each agent from trying every arm, as long as all face the same rewards.',
  data: 'Averaged models learn from every client’s data. Noise hides each client, but blurs the model.',
  privacy: 'Noise hides each client but blurs the model, and local DP adds it once per client.',
  'no-server': 'Repeated averaging with neighbours approaches the average that a server would compute.',
  poisoned: 'One extreme value can drag a mean anywhere. A median stays among the honest majority.',
  stragglers: 'A synchronous round waits for its slowest worker, and merges all updates into one step.',
  services:
    'A restart leaves a gap in a service with few machines. A monolith’s machines cover for each other, but need more memory.',
  'why-fall': 'Calls that time out are retried, which adds load, which makes more calls time out.',
  'ask-twice':
    'One lost message stalls a request. Hedging tries once more, and retransmission several times.',
  'turn-away': 'Under overload the queue grows until every request is late. Rejecting some keeps it short.',
  'more-failures': 'Two-phase commit needs all nodes up at once, which gets rarer with every node added.',
  'one-point': 'Most paths lead through hubs, so a node is cut off when its hubs crash.',
  'mend-itself': 'Crashed hubs leave islands. New links join them, while resending cannot cross a gap.',
  save: 'Frequent checkpoints waste time on saving. With rare ones, each crash undoes more work.',
  receipts: 'One lost vote spoils an attempt. A missing acknowledgement tells the sender to resend.',
  'repeat-or-correct': 'A code repairs flipped bits but not lost messages. Resending covers both.',
  doctors: 'Extra opinions catch mistakes, but take up clinicians while other patients wait.',
  analysts: 'Once a few forecasts agree, later analysts follow them and ignore their own evidence.',
  payments: 'When reviewers cannot keep up, the order decides which payments settle unchecked.',
  posts:
    'A harmful post collects views while it waits for review, unless it is ranked down. One viral post can dominate a run.',
};
