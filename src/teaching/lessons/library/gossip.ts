import type { BuiltInLesson } from '../lesson.ts';
import { fromExample, playableExample } from './fromExample.ts';

const views = ['network', 'charts'] as const;
const randomPeers = { title: 'Gossip with random peers', topology: { id: 'complete' } };
const view = { charts: ['environment.spread'], eachAgent: undefined, size: undefined, panel: undefined };

export const gossip: BuiltInLesson = {
  id: 'gossip',
  keywords: 'gossip, epidemic protocol, rumour spreading, fanout, small world, broadcast',
  lesson: {
    title: 'How gossip spreads',
    goal: 'Predict how group size, packet loss and topology affect gossip, and trade its speed against its cost.',
    minutes: 9,
    notes:
      'Students should know logarithms. As a warm-up, give one student a word, let everyone who knows it tell one random person per round, and count the rounds.',
    steps: [
      {
        title: 'Ten times the agents',
        text: 'Once a second, each informed agent tells one random peer: the “Fanout” is 1. A rumour reaches 20 agents in 6 to 10 seconds. Here are 200.',
        ...fromExample('scale-free-gossip', {
          changes: randomPeers,
          pinned: {
            '20 agents': { own: ['agents'], agents: 20 },
            '2,000 agents': { own: ['agents'], agents: 2000 },
          },
          label: '200 agents',
          views,
          controls: ['protocol.fanout'],
          view: { ...view, pace: 1.5, duration: 24 },
        }),
        prediction: {
          prompt: 'How long until all 200 know?',
          options: ['About 13 seconds', 'About 40 seconds', 'About 80 seconds'],
          answer: 0,
          verdictAt: 21,
          explanation:
            'At first the number of informed agents nearly doubles each round, so the time grows with the logarithm of the group size. “2,000 agents” take only seconds longer than “200 agents”.',
        },
        notes:
          'Ask why the curve flattens at the top: late in the run, most messages go to agents that already know.',
      },
      {
        title: 'Half the messages vanish',
        text: 'The network now drops every second message on average. There are no acknowledgements, so no sender finds out.',
        ...fromExample('scale-free-gossip', {
          changes: { ...randomPeers, network: { loss: 0.5 } },
          label: '50% loss',
          pinned: { 'No loss': { own: ['network.loss'], network: { loss: 0 } } },
          views,
          controls: ['network.loss'],
          view: { ...view, pace: 2, duration: 36 },
        }),
        prediction: {
          prompt: 'How far does the rumour get?',
          options: ['It dies out early', 'To about half of the agents', 'To everyone'],
          answer: 2,
          explanation:
            'No single message matters, because someone else will call later. It takes 1.5 to 2.5 times as long as with “No loss”. The duplicates that make gossip wasteful also make it robust.',
        },
        notes: 'Contrast this with a spanning tree, where one lost message cuts off a whole branch.',
      },
      {
        title: 'Who can talk to whom',
        text: 'On a ring, agents reach only their four nearest neighbours. Here one link in ten is rewired into a long-range link, a shortcut to a random agent. The number of links is the same.',
        ...fromExample('small-world-gossip', {
          views: ['compare', 'network', 'charts'],
          controls: ['topology.rewired'],
          view: { charts: ['environment.spread'], pace: 2, duration: 30 },
        }),
        prediction: {
          prompt: 'What do the shortcuts change?',
          options: ['The gaps slow the rumour', 'Almost nothing', 'It spreads much faster'],
          answer: 2,
          verdictAt: 25,
          explanation:
            'On the plain ring the rumour crawls along two fronts. Each shortcut starts new ones. When “Small world” is fully informed, over a third of “No shortcuts” still waits.',
        },
        notes:
          'Pause when the rumour first crosses a shortcut. The logarithmic time of step 1 needs long-range links.',
      },
      {
        title: 'Does gossip beat broadcast?',
        text: 'In a broadcast, the source sends one message to each agent, and nothing is wasted. With 8 agents, that is just ahead of gossip.\n\nBut one agent can send only so fast. Gossip shares the sending: with 1,000 agents it is over 20 times faster.',
        ...playableExample('gossip', {
          views: ['scaling', 'compare', 'network'],
          // On linear axes, the crossing among the small groups could not be seen.
          view: { scaling: { tile: true, measure: 'time', axes: 'log-log' } },
        }),
        controls: ['agents', 'network.bandwidth'],
        notes:
          'Each point is a mean over many seeds, with a 95% confidence interval. Ask which design students would choose for a five-node cluster. Raise Sending limit to move the crossing.',
      },
      {
        title: 'Fast and frugal',
        text: 'Meet both goals within 10 seconds. Once per “Gossip interval”, an agent tells (push) or asks (pull) as many peers as its “Fanout”.',
        ...fromExample('scale-free-gossip', {
          changes: randomPeers,
          views,
          controls: ['protocol.mode', 'protocol.fanout', 'protocol.periodSeconds'],
          view: { ...view, duration: 10 },
        }),
        challenge: {
          seconds: 10,
          goals: [
            { label: 'Coverage', kind: 'metric', id: 'environment.spread', unit: '%', atLeast: 99 },
            { label: 'Messages', kind: 'metric', id: 'world.sent', atMost: 2000 },
          ],
          hint: 'Agents keep sending after everyone knows. Aim to finish just in time.',
          explanation:
            'Late rounds cost the most and inform the fewest, so it pays to finish just before the deadline.',
          solution: { set: { 'protocol.periodSeconds': 0.7 } },
        },
        notes:
          'An interval of 0.7 s solves it, and so does fanout 2 with an interval of 1.2 s. Fanout 2 alone exceeds the budget. Let students compete for the fewest messages.',
      },
      {
        title: 'When does each one win?',
        text: 'Each cell of the map has the colour of the design that is faster there. Drag its dot across the boundary, and watch the other design win.\n\nThe higher the sending limit, the more agents “Broadcast” can tell before “Gossip” overtakes it.',
        ...playableExample('gossip', {
          views: ['compare', 'charts', 'scaling'],
          view: { when: true, mapRows: 'network.bandwidth' },
        }),
        controls: ['agents', 'network.bandwidth'],
        notes:
          'Ask why the boundary is a diagonal: the sender’s queue grows with the agents and shrinks with the limit. Gossip leads from 16 agents at 20 kB/s, from 125 at 100 kB/s, and nowhere on this map at 1 MB/s.',
      },
    ],
    takeaway:
      'Gossip reaches everyone in logarithmic time, with no coordinator and despite lost messages, as long as the network has long-range links. It pays with duplicate messages. For a handful of nodes, broadcast is enough.',
    sources: [
      'Demers et al., PODC 1987 (epidemic algorithms).',
      'Karp, Schindelhauer, Shenker & Vöcking, FOCS 2000 (rumour spreading).',
      'Watts & Strogatz, Nature 393 (1998) 440 (small worlds).',
    ],
  },
};
