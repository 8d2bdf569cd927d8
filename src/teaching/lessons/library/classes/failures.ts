import { fromExample } from '../fromExample.ts';
import { robustness } from '../robustness.ts';
import { buildClass, reuse } from './buildClass.ts';

export const failuresClass = buildClass({
  id: 'class-6',
  keywords: 'robustness, redundancy, correlated failures, erasure coding, self-healing',
  goal: 'Test the claim that redundancy makes a system robust. You will estimate failures, spot correlated ones, and price a defence.',
  preparation: 'Students should be able to multiply independent probabilities.',
  claim: {
    words: 'Redundancy makes a system robust',
    text: 'One machine can crash, and one agent can be wrong. With many of them, there is always another to take over. So the more copies a system has, the safer it is.',
    notes:
      'Write the vote on the board. Beside it, start a table with a row for each defence, and columns for what it costs and what it assumes.',
  },
  demonstrations: [
    {
      id: 'all-needed',
      title: 'More to go wrong',
      minutes: 10,
      text: 'Every agent keeps a copy of the data, and all must confirm a request within a second. Each crashes about every 30 s, and takes about 2 s to restart. A group of “3 agents” answers 89% in time. For comparison, a third group needs only a majority.',
      ...fromExample('more-failures', {
        changes: { agents: 25 },
        label: '25 agents',
        pinned: {
          '3 agents': { own: ['agents'], agents: 3 },
          '25, majority needed': {
            own: ['protocol'],
            protocol: { id: 'multi-paxos', leaderAtStart: 0, heartbeatSeconds: 0.1 },
          },
        },
        winner: '25, majority needed',
        views: ['compare', 'charts'],
        controls: ['faults.0.lastsSeconds'],
        view: { pace: 6, window: 0, scaling: { tile: false } },
      }),
      prediction: {
        prompt: 'How many requests do 25 agents answer in time, if all are needed?',
        options: ['About 95%', 'About 65%', 'About 35%'],
        answer: 2,
        picture: 'compare',
        explanation:
          'Among so many agents, one is usually down. Copies help only if the system can do without some: with a majority needed, the same agents answer 93%.',
      },
      action: {
        label: 'Restart in 0.1 s',
        set: { 'faults.0.lastsSeconds': 0.1 },
        from: 60,
        after: 30,
        outcome: 'All three now answer nearly every request. Quick repair is a defence too.',
      },
      notes:
        'An agent is up for 30 s in 32. Have the room raise that to the power of 25: all are up only 20% of the time. More requests than that succeed, because they can wait a second.',
    },
    {
      id: 'voters',
      minutes: 12,
      ...reuse(robustness, 2, {
        text: 'So let a vote decide. One agent gets about 50% of its steps right, and seven independent voters get 68%. But these seven are copies of one model: each is as accurate as before, and they err on the same steps.',
        prediction: { picture: 'network' },
        notes:
          'Ask first how a vote can beat 50%: wrong answers scatter, while right ones agree. Then collect common causes, such as one power supply, one bug or the same training data. Enter the vote in the table: sevenfold cost, independent errors.',
      }),
    },
    {
      id: 'code',
      minutes: 10,
      ...reuse(robustness, 3, {
        text: 'Redundancy can be cheaper than whole copies. Twenty updates spread through a tree of 31 agents, and each link loses 20% of its packets. Nothing is sent again. One run uses an erasure code, and the other has no protection.',
        prediction: {
          explanation:
            'All 30 links must deliver, which happens about once in 800 tries. The code sends nine fragments, of which any four rebuild an update. With it, 18 of the 20 reach everyone.',
        },
        action: {
          label: 'Double the loss to 40%',
          set: { 'network.loss': 0.4 },
          from: 60,
          after: 20,
          outcome: 'Now the code fails too. It covers only the loss that it was sized for.',
        },
        notes:
          'Many answer 80%, so compute 0.8 to the power of 30. Explain the code by analogy: any two points of a line determine it. Enter it in the table: nine fragments for four, a known rate of loss.',
      }),
    },
    {
      id: 'hubs',
      minutes: 8,
      ...reuse(robustness, 5, {
        title: 'An attack on the hubs',
        display: { figures: ['remedies.0.joined'], labels: { 'remedies.0.joined': 'New links built' } },
        text: 'This network of 100 agents has many redundant paths. At 5 s, an attacker crashes the 20 best-connected agents. With “No healing”, the other 80 keep only the links that are left.',
        prediction: {
          prompt: 'Without healing, how many of the 80 stay connected in one piece?',
          options: ['Nearly all', 'About two thirds', 'Fewer than half'],
          answer: 2,
          picture: 'compare',
          explanation:
            'The spare paths ran through the same few hubs, so they failed together. With “Self-healing”, the survivors soon notice the crashes, and form new links.',
        },
        action: {
          label: 'Take 10 s to notice a crash',
          set: { 'remedies.0.noticeSeconds': 10 },
          from: 9,
          after: 8,
          outcome: 'Healing still works, but the network lies in pieces until it does.',
        },
        notes:
          'This is correlated failure again. Enter healing in the table: it costs new links and an outage, and it assumes that crashes can be detected.',
      }),
    },
  ],
  verdict: {
    options: [
      'Redundancy protects if copies can be spared and fail independently',
      'Redundancy protects against any failure, if there are enough copies',
      'Redundancy protects best when every copy must confirm',
      'Redundancy never pays, because more parts fail more often',
    ],
    answer: 0,
    explanation:
      'Copies that were all needed made things worse. Identical voters, and paths through the same hubs, failed together. A majority and a code did mask independent failures, and repair handled the rest.',
    notes: 'Compare with the first vote. Read the table aloud: every defence has a cost and an assumption.',
  },
  homework: [
    {
      id: 'fragments',
      ...reuse(robustness, 4),
      explain: 'Suppose that a link drops everything for seconds at a time. Would your code still help? Why?',
      modelAnswer:
        'Hardly. An update’s fragments would be lost together, and a code needs independent losses.',
    },
  ],
  modelAnswer:
    'Redundancy makes a system robust if it can spare some copies and they fail independently. Seven identical voters did no better than one.',
  takeaway:
    'A larger system has more failures. Redundancy masks those that are independent, and a code does so more cheaply than copies. When parts fail together, the system has to notice and repair itself.',
  sources: robustness.lesson.sources ?? [],
});
