import { consensus } from '../consensus.ts';
import { fromExample } from '../fromExample.ts';
import { gossip } from '../gossip.ts';
import { buildClass, reuse } from './buildClass.ts';

export const communicationClass = buildClass({
  id: 'class-3',
  keywords: 'communication overhead, messages, quadratic, hub, gossip, consensus, quorum',
  goal: 'Test the claim that communication grows exponentially. You will count messages, estimate gossip’s time and size a quorum.',
  preparation: 'Students should know squares and logarithms.',
  claim: {
    words: 'Communication grows exponentially with the number of agents',
    text: 'Every new agent must hear from all the others, and they from it. So, people say, a large group drowns in its own messages.',
    notes:
      'Write the vote on the board. Then agree on what exponential means: each added agent multiplies the messages by the same factor, so doubling the group squares their number.',
  },
  demonstrations: [
    {
      id: 'all-to-all',
      title: 'Everyone tells everyone',
      minutes: 12,
      text: 'Start with the worst case. Each agent has one piece of news. In “All-to-all” it tells every other agent, and 16 agents send 240 messages. Here are 32, beside a group that talks through a “Hub”.',
      ...fromExample('talk', {
        changes: { agents: 32, topology: { id: 'complete' }, protocol: { id: 'broadcast' } },
        label: 'All-to-all',
        pinned: {
          Hub: {
            own: ['topology', 'protocol.hubSeconds'],
            topology: { id: 'star' },
            protocol: { id: 'broadcast', hubSeconds: 0.6 },
          },
        },
        winner: 'Hub',
        views: ['compare', 'charts', 'scaling'],
        controls: ['agents'],
        view: {
          charts: ['world.sent'],
          scaling: {
            tile: true,
            measure: 'messages',
            axes: 'linear',
            spacing: 'linear',
            from: 8,
            to: 64,
            steps: 8,
            seeds: 3,
          },
          pace: 0.3,
          duration: 2,
          window: 0,
        },
      }),
      prediction: {
        prompt: 'How many messages do 32 agents send all-to-all?',
        options: ['480, twice as many', '992, about four times', '57,600, or 240 squared'],
        answer: 1,
        picture: 'compare',
        verdictAt: 1.6,
        explanation:
          'Each of 32 agents tells 31 others. That is quadratic growth, not exponential. The “Hub” collects the news and sends one bundle back to each, which takes only 62 messages.',
      },
      action: {
        label: 'Double again, to 64 agents',
        set: { agents: 64 },
        from: 0,
        after: 1.6,
        outcome: 'All-to-all quadruples to 4,032. The hub only doubles, to 126.',
      },
      notes:
        'Whoever believes the claim must choose C. Derive n(n − 1) and 2(n − 1), and have the room compute both for 64, exactly, before the action. Ask what the hub costs: the news takes twice as long, and everything depends on one agent.',
    },
    {
      id: 'gossip',
      minutes: 10,
      ...reuse(gossip, 1, {
        text: 'Can a group do without a hub? In gossip, each informed agent tells one random peer a second: its “Fanout” is 1. A rumour reaches 20 agents in about 8 seconds. Here are 200.',
        prediction: {
          explanation:
            'At first the informed agents nearly double each second, so the time grows with the logarithm of the group. Even “2,000 agents” need only about 18 seconds.',
        },
        action: {
          label: 'Raise “Fanout” to 3',
          set: { 'protocol.fanout': 3 },
          from: 0,
          after: 10,
          outcome: 'All know in half the time, but each sends three times as often.',
        },
        notes:
          'Many multiply by ten. Act it out: whisper a word, let everyone who knows it tell one person per round, and count the rounds. Something is exponential here, but it is the spread of the news, and it works for us.',
      }),
    },
    {
      id: 'leader',
      minutes: 10,
      ...reuse(consensus, 2, {
        text: 'Agreeing is harder than spreading news. These five Raft servers keep it cheap with a hub: every command goes through one leader. At 0.6 s the leader crashes for good, and nobody tells the others.',
        prediction: {
          options: ['They never commit', 'They commit without any pause', 'They commit after a short pause'],
          answer: 2,
          explanation:
            'The heartbeats stop, a follower times out, and a majority elects it. So a group can have a cheap hub without depending on any one agent.',
        },
        notes:
          'Many expect the hub to be fatal. Ask why a majority is enough: any two majorities share a server, so two leaders cannot both commit. Such a group is called a quorum.',
      }),
    },
    {
      id: 'liars',
      title: 'When the leader may lie',
      minutes: 8,
      text: 'Raft believes its leader. PBFT does not: its replicas check with each other what the leader told them. With “4 replicas”, a command takes about 30 messages.',
      ...fromExample('pbft', {
        changes: { agents: 8, faults: [] },
        label: 'Larger group',
        pinned: { '4 replicas': { own: ['agents'], agents: 4 } },
        views: ['compare', 'charts'],
        controls: ['agents'],
        view: { charts: ['protocol.messagesEach'], compared: 'network', pace: 0.2, duration: 2, window: 0 },
      }),
      prediction: {
        prompt: 'How many messages does a command take with 8 replicas?',
        options: ['About 60', 'About 120', 'About 900'],
        answer: 1,
        picture: 'compare',
        explanation:
          'Twice for each command, the replicas all tell each other. Without a hub that they can trust, the growth is quadratic again.',
      },
      action: {
        label: 'Double again, to 16 replicas',
        set: { agents: 16 },
        from: 1,
        after: 1,
        outcome: 'About 500 messages: four times as many again, and still not exponential.',
      },
      notes:
        'The options are linear, quadratic and exponential growth. After Raft, many expect linear. Ask what the extra messages buy: 3f + 1 replicas agree even if f of them lie.',
    },
  ],
  verdict: {
    options: [
      'It grows exponentially, unless the group has a hub',
      'It grows with the square, whatever the design',
      'It grows with the square, or less by design',
      'It grows in proportion to the group, whatever the design',
    ],
    answer: 2,
    explanation:
      'In no run did the messages grow exponentially. All-to-all and PBFT quadrupled their messages when the group doubled, and a hub only doubled them. Gossip told ten times the agents in a few more seconds.',
    notes:
      'Compare with the first vote. Quadratic is still bad: ask for the messages of 1,000 agents, all-to-all (999,000) and through a hub (1,998).',
  },
  homework: [
    {
      id: 'frugal',
      ...reuse(gossip, 5),
      explain:
        'To reach ten times the agents, how much more time and how many more messages would gossip need? Why?',
      modelAnswer: 'A few more rounds, but about ten times the messages, since each agent must be told.',
    },
    {
      id: 'quorum',
      title: 'Stop seven servers',
      text: 'This Raft cluster has seven servers. Stop it from committing with the fewest crashes. Leave the run paused, select a server and press Crash.',
      ...fromExample('raft', {
        changes: { agents: 7 },
        views: ['network', 'sequence', 'charts'],
        controls: [],
        actions: true,
        view: { charts: ['protocol.committed'], events: [], time: 0.6, duration: 5, pace: 0.2 },
      }),
      challenge: {
        seconds: 5,
        goals: [
          { label: 'Commits after 3 s', kind: 'metric', id: 'protocol.committed', since: 3, atMost: 0 },
          { label: 'Crashes', kind: 'action', id: 'crash', atMost: 4, secret: true },
        ],
        hint: 'How many servers are a majority of seven? Reset undoes your crashes.',
        explanation: 'Elections and commits need a majority, whether or not the leader is among the crashed.',
        solution: { commands: [0, 1, 2, 3].map((agent) => ({ time: 0.6, do: 'crash', agent })) },
      },
      explain: 'Why is that the fewest? Would an eighth server let the cluster survive more crashes?',
      modelAnswer: 'The quorum is four. Among eight servers it is five, so four crashes still stop them.',
      notes: 'Four crashes stop it and three do not.',
    },
  ],
  modelAnswer:
    'Messages grow with the square of the group if all talk to all (992 for 32 agents), but only linearly through a hub (62).',
  takeaway:
    'Communication grows with the square of the group when all talk to all, and not exponentially. A hub makes it linear, gossip spreads news in logarithmic time, and a quorum lets a group replace its hub.',
  sources: [
    'Demers et al., PODC 1987 (epidemic algorithms).',
    'Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm, 2014.',
    'Castro & Liskov, Practical Byzantine Fault Tolerance, OSDI 1999.',
  ],
});
