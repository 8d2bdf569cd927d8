import { designATeamExamples, teamRows, teamTalk } from '../../../content/examples/designATeam.ts';
import type { RowOption } from '../../../content/schema/display.ts';
import { encodeLink } from '../../../document/links/link.ts';
import { withSettings } from '../../../document/rows.ts';
import type { BuiltInLesson, Goal, Link, Stage } from '../lesson.ts';
import { fromExample } from './fromExample.ts';

const ROLES = 'environment.roles';
const RULE = 'environment.rule';
const seconds = 60;
/** The figures count from the start, as the goals do. */
const view = { pace: 2, window: 0, charts: ['environment.output'] };

/** The example's opening design under some conditions, with its size, its rows and any `remedies` to choose. */
function team(changes: Parameters<typeof fromExample>[1]['changes'], ...remedies: string[]): Stage {
  const controls = ['agents', ...teamRows.map(({ id }) => id), ...remedies];
  return fromExample('design-a-team', { changes, views: ['environment', 'charts'], controls, view });
}

const [{ document: opening }] = designATeamExamples;
const [crashes, liars] = opening.scenario.faults ?? [];

/** Opens a design under a brief's conditions, with the map of When? for a row's options along an assumption. */
function mapOf({ playground = opening }: Stage, set: RowOption['set'], row: string, mapRows: string): Link {
  const scenario = withSettings({ ...playground.scenario, title: opening.scenario.title }, set);
  const document = { ...opening, scenario, view: { ...opening.view, when: true, row, mapRows } };
  return { label: 'See when it holds', url: `#${encodeLink(document)}` };
}

const clinic = team({ seed: 2, environment: { overlap: 0.75 } });
const fraudDesk = team(
  { seed: 2, environment: { changes: true }, faults: [crashes, { ...liars, enabled: true }] },
  'environment.checks',
);
const factory = team(
  { seed: 5, environment: { overlap: 0 }, faults: [{ ...crashes, enabled: true }, liars] },
  'environment.standby',
);
const videoFeed = team({ seed: 3, environment: { surges: true } });

const solutions = {
  clinic: { agents: 16, [ROLES]: 'orchestrator', 'environment.models': 'strong', ...teamTalk.hub },
  fraudDesk: {
    [ROLES]: 'specialists',
    [RULE]: 'switch',
    'environment.models': 'strong',
    'environment.checks': true,
  },
  factory: { agents: 64, [ROLES]: 'specialists', 'environment.standby': true, ...teamTalk.gossip },
  videoFeed: { agents: 48, 'environment.models': 'mixed', ...teamTalk.hub },
};

const solved = (atLeast: number): Goal => ({
  label: 'Tasks solved a second',
  kind: 'metric',
  id: 'environment.output',
  atLeast,
});
const failed = (atMost: number): Goal => ({
  label: 'Failed',
  kind: 'metric',
  id: 'environment.failed',
  unit: '%',
  atMost,
});
const cost = (atMost: number): Goal => ({
  label: 'Cost a second',
  kind: 'metric',
  id: 'environment.cost',
  unit: '¢',
  atMost,
});

/** On each brief's seed, the designs that pass are those that pass on average. */
export const designATeam: BuiltInLesson = {
  id: 'design-a-team',
  keywords: 'architecture, orchestrator, specialists, brief, homework, clinic, fraud, factory, video',
  lesson: {
    title: 'Design a team',
    goal: 'Choose a team’s size, architecture, communication, learning and models to suit its work.',
    minutes: 20,
    notes:
      'All costs and success rates are assumed. A brief only sets conditions and goals, and is no model of its industry. No design meets two briefs, so ask students to keep their last design in mind and say why it fails the next.',
    steps: [
      {
        title: 'Where the time goes',
        text: 'These 32 agents learn by trial and error which method solves each kind of task. Each tells all the others how every task went.',
        ...team({}),
        prediction: {
          prompt: 'What will take most of their time?',
          options: ['Solving tasks', 'Guessing wrong', 'Reading reports'],
          answer: 2,
          picture: 'environment',
          verdictAt: 20,
          explanation:
            'The bar shows it. Choose “Gossip”, which bundles the reports, and context becomes the largest loss. “Specialists” carry less of that. Four briefs follow, each of which only sets conditions and goals for this same team.',
        },
        notes:
          'Gossip raises the output by over half, and Specialists by a further quarter. Each change uncovers the next limit.',
      },
      {
        title: 'A clinic',
        text: 'Three cases in four turn out to belong to another specialty, and few may go wrong.',
        ...clinic,
        challenge: {
          seconds,
          goals: [solved(11), failed(15), cost(70)],
          hint: 'Which models fail rarely enough, and how many of them can you pay for? Then look for the architecture that spares them the context.',
          explanation:
            'Specialists would need the whole context for most cases. A lead’s briefing spares it, and only strong models that share fail rarely enough. This assumes a lead who knows each case’s true kind and briefs in 50 ms. At 100 ms, it only ties specialists.',
          link: mapOf(clinic, solutions.clinic, ROLES, 'environment.briefSeconds'),
          solution: { set: solutions.clinic },
        },
        notes: 'Sixteen strong agents with an orchestrator pass with most ways to share and to learn.',
      },
      {
        title: 'A fraud desk',
        text: 'Fraudsters adapt, so a right method lasts only 30 s. And 15% of the agents lie.',
        ...fraudDesk,
        challenge: {
          seconds,
          goals: [solved(17), failed(21), cost(130)],
          hint: 'Notes go stale here. Which way of learning drops one soonest, and which models then find the new method? “Checks” help too.',
          explanation:
            '“Switch” drops a stale note at once, and strong models soon find the new method. Checks stop the lies, and specialists save context. This assumes that the counts of “Keep score” fade by only 10%. At 70% and with a hub, it solves nearly as much.',
          link: mapOf(
            fraudDesk,
            { ...solutions.fraudDesk, ...teamTalk.hub, [RULE]: 'score' },
            RULE,
            'environment.fading',
          ),
          solution: { set: solutions.fraudDesk },
        },
        notes: 'It takes 32 strong specialists who switch and check, and who tell everyone or a hub.',
      },
      {
        title: 'A factory',
        text: 'No job crosses specialties, but agents crash about every 25 s and lose their notes.',
        ...factory,
        challenge: {
          seconds,
          goals: [solved(28), cost(64)],
          hint: 'Which models buy the most hands? Then ask how an agent gets its notes back after a crash.',
          explanation:
            'Cheap specialists need almost no context here. A crash wipes their notes, so they need either reports to refill them or “Standby” to keep them. This assumes that no job crosses specialties. The more do, the more context specialists need.',
          link: mapOf(factory, solutions.factory, ROLES, 'environment.overlap'),
          solution: { set: solutions.factory },
        },
        notes: 'It takes 64 cheap specialists who keep score, with a hub, gossip or standby.',
      },
      {
        title: 'A video feed',
        text: 'Trends come and go: 30% of the new tasks are of one kind, which changes every 15 s.',
        ...videoFeed,
        challenge: {
          seconds,
          goals: [solved(23), failed(25), cost(90)],
          hint: 'Watch where the tasks pile up under each architecture. Then cut the reading.',
          explanation:
            'A surge swamps its few specialists, and one lead briefs at most 20 tasks a second. Generalists all help, if their reports come in bundles. This assumes three open tasks per agent. With 30, the other specialists stay busy for this minute, and solve more than generalists.',
          link: mapOf(videoFeed, solutions.videoFeed, ROLES, 'environment.openTasks'),
          solution: { set: solutions.videoFeed },
        },
        notes:
          'It takes generalists who keep score: 48 mixed ones with a hub or gossip, or 64 cheap ones with a hub.',
      },
    ],
    takeaway:
      'No design is best. Find where the team’s time goes under your conditions, change one thing, and meet the next limit.',
    sources: [
      'Our own model, whose costs and success rates are assumed.',
      'Robbins, Some aspects of the sequential design of experiments, 1952 (win-stay, lose-shift).',
    ],
  },
};
