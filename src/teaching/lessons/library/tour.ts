import { SENDING_LIMIT_TEXT } from '../../../content/examples/hiddenPictureScenario.ts';
import { qLearning } from '../../../content/examples/sharedQLearning.ts';
import { teamDesignStops } from '../../../content/examples/teamDesigns.ts';
import type { RunSpec } from '../../../content/schema/document.ts';
import type { BuiltInLesson, Stage, Step } from '../lesson.ts';
import { fromExample, playableExample } from './fromExample.ts';
import { firstAgentCrashes, liarsAppear, serverAndPeers, withFaults } from './hiddenPictureSteps.ts';
import { divisibleTask } from './teams.ts';

const HOUR = 3600;
const withChart = ['network', 'charts'] as const;
const compared = ['compare', 'charts'] as const;
const pictureView = { pace: 4, duration: 60 };

/** The hidden picture, with one of its faults from the start. */
const pictureWith = (...faults: string[]) =>
  playableExample('hidden-picture', { changes: withFaults(...faults), views: withChart, view: pictureView });

function withRareBug({ playground, ...stage }: Stage): Stage {
  const change = <Run extends RunSpec>(run: Run): Run => {
    const { architecture } = run.scenario;
    return {
      ...run,
      scenario: { ...run.scenario, architecture: architecture && { ...architecture, crashing: 0.001 } },
    };
  };
  return {
    ...stage,
    playground: playground && { ...change(playground), pinned: playground.pinned.map(change) },
  };
}

/** `tests/teaching/lessons/tour.slow.test.ts` checks each sentence and figure against the engine. */
const steps: readonly Step[] = [
  {
    chapter: 'AI agents',
    title: 'One agent is not enough',
    text: 'Each agent sees a few pixels of a hidden picture, and trades guesses with neighbours. Sure, correct guesses turn blue. Try 8 agents.',
    ...playableExample('hidden-picture', {
      changes: { ...withFaults(), agents: 1 },
      views: withChart,
      view: pictureView,
    }),
    action: {
      label: 'Agents',
      set: { agents: 8 },
      after: 28,
      outcome: 'Together they find what none could alone. Do more agents always help?',
    },
    notes:
      'An agent is any program that acts on its own: a server, a robot or a language model. After 30 s, the match is 14% with one agent, and about 90% with 8 or with 48. Ask the room what 48 would add.',
  },
  {
    title: 'A team of AI agents',
    text: 'Simulated tasks flow through both rows. With independent parts, the team solves more. Slide to 0% to chain the parts.',
    ...playableExample('team-designs', {
      changes: { seed: 1, environment: divisibleTask },
      keepsPinned: true,
      views: ['compare'],
      view: {
        controls: ['agents', 'architecture.overlook', 'environment.parallelShare'],
        charts: ['environment.allRight'],
        start: 1200,
        duration: 3600,
        scaling: { axes: 'linear', seeds: 60 },
        window: 0,
      },
      display: {
        runNotes: { Team: 'a lead agent (the orchestrator) checks three workers' },
        sliderStops: { ...teamDesignStops, 'environment.parallelShare': [0, 0.25, 0.5, 0.75, 1] },
      },
    }),
    action: {
      label: 'Independent parts',
      set: { 'environment.parallelShare': 0 },
      after: 60,
      outcome: 'Now one agent wins: chained parts cannot be overlooked, and team handoffs drop details.',
    },
    notes:
      'These are simulated language models, and the team uses about 1.6 times the tokens. The single agent makes one pass, and a second would overlook less. The model is fitted to one study, and did not predict two later benchmarks. In that study, real teams gained on research that divides, and lost on planning, where each step needs the last. Few other studies found so large a gain. A single agent cannot overlook a part that the next one needs. Only the team has a checker, its orchestrator, and here it loses even so.',
  },
  {
    chapter: 'Architecture',
    title: 'One program or many?',
    text: 'Six agents run a shop: each does everything (a monolith), or one part (microservices). A bug in Reviews crashes them. Make it common.',
    ...withRareBug(
      playableExample('services', {
        views: ['compare'],
        view: { start: 30, pace: 2, window: 0 },
        display: { runNotes: { Monolith: '×2: two requests at once' } },
      }),
    ),
    action: {
      label: 'Crash rate',
      set: { 'architecture.crashing': 0.05 },
      holdsFrom: 0.04,
      after: 12,
      outcome: 'The bug stops only one microservice, but it crashes the whole monolith.',
    },
    notes:
      'Separate parts fail separately, if callers can do without them: microservices now answer many requests without reviews. Their price is a network call and a queue for each service.',
  },
  {
    title: 'A server or peers?',
    text: 'While it runs, a central server finds the picture sooner than peers do. Crash the server early, and one peer.',
    ...fromExample('hidden-picture', {
      ...serverAndPeers({ ...firstAgentCrashes, enabled: false }),
      views: compared,
      controls: [],
      view: { pace: 4, duration: 40, compared: 'network' },
    }),
    action: {
      label: 'Crash them at 4 s',
      set: { 'faults.0.enabled': true },
      after: 28,
      outcome: 'Relying on one agent hurts: the server’s whole group stops learning. Peers carry on.',
    },
    notes:
      'The server also needs far fewer messages. It is a single point of failure, like an orchestrator in a team of language models.',
  },
  {
    chapter: 'Communication',
    title: 'Why not tell everyone?',
    text: 'Trading only with neighbours, 48 agents learn about as fast as 8. Surely telling everyone would be faster?',
    ...playableExample('hidden-picture', {
      changes: withFaults(),
      views: withChart,
      view: { pace: 4, duration: 40 },
    }),
    action: {
      label: 'Tell everyone',
      set: { 'topology.links': 'all' },
      after: 30,
      outcome:
        'It is slower: the guesses are still faint and unsure. Each round takes 2,256 messages, not 234.',
    },
    notes: `Messages grow with the square of the group (48 × 47), and each agent can send only ${SENDING_LIMIT_TEXT}. With 8 agents, telling everyone wins.`,
  },
  {
    title: 'Gossip',
    text: 'Each round, whoever knows the news tells two others. Reaching 10,000 agents takes only about twice as long as 100. Now lose half the messages.',
    ...playableExample('large-gossip', {
      label: '10,000 agents',
      pinned: { '100 agents': { own: ['agents'], agents: 100 } },
      views: ['compare'],
      view: { pace: 7, duration: 60 },
      display: { labels: { 'environment.allKnow': 'Time until all know' } },
    }),
    action: {
      label: 'Messages lost',
      set: { 'network.loss': 0.5 },
      after: 52,
      outcome: 'Both clocks run longer, but everyone still hears it.',
    },
    notes:
      'The number who know multiplies each round, so the time grows with the logarithm of the crowd. The price is many duplicate messages, which is also why a lost one does not matter.',
  },
  {
    title: 'Agreeing',
    text: 'Five agents agree on a list by copying an elected leader. Squares are the latest entries. Crash the leader.',
    ...playableExample('raft', {
      views: ['network'],
      view: { start: 0.5, pace: 0.12 },
      display: {
        labels: {
          'message.requestVote': 'Vote for me',
          'message.vote': 'Reply',
          'message.appendEntries': 'Copy this',
          'message.appendReply': 'Reply',
          'message.heartbeat': 'Still here',
          'message.heartbeatReply': 'Reply',
        },
      },
    }),
    action: {
      label: 'Crash the leader',
      crash: { latest: 'elected' },
      after: 0.5,
      outcome: 'The others time out, and a majority elects the next term’s leader. Nothing agreed is lost.',
    },
    notes:
      'This is Raft, in slow motion. Any two majorities share an agent, so two leaders cannot both decide. Five agents survive two crashes.',
  },
  {
    chapter: 'Learning',
    title: 'Learning together',
    text: 'Agents learn a maze by trial and error. If they share often, one discovery teaches all. Make sharing rare.',
    ...playableExample('shared-q-learning', {
      // Only value tables are sent at an interval.
      changes: { learner: { shares: 'policy', shareEvery: 20 } },
      label: 'Sharing',
      pinned: {
        'No sharing': {
          own: ['learner.shares', 'learner.shareEvery'],
          learner: { ...qLearning, shareEvery: 1 },
        },
      },
      views: compared,
      view: {
        charts: ['environment.episodes'],
        xAxis: undefined,
        ranges: { 'environment.episodes': { y: [0, 50] } },
        start: 30,
        pace: 10,
        duration: 120,
      },
    }),
    action: {
      label: 'Share every',
      set: { 'learner.shareEvery': 1000 },
      after: 60,
      outcome:
        'Until they first share, at 100 s, they do no better than the others. Only sharing makes groups faster.',
    },
    notes:
      'This is reinforcement learning. The slow part is finding the goal by chance, and sixteen agents have sixteen chances, provided that they tell each other.',
  },
  {
    chapter: 'Heterogeneity',
    title: 'Different goals',
    text: 'Agents differ in goals, speed and honesty. These selfish workers split every reward seven ways, so effort hardly pays.',
    ...playableExample('incentives', {
      pinned: {},
      views: ['environment', 'charts'],
      view: { charts: ['architecture.effort'], pace: 100, duration: 900 },
      display: { labels: { 'architecture.incentive': 'Pay for own work' } },
    }),
    action: {
      label: 'Pay for own work',
      set: { 'architecture.incentive': 'difference' },
      live: true,
      from: 400,
      after: 800,
      outcome: 'Fair pay helps: each keeps what it adds to the team’s result, so effort climbs.',
    },
    notes:
      'No agent is malicious. With an equal split, each bears the whole cost of its effort and gets a seventh of the benefit. A difference reward pays it what it adds.',
  },
  {
    title: 'Different speeds',
    text: 'Three agents, marked with a clock, are ten times slower. If the others wait for them, nobody gets far.',
    ...pictureWith('slow'),
    action: {
      label: 'Don’t wait',
      set: { 'learner.waits': false },
      live: true,
      from: 15,
      after: 28,
      outcome: 'Not waiting helps: the slowest no longer set the pace, and all find the picture.',
    },
    notes:
      'This is synchronous against asynchronous training. Not waiting has a price: the clues of slow agents count less.',
  },
  {
    title: 'Liars',
    text: 'Two agents start to lie, and the 46 honest ones pass the lie on. Have everyone ignore guesses far from the rest.',
    ...playableExample('hidden-picture', {
      changes: withFaults(),
      commands: [liarsAppear],
      views: withChart,
      view: { start: 27, pace: 4, duration: 90 },
    }),
    action: {
      label: 'Drop outliers',
      set: { 'learner.screens': true },
      live: true,
      from: 50,
      after: 28,
      outcome: 'An honest majority helps: lies stand out, and the heart returns.',
    },
    notes:
      'Honest agents compromise and liars never do, so two can sway dozens. Ask when the remedy must fail: an agent that hears mostly from liars takes them for normal.',
  },
  {
    chapter: 'Robustness',
    title: 'A noisy network',
    text: 'The network flips one bit in 500. Uncorrected, any flip ruins a message of 3,136 bits, so hardly any arrive.',
    ...pictureWith('garbled'),
    action: {
      label: 'Correct bits',
      set: { 'remedies.1.enabled': true },
      live: true,
      from: 15,
      after: 28,
      outcome: 'For 16% more bytes, the messages get through, and the group finds the picture.',
    },
    notes: 'Only one guess in 500 arrives intact. A Reed–Solomon code adds 64 bytes to its 392.',
  },
  {
    title: 'Half of them crash',
    text: 'Half the agents have crashed. Survivors hold nearly every clue, but gaps slow the news and cut some off.',
    ...pictureWith('crash'),
    action: {
      label: 'Reconnect',
      set: { 'remedies.0.enabled': true },
      live: true,
      from: 20,
      after: 24,
      outcome: 'They find the picture. Spare clues saved the knowledge, and new links let it spread.',
    },
    notes:
      'Redundancy and adaptation do different jobs. Repair restores only paths: a pixel that no survivor sees stays unknown.',
  },
  {
    title: 'The world changes',
    text: 'Now the picture changes, and nobody is told. Given 30 seconds, the group catches up. Give it only five.',
    ...playableExample('changing-picture', {
      label: 'This run',
      pinned: {},
      views: withChart,
      // It ends just before a change.
      view: { events: [], start: 20, pace: 5, duration: 209 },
    }),
    action: {
      label: 'Changes every',
      set: { 'environment.changeSeconds': 5 },
      from: 29,
      after: 30,
      outcome: 'It never catches up. A group must learn faster than its world changes.',
    },
    notes: 'Agents keep their old guesses, which their clues correct. Learning a picture takes about 20 s.',
  },
  {
    chapter: 'Industries',
    title: 'A hospital',
    text: 'Five opinions catch more mistakes than one. But 8 clinicians fall behind, and patients left waiting too long count as not helped. Try 16.',
    ...playableExample('doctors', {
      views: ['compare'],
      view: { start: 20 * HOUR, pace: 180, duration: 30 * HOUR, window: 0 },
    }),
    action: {
      label: 'Clinicians',
      set: { agents: 16 },
      after: HOUR / 6,
      outcome: 'Now five opinions win: consulting pays when there is time.',
    },
    notes:
      'Patients who died or are overdue in the queue count as too late. Staffing does not change a diagnosis, so those shares differ only by chance. Opinions are assumed independent. Copies of one language model share their mistakes, and gain far less. Examples has finance, manufacturing and entertainment.',
  },
  {
    chapter: 'Conclusion',
    title: 'When and why',
    text: 'Grow six simulated systems to 48 agents.',
    overview: { agents: 1 },
    action: {
      label: 'Grow to 48 agents',
      set: { agents: 48 },
      outcome:
        'Two improve, two level off, two get worse. More agents, AI or not, help while each adds more than it costs to coordinate.',
    },
    notes:
      'The same holds for AI agents: ask what each one brings, and what it costs to coordinate. Switch on Show what helps for the remedies and their prices.',
  },
];

/** The first tour, which links and stored progress still name. */
export const tour: BuiltInLesson = {
  id: 'tour',
  isUnlisted: true,
  keywords: 'tour, introduction, start here, lecture, talk, keynote, presentation, slides, AI agents',
  lesson: {
    title: 'The tour: when and why agents scale',
    goal: 'See what helps a group of agents and what hurts it, from language models to hospitals.',
    minutes: 10,
    tour: true,
    notes:
      'As a talk it takes about 20 minutes. Press Present, then Page Down twice per step: once for the action and once to move on. Everything is simulated.',
    steps,
    takeaway: 'More agents help while each one adds more than it costs to coordinate.',
    links: [
      { label: 'Draw your own picture', url: '#playground?example=hidden-picture' },
      { label: 'Go deeper: the lessons', url: '#lessons' },
      { label: 'How far can you trust this?', url: 'help:introduction#how-far-to-trust-it' },
    ],
    sources: [
      'Kim et al., Towards a Science of Scaling Agent Systems, arXiv:2512.08296v2.',
      'Lian et al., Can decentralized algorithms outperform centralized algorithms?, NeurIPS 2017.',
      'Demers et al., PODC 1987 (epidemic algorithms).',
      'Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm, 2014.',
    ],
  },
};
