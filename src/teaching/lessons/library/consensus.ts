import type { BuiltInLesson } from '../lesson.ts';
import { fromExample, playableExample } from './fromExample.ts';

const leaderCrash = {
  id: 'crash',
  who: 'named',
  named: 'leader',
  law: 'once',
  atSeconds: 0.6,
  lastsSeconds: 0,
};

export const consensus: BuiltInLesson = {
  id: 'consensus',
  keywords: 'consensus, Raft, Paxos, two-phase commit, PBFT, quorum, leader election, partition',
  lesson: {
    title: 'Consensus and quorums',
    goal: 'Work out how many crashed or Byzantine servers a replicated system tolerates, and why.',
    minutes: 11,
    notes:
      'Students should know why data is replicated. Runs are in slow motion. Space pauses, and the full stop and comma keys move by one event.',
    steps: [
      {
        title: 'Electing a leader',
        text: 'Five Raft servers must store the same commands in the same order. Each waits a random time, and the first to time out asks for votes.\n\nCount the replies that reach it before it leads. With its own vote, how many did it need?',
        ...fromExample('raft', {
          views: ['sequence', 'network', 'environment', 'charts'],
          controls: [],
          view: { charts: ['protocol.committed'], start: 0.17, duration: 0.36, pace: 0.06 },
        }),
        notes:
          'Step through the first election. Ask why the timeouts are random: servers that time out together split the vote.',
      },
      {
        title: 'The leader crashes',
        text: 'Every command goes through the leader. At 0.6 s it crashes and stays down. Nobody tells the other servers.',
        ...fromExample('raft', {
          changes: { faults: [leaderCrash] },
          views: ['network', 'sequence', 'environment', 'charts'],
          controls: [],
          actions: true,
          view: { time: 0.5, charts: ['protocol.committed'], events: ['crash'], duration: 2, pace: 0.12 },
        }),
        prediction: {
          prompt: 'What happens to new commands?',
          options: [
            'They wait until it is repaired',
            'They commit after a short pause',
            'They commit without any pause',
          ],
          answer: 1,
          verdictAt: 1.3,
          explanation:
            'The heartbeats stop, a follower times out, and it wins an election for a new term. That takes about 0.2 seconds, and as long again each time the vote splits.',
        },
        action: {
          label: 'Crash the new leader too',
          crash: { latest: 'elected' },
          from: 1.3,
          after: 0.6,
          outcome: 'Three of the five are still a majority, so they can elect another.',
        },
        notes:
          'Silence is the only sign of a crash, so a slow leader looks just like a dead one. Ask what a much shorter election timeout would risk.',
      },
      {
        title: 'Stop the cluster',
        text: 'Stop Raft from committing with the fewest crashes. Leave the run paused, select a server and press Crash.',
        ...fromExample('raft', {
          views: ['network', 'sequence', 'charts'],
          controls: [],
          actions: true,
          view: { charts: ['protocol.committed'], events: [], time: 0.6, duration: 5, pace: 0.2 },
        }),
        challenge: {
          seconds: 5,
          goals: [
            { label: 'Commits after 3 s', kind: 'metric', id: 'protocol.committed', since: 3, atMost: 0 },
            { label: 'Crashes', kind: 'action', id: 'crash', atMost: 3, secret: true },
          ],
          hint: 'How many servers must store a command before it commits? Reset undoes your crashes.',
          explanation:
            'Elections and commits need a majority, three of five. No two crashes stop Raft, and any three do.',
          solution: { commands: [0, 1, 3].map((agent) => ({ time: 0.6, do: 'crash', agent })) },
        },
        notes:
          'Most students go for the leader, but only the count matters. Generalize to 2f + 1 servers for f crashes, and ask whether a sixth server would help. It would not: a majority of six is four.',
      },
      {
        title: 'A network partition',
        text: 'From 1 s to 5 s, a minority of the servers is cut off. Multi-Paxos, like Raft, commits with a majority. Two-phase commit asks every server.',
        ...fromExample('partition', {
          label: 'Multi-Paxos',
          views: ['compare', 'sequence', 'charts'],
          controls: ['faults.0.lastsSeconds'],
          view: { time: 0.8, charts: ['protocol.committed'], pace: 0.4 },
        }),
        prediction: {
          prompt: 'Which commits during the partition?',
          options: ['Only Multi-Paxos', 'Only two-phase commit', 'Both', 'Neither'],
          answer: 0,
          picture: 'compare',
          verdictAt: 4.9,
          explanation:
            'Any two majorities share a server, so at most one side of a partition can decide, and it can safely go on. Two-phase commit stalls as soon as one server is out of reach.',
        },
        notes:
          'Ask what a client on the minority side sees. It has to wait: the system gives up availability there to stay consistent.',
      },
      {
        title: 'Servers that lie',
        text: 'A Byzantine server can tell different peers different things. Ten Raft servers survive four crashes. Now ten servers run PBFT, and the faulty ones collude.',
        question: 'liars?liars=3&side=agree&all=10',
        design: 'agree',
        views: ['run', 'curve'],
        controls: ['faults.0.liars', 'agents'],
        prediction: {
          prompt: 'How many Byzantine servers can PBFT tolerate among ten?',
          options: ['One', 'Three', 'Four', 'Five'],
          answer: 1,
          explanation:
            'Two quorums must share at least one honest server, which takes 3f + 1 servers for f faulty ones. PBFT succeeds with three and breaks with four.',
        },
        notes: 'Have the class compute the limit for 13 nodes (four), then check it with the Nodes control.',
      },
      {
        title: 'What does each guarantee cost?',
        text: 'The list ranks seven protocols by their messages per commit, grouped by the faults that they survive. Tick PBFT and HotStuff to watch them beside Raft, and then add agents.\n\nIn the Playground, Compare opens such a list for any system.',
        ...playableExample('raft', {
          views: ['network', 'compare', 'charts', 'scaling'],
          view: { compare: 'protocol' },
        }),
        controls: ['agents'],
        notes:
          'Ask why PBFT pulls away. Each of its servers tells all the others, whereas HotStuff sends every vote to the leader, and pays for that in latency.',
      },
    ],
    takeaway:
      'Consensus rests on quorums that overlap. Leaders are replaceable; a quorum is not. It takes 2f + 1 servers to survive f crashes, and 3f + 1 if the faulty ones may lie.',
    sources: [
      'Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm, 2014.',
      'Lamport, Paxos Made Simple, 2001.',
      'Gray & Lamport, Consensus on transaction commit, TODS 31(1), 2006.',
      'Castro & Liskov, Practical Byzantine Fault Tolerance, OSDI 1999.',
    ],
  },
};
