import type { ViewSettings } from '../../../content/schema/document.ts';
import type { BuiltInLesson, Stage } from '../lesson.ts';
import { fromExample } from './fromExample.ts';
import { firstAgentCrashes, liarsAppear, serverAndPeers, withFaults } from './hiddenPictureSteps.ts';

const afterFirstStep = { time: 1.5 };
const views = ['network', 'charts'] as const;

/** One obstacle from the start, with the switch of its remedy. */
const withObstacle = (fault: string, remedyPath: string, view: ViewSettings = {}): Stage =>
  fromExample('hidden-picture', {
    changes: withFaults(fault),
    views,
    controls: [remedyPath],
    view,
  });

export const wholeSystem: BuiltInLesson = {
  id: 'whole-system',
  keywords:
    'hidden picture, decentralized SGD, stragglers, liars, Byzantine, bit errors, crashes, central server, peers',
  lesson: {
    title: 'One system, four obstacles',
    goal: 'Break a learning group in four ways, and match each obstacle with its remedy.',
    minutes: 10,
    notes:
      'No background in machine learning is needed. Keep a table on the board, with a row for each obstacle and columns for its symptom, its remedy and the price.',
    steps: [
      {
        title: 'What nobody knows alone',
        text: 'Each agent sees 7 of a picture’s 49 pixels, and shows its guess at the whole. In each round it averages its guess with its neighbours’, and corrects the pixels that it sees. Would telling everyone be faster?',
        ...fromExample('hidden-picture', { changes: withFaults(), views, controls: ['topology.links'] }),
        action: {
          label: 'Share with everyone',
          set: { 'topology.links': 'all' },
          after: 16,
          outcome: 'No. Sending 47 messages each makes a round four times as long.',
        },
        notes:
          'This is decentralized SGD. Alone, an agent stays at a match of 14%. Bandwidth is limited, so sending 47 messages makes a round four times as long.',
      },
      {
        title: 'Three slow agents',
        text: 'Three of the 48 agents, marked with a clock, now compute ten times more slowly. A round ends when everyone is done.',
        ...withObstacle('slow', 'learner.waits', afterFirstStep),
        prediction: {
          prompt: 'All had the picture after 30 s. How many will now?',
          options: ['All but the three', 'About half', 'None'],
          answer: 2,
          verdictAt: 30,
          explanation: 'The slowest agent sets the pace of every round.',
        },
        action: {
          label: 'Switch on “Don’t wait”',
          set: { 'learner.waits': false },
          live: true,
          after: 22,
          outcome: 'The others go ahead, and the slow agents add their clues when they can.',
        },
        notes:
          'Ask what is lost by not waiting. The clues of slow agents count less, which matters if nobody else has them.',
      },
      {
        title: 'Two liars',
        text: 'Everyone has the picture. At 30 s, two agents start to send a cross instead, exaggerated to twice the contrast.',
        ...fromExample('hidden-picture', {
          changes: withFaults(),
          commands: [liarsAppear],
          views,
          controls: ['learner.screens'],
          view: { time: 29 },
        }),
        prediction: {
          prompt: 'Who loses the picture?',
          options: ['Nobody: 46 outweigh 2', 'Only the liars’ neighbours', 'Agents further away too'],
          answer: 2,
          verdictAt: 60,
          explanation: 'Honest agents compromise and liars never do, so their neighbours pass the lie on.',
        },
        action: {
          label: 'Switch on “Drop outliers”',
          set: { 'learner.screens': true },
          live: true,
          from: 60,
          after: 22,
          outcome: 'Agents now ignore unusually distant guesses, and the picture returns.',
        },
        notes: 'Ask when the remedy must fail. An agent that hears mostly from liars takes them for normal.',
      },
      {
        title: 'One bit in 500',
        text: 'The network now flips one bit in 500. A guess takes 392 bytes, and a damaged message is dropped.',
        ...withObstacle('garbled', 'remedies.1.enabled', afterFirstStep),
        prediction: {
          prompt: 'How well does the group learn?',
          options: ['Almost as before', 'Half as fast', 'Hardly better than alone'],
          answer: 2,
          verdictAt: 20,
          explanation: 'A message has 3,136 bits, so almost none arrives intact.',
        },
        action: {
          label: 'Switch on “Correct bits”',
          set: { 'remedies.1.enabled': true },
          live: true,
          after: 22,
          outcome: 'For 16% more bytes, a Reed–Solomon code lets the receiver repair them.',
        },
        notes:
          'Let students compute 0.998 to the power of 3,136, which is about 0.002. Would sending twice help?',
      },
      {
        title: 'Half of them crash',
        text: 'Half of the agents are down. Together, the survivors still see nearly every pixel, but few paths join them, so they learn slowly.',
        ...withObstacle('crash', 'remedies.0.enabled'),
        action: {
          label: 'Switch on “Reconnect”',
          set: { 'remedies.0.enabled': true },
          live: true,
          from: 15,
          after: 22,
          outcome: 'New links cross the gaps, and the clues spread.',
        },
        notes:
          'A crash removes both data and paths. Repair restores only the paths: a pixel that no survivor sees stays unknown.',
      },
      {
        title: 'A server or peers',
        text: 'In “Central server”, agent 0 merges everyone’s updates. It needs far fewer messages than “Peers”. At 4 s, agent 0 crashes in both.',
        ...fromExample('hidden-picture', {
          ...serverAndPeers(firstAgentCrashes),
          views: ['compare', 'charts'],
          controls: ['faults.0.atSeconds'],
          view: { ...afterFirstStep, duration: 40, compared: 'network' },
        }),
        prediction: {
          prompt: 'Which group keeps learning?',
          options: ['Both', 'Only the peers', 'Neither'],
          answer: 1,
          verdictAt: 30,
          picture: 'compare',
          explanation: 'The server is a single point of failure, while peers lose only one agent’s clues.',
        },
        action: {
          label: 'Set “Start time” of the crash to 20 s',
          set: { 'faults.0.atSeconds': 20 },
          after: 17,
          outcome: 'Given time, the server finishes first.',
        },
        notes:
          'Neither design is always better: with more agents, the server’s bandwidth becomes the limit. Ask how a server could survive a crash, which leads to replication and consensus.',
      },
      {
        title: 'Everything at once',
        text: 'All four obstacles are on. Find the picture within 50 s, with little overhead in each message.',
        ...fromExample('hidden-picture', {
          changes: withFaults('slow', 'byzantine', 'garbled', 'crash'),
          views,
          controls: [
            'learner.waits',
            'learner.screens',
            'remedies.1.enabled',
            'remedies.0.enabled',
            'remedies.1.checkBytes',
          ],
          view: { duration: 50 },
        }),
        challenge: {
          seconds: 50,
          goals: [
            { label: 'Match', kind: 'metric', id: 'environment.match', unit: '%', atLeast: 75 },
            {
              label: 'Overhead',
              kind: 'metric',
              id: 'remedies.1.more-bytes',
              unit: 'B',
              atMost: 28,
            },
          ],
          hint: 'A message has two codewords, each with about three errors. An error takes two parity bytes to repair.',
          explanation:
            'Each remedy removes one obstacle. Averaging tolerates some lost messages, so the code need not repair them all.',
          solution: {
            set: {
              'learner.waits': false,
              'learner.screens': true,
              'remedies.0.enabled': true,
              'remedies.1.enabled': true,
              'remedies.1.checkBytes': 14,
            },
          },
        },
        notes:
          'Four parity bytes are too few, and the goal allows up to 14. The remedies depend on each other: an agent that receives only a liar’s guess cannot see that it is an outlier.',
      },
    ],
    takeaway:
      'Sharing lets a group learn what no member could, and also spreads delays and lies. Each obstacle needs its own remedy, at a price. A central server is efficient until it fails, and peers carry on without any one member.',
    sources: ['Lian et al., Can decentralized algorithms outperform centralized algorithms?, NeurIPS 2017.'],
  },
};
