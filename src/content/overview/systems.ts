import { compareRuns } from '../schema/compareRuns.ts';
import { plainScenario } from '../../engine/contract/demo.ts';
import type { Choice, Scenario } from '../../engine/contract/scenario.ts';
import type { DisplaySettings } from '../schema/display.ts';
import type { PlaygroundDocument, ViewSettings } from '../schema/document.ts';
import { handoffReview, relayScenario, teamNetwork } from '../examples/teamSettings.ts';
import { type OverviewRemedy, remedies } from './remedies.ts';

export const MAX_AGENTS = 48;
export const DEFAULT_AGENTS = 16;
/** The points of a system's curve in the Playground. */
const AGENT_STOPS = [1, 2, 4, 8, 12, 16, 24, 32, MAX_AGENTS];

export const trends = [
  { id: 'improves', heading: 'A system keeps improving when…' },
  { id: 'levels', heading: 'It levels off when…' },
  { id: 'worsens', heading: 'It gets worse when…' },
] as const;
export type Trend = (typeof trends)[number]['id'];

export interface Measure {
  metric: string;
  label: string;
  /** With "×", the metric is a cost, and the curve shows how many times lower it is than for one agent. */
  unit: '' | '%' | '×';
  /** Simulated seconds of a measured run. */
  seconds?: number;
  /** Without `seconds`, a measured run ends after this many tasks. */
  tasks?: number;
  /** Whether the axis counts rewrites, of which there is one fewer than agents. */
  countsRewrites?: boolean;
}

/** The measured sizes at which a curve has its best value, and first comes close to it. */
export interface Landmarks {
  peak: number;
  plateau: number;
}

/** One cell of the Overview. Its picture, its curve and its link to the Playground all use `scenario`. */
export interface OverviewSystem {
  id: string;
  trend: Trend;
  /** Completes the trend's heading. */
  cause: string;
  describe(landmarks: Landmarks): string;
  /** Marks a result that rests on a number which the simulation does not count. */
  caveat?: { label: string; text: string };
  scenario: Partial<Scenario> & Pick<Scenario, 'environment'>;
  measure: Measure;
  picture: 'lanes' | 'lock' | 'updates' | 'sharing' | 'votes' | 'relay' | 'bundles';
  /** The picture plays from `start` at `pace`, and so does the Playground. */
  view: ViewSettings & { start: number; pace: number };
  /** The Playground's words and axes, and the stops of its sliders other than Agents. */
  display: DisplaySettings;
  /** Replaces `start` for the picture, which needs a shorter warm-up than the Playground's chart. */
  pictureStart?: number;
  /** Seconds of playback after which the picture starts again. */
  replaySeconds: number;
  remedy?: OverviewRemedy;
}

/** The three server systems differ only in what the servers share. */
function servers(
  title: string,
  shared: Omit<Choice, 'id'>,
  { pictureStart, pace, axisLimit }: { pictureStart: number; pace: number; axisLimit: number },
): Pick<OverviewSystem, 'scenario' | 'measure' | 'view' | 'display' | 'pictureStart' | 'replaySeconds'> {
  return {
    scenario: {
      title,
      environment: { id: 'requests', arrivals: 'closed', users: 256, thinkSeconds: 0.001, services: [[0.1]] },
      architecture: { id: 'monolith', routing: 'shortest', choices: 16, ...shared },
    },
    measure: { metric: 'environment.throughput', label: 'Requests per second', unit: '', seconds: 60 },
    view: {
      subject: 'architecture',
      description: 'Servers answer requests. They may have to take turns at a lock, or update one another.',
      main: 'environment',
      panel: 'Workers',
      colour: 'lock',
      charts: ['environment.throughput'],
      controls: ['agents', 'architecture.lockShare', 'architecture.coherency'],
      start: 3,
      pace,
      duration: 6,
    },
    display: {
      labels: {
        agents: 'Servers',
        'architecture.lockShare': 'Work under the lock',
        'architecture.coherency': 'Cost of an update',
      },
      sliderStops: {
        'architecture.lockShare': [0, 0.05, 0.1, 0.2, 0.3, 0.5],
        'architecture.coherency': [0, 0.003, 0.005, 0.01, 0.015, 0.02],
      },
      curveRanges: { throughput: [0, axisLimit] },
      slidersReplayFrom: 0,
    },
    pictureStart,
    replaySeconds: 120,
  };
}

/** In reading order: by trend, then from top to bottom. */
export const overviewSystems: readonly OverviewSystem[] = [
  {
    id: 'divides',
    trend: 'improves',
    cause: 'the work divides',
    describe: () => 'Servers that share nothing never wait for each other.',
    picture: 'lanes',
    ...servers('Servers that share nothing', {}, { pictureStart: 0.03, pace: 0.05, axisLimit: 500 }),
  },
  {
    id: 'discoveries',
    trend: 'improves',
    cause: 'discoveries are shared',
    describe: () => 'Together, learners find the best of four options sooner.',
    picture: 'sharing',
    scenario: {
      title: 'Learners that share what they find',
      topology: { id: 'watts-strogatz', eachSide: 2, rewired: 0.3 },
      network: { id: 'constant', meanSeconds: 0.9 },
      protocol: { id: 'broadcast' },
      environment: { id: 'bandit', arms: [[0.4, 0.4, 0.6, 0.4]] },
      learner: { id: 'coop-ucb' },
    },
    measure: {
      metric: 'environment.regret',
      label: 'Learning speed against one agent',
      unit: '×',
      seconds: 1000,
    },
    view: {
      colour: 'choice',
      charts: ['environment.optimal'],
      controls: ['agents', 'learner.mixing', 'network.loss'],
      // Until then, every agent tries each option once.
      start: 5.4,
      pace: 0.8,
      duration: 100,
    },
    display: {
      sliderStops: { 'learner.mixing': [0, 0.2, 0.4, 0.6, 0.8, 1], 'network.loss': [0, 0.2, 0.4, 0.6, 0.8] },
    },
    replaySeconds: 15,
  },
  {
    id: 'resource',
    remedy: remedies.resource,
    trend: 'levels',
    cause: 'all need the same resource',
    describe: ({ plateau }) => `Beyond ${plateau} servers, each new one only waits for the lock.`,
    picture: 'lock',
    ...servers(
      'Servers that share one lock',
      { lockShare: 0.1 },
      { pictureStart: 0.6, pace: 0.025, axisLimit: 200 },
    ),
  },
  {
    id: 'mistakes',
    remedy: remedies.mistakes,
    trend: 'levels',
    cause: 'all make the same mistakes',
    describe: () => 'A vote of AI agents removes only independent errors.',
    caveat: {
      label: 'fitted model',
      text: 'Accuracy and the correlation of errors come from recorded attempts of gpt-oss-20b on science questions (GPQA). The circles are its recorded votes.',
    },
    picture: 'votes',
    scenario: {
      title: 'LLMs that vote on one question',
      network: teamNetwork,
      environment: { id: 'attempts', preset: 'gpqa' },
      architecture: { id: 'sampling' },
    },
    measure: { metric: 'environment.success', label: 'Correct answers', unit: '%', tasks: 1000 },
    view: {
      subject: 'architecture',
      main: 'environment',
      panel: 'Votes',
      charts: ['environment.success'],
      controls: ['agents', 'environment.preset', 'environment.equalTasks'],
      window: 0,
      start: 13,
      pace: 1.5,
      duration: 200,
    },
    display: { curveRanges: { success: [0, 100] } },
    replaySeconds: 120,
  },
  {
    id: 'talk',
    remedy: remedies.talk,
    trend: 'worsens',
    cause: 'everyone talks to everyone',
    describe: ({ peak }) => `Beyond ${peak} servers, updating all the others crowds out work.`,
    picture: 'updates',
    ...servers(
      'Servers that update one another',
      { coherency: 0.01 },
      { pictureStart: 0.6, pace: 0.025, axisLimit: 200 },
    ),
  },
  {
    id: 'handoffs',
    remedy: remedies.handoffs,
    trend: 'worsens',
    cause: 'work is rewritten unchecked',
    describe: () => 'A relay of AI agents loses content, fastest at the start.',
    caveat: {
      label: 'fitted model',
      text: 'Each agent rewrites the last one’s work. The circles are recorded edits of documents by GPT 5 Chat (DELEGATE-52), and the fit saw only the first six edits. The dashed part goes beyond the record. Coding agents that shared files mostly lost far less.',
    },
    picture: 'relay',
    scenario: {
      title: 'LLMs that rewrite one another’s work',
      // At the default size, it opens on typical pictures: 5 of 10 items arrive, and 7 with reviews.
      seed: 32,
      ...relayScenario,
      // These rates matter only with the remedy, which then differs in nothing that its sliders set.
      architecture: {
        ...relayScenario.architecture,
        catches: handoffReview.catches,
        falseAlarms: handoffReview.falseAlarms,
      },
    },
    measure: {
      metric: 'architecture.intact',
      label: 'Content intact',
      unit: '%',
      tasks: 400,
      countsRewrites: true,
    },
    view: {
      subject: 'architecture',
      main: 'stage',
      colour: 'lastResult',
      charts: ['architecture.intact'],
      controls: ['agents', 'architecture.handoffModel'],
      window: 0,
      // By then, the largest relay has filled its picture.
      start: 620,
      pace: 10,
      duration: 6000,
    },
    display: { curveRanges: { intact: [0, 100] } },
    replaySeconds: 120,
  },
];

export const scenarioAt = ({ scenario }: OverviewSystem, agents: number): Scenario => ({
  ...plainScenario,
  ...scenario,
  agents,
});

export const documentAt = (system: OverviewSystem, agents: number): PlaygroundDocument => ({
  scenario: scenarioAt(system, agents),
  commands: [],
  pinned: [],
  view: { ...system.view, scaling: { tile: true, ...system.view.scaling } },
  display: { ...system.display, sliderStops: { agents: AGENT_STOPS, ...system.display.sliderStops } },
});

function applyRemedy(system: OverviewSystem, remedy: OverviewRemedy): OverviewSystem {
  const { scenario } = system;
  const architecture = scenario.architecture && { ...scenario.architecture, ...remedy.settings };
  return {
    ...system,
    id: `${system.id}-remedied`,
    caveat: remedy.assumption,
    scenario: { ...scenario, title: remedy.question, architecture },
    display: { ...system.display, ...remedy.display },
    picture: remedy.picture ?? system.picture,
    pictureStart: remedy.pictureStart ?? system.pictureStart,
  };
}

/** Each system that has a remedy, and the same system with it applied. */
export const remediedSystems: ReadonlyMap<OverviewSystem, OverviewSystem> = new Map(
  overviewSystems.flatMap((system) => (system.remedy ? [[system, applyRemedy(system, system.remedy)]] : [])),
);

/** Everything that has a curve and a picture. */
export const simulatedSystems: readonly OverviewSystem[] = [...overviewSystems, ...remediedSystems.values()];

/** A system with its remedy, beside the same without. One that has no remedy opens alone. */
export function comparisonAt(system: OverviewSystem, agents: number): PlaygroundDocument {
  const remedied = remediedSystems.get(system);
  if (!remedied || !system.remedy) return documentAt(system, agents);
  const { before, after } = system.remedy.runLabels;
  const document = documentAt(remedied, agents);
  const scenario = scenarioAt(system, agents);
  // A rate that both runs have stays shared, so that its slider moves both.
  const own = Object.entries(system.remedy.settings)
    .filter(([key, value]) => scenario.architecture?.[key] !== value)
    .map(([key]) => `architecture.${key}`);
  return {
    ...document,
    view: { ...document.view, ...system.remedy.view, main: 'compare' },
    ...compareRuns({ scenario: document.scenario, commands: [], label: after }, [
      { label: before, linked: true, scenario, commands: [], own },
    ]),
  };
}
