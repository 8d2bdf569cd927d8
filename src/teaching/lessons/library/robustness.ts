import { taskStream } from '../../../content/examples/teamSettings.ts';
import type { BuiltInLesson } from '../lesson.ts';
import { fromExample } from './fromExample.ts';

const voteViews = ['environment', 'stage', 'charts'] as const;
const voteView = { charts: ['environment.stepsRight', 'environment.tokens'], duration: 3000, window: 0 };
const single = { 'Single agent': { own: ['agents', 'architecture.voting'], agents: 1 } };
/** Tasks of mixed difficulty, on which one agent is right about half of the time. */
const mixedTasks = { environment: { ...taskStream, steps: 3 }, population: undefined };
/** Wrong answers that mostly differ, so that the right one can win without a majority. */
const scatteredErrors = { sameError: 0.1, correlation: 0 };
const lossyTree = { seed: 1, network: { loss: 0.2 } };

export const robustness: BuiltInLesson = {
  id: 'robustness',
  keywords:
    'robustness, redundancy, majority vote, correlated errors, error correction, erasure coding, adaptation, self-healing',
  lesson: {
    title: 'Redundancy, error correction and adaptation',
    goal: 'Compare three defences against failure by what they cost and what they assume.',
    minutes: 9,
    notes:
      'Students should be able to multiply independent probabilities. Keep a table on the board, with a row for each defence and columns for its cost and its assumption.',
    steps: [
      {
        title: 'Redundancy: ask seven',
        text: 'Seven agents solve each step separately, and the most common answer wins. Wrong answers scatter while right ones agree, so “Vote” beats “Single agent” by over 10 points, for about seven times the tokens.',
        ...fromExample('majority-vote', {
          changes: { ...mixedTasks, architecture: scatteredErrors },
          label: 'Vote',
          pinned: single,
          views: voteViews,
          controls: ['agents'],
          view: { ...voteView, start: 1500, pace: 20 },
        }),
        action: {
          label: 'Set “Agents” to 3',
          set: { agents: 3 },
          from: 2800,
          after: 60,
          outcome: 'Three voters keep part of the gain, for under half of the tokens.',
        },
        notes:
          'Ask how a vote can help when each voter is right only about half of the time. There are many wrong answers and only one right one.',
      },
      {
        title: 'Seven copies of one mind',
        text: 'Now the seven voters are copies of one model. Each is as accurate as before, but their errors are fully correlated. Each tile is one vote of all seven.',
        ...fromExample('majority-vote', {
          changes: { ...mixedTasks, architecture: { ...scatteredErrors, correlation: 1 } },
          label: 'Vote',
          pinned: single,
          views: voteViews,
          controls: ['architecture.correlation'],
          view: { ...voteView, time: 62, pace: 200 },
        }),
        prediction: {
          prompt: 'How much of the vote’s gain remains?',
          options: ['All of it', 'About half', 'Little or none'],
          answer: 2,
          picture: 'environment',
          explanation:
            'Voters that make the same mistake cannot outvote it, so “Vote” does no better than “Single agent”, at seven times the cost.',
        },
        action: {
          label: 'Set “Error correlation” to 0',
          set: { 'architecture.correlation': 0 },
          from: 2400,
          after: 600,
          outcome: 'The gain returns: redundancy needs failures that are independent.',
        },
        notes:
          'Collect other common causes: a shared power supply, the same software bug, the same training data.',
      },
      {
        title: 'Error correction',
        text: 'Twenty updates spread from different agents through a tree of 31, and each link loses 20% of its packets. Nothing is sent again. One run has no protection, and the other uses an erasure code.',
        ...fromExample('erasure-coding', {
          changes: {
            ...lossyTree,
            environment: { meanSeconds: 4, regular: true, limit: 20 },
            remedies: [{ id: 'parity', parts: 4, spares: 5, gapSeconds: 0.04 }],
          },
          label: 'Erasure coding',
          pinned: { 'No error correction': { own: ['remedies.parity'], remedies: [] } },
          views: ['compare', 'network', 'charts'],
          controls: ['network.loss'],
          view: { charts: ['environment.complete'], pace: 4, duration: 80 },
        }),
        prediction: {
          prompt: 'Without protection, how many updates reach all 31?',
          options: ['About 80%', 'About half', 'Almost none'],
          answer: 2,
          picture: 'compare',
          explanation:
            'All 30 links must deliver, which happens about once in 800 tries. An erasure code sends nine fragments, of which any four rebuild the message. Then most of the 20 updates reach everyone.',
        },
        notes:
          'Let students compute 0.8 to the power of 30. As an analogy for the code, any two points of a line determine it.',
      },
      {
        title: 'Cheaper than copies',
        text: 'One data and three parity fragments amount to sending everything four times. Set “Data fragments k” and “Parity fragments” to deliver 100 updates reliably with far fewer bytes.',
        ...fromExample('erasure-coding', {
          changes: {
            ...lossyTree,
            environment: { meanSeconds: 0.4, limit: 100 },
            remedies: [{ id: 'parity', parts: 1, spares: 3 }],
          },
          views: ['network', 'charts'],
          controls: ['remedies.0.parts', 'remedies.0.spares'],
          view: { charts: ['world.bytes'], pace: 2, duration: 60, window: 0 },
        }),
        challenge: {
          seconds: 60,
          goals: [
            { label: 'Delivery rate', kind: 'metric', id: 'remedies.0.arrived', unit: '%', atLeast: 97.5 },
            { label: 'Bytes sent', kind: 'metric', id: 'world.bytes', unit: 'B', atMost: 2_100_000 },
          ],
          hint: 'More data fragments make every fragment smaller, the parity fragments too.',
          explanation:
            'A small parity fragment can replace any lost one, so a code protects more per byte than copies do. The enlarged agent shows which fragments it used: green is parity.',
          solution: { set: { 'remedies.0.parts': 4, 'remedies.0.spares': 4 } },
        },
        notes:
          'Three data and three parity fragments solve it, as do four and four. Plain copies cannot: two are too unreliable and three too large.',
      },
      {
        title: 'Adaptation',
        text: 'Updates flood this scale-free network along many redundant paths. At 5 s, an attacker crashes the 20 best-connected of its 100 agents.',
        ...fromExample('self-healing', {
          changes: { network: { meanSeconds: 0.1 }, remedies: [{ id: 'heal', noticeSeconds: 3 }] },
          label: 'Self-healing',
          pinned: { 'No healing': { own: ['remedies.heal'], remedies: [] } },
          views: ['compare', 'network', 'charts'],
          controls: ['remedies.0.noticeSeconds'],
          view: { time: 3 },
        }),
        prediction: {
          prompt: 'Without repairs, can the other 80 still reach each other?',
          options: ['Yes, over longer paths', 'No, the network falls apart'],
          answer: 1,
          verdictAt: 10,
          explanation:
            'The redundant paths ran through the same few hubs, and no erasure code can cross a missing link. With “Self-healing”, the neighbours of a crashed agent link up, and the survivors are connected again.',
        },
        notes:
          'This is correlated failure again. Adaptation costs little in advance, but assumes that failures can be detected and that there is time to react.',
      },
    ],
    takeaway:
      'Redundancy masks failures that are independent. Error correction does the same for lost data at a lower cost. When damage is targeted or permanent, the system has to detect it and change its structure.',
    sources: [
      'Wang et al., Self-consistency, 2022 (voting over answers).',
      'Rizzo, Effective erasure codes for reliable computer communication protocols, SIGCOMM CCR 27(2), 1997.',
      'Barabási & Albert, Science 286 (1999) 509 (scale-free graphs).',
      'Hayes, Rustagi, Saia & Trehan, The forgiving tree, PODC 2008.',
    ],
  },
};
