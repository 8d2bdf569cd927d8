/**
 * Tan's predator-prey pursuit. Hunters move on a grid and see only a square around them, and prey move at
 * random. A capture ends the episode. Prey are agents too (the last ones), but they do not learn. By default
 * all agents are repositioned after a capture, whereas the paper repositions only the capturing hunters.
 */
import { perAgent } from '../../../../contract/channel.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import { patienceSeconds, unservedPercent } from '../../../../math/openWork.ts';
import { ratio } from '../../../../math/ratio.ts';
import { DIRECTION_NAMES, DIRECTIONS } from '../../rl/gridMap.ts';
import { recordStep, returnMetrics, createReturns, episodeCount } from '../../rl/episodeReturns.ts';
import { finishHunt, recordHuntStep } from './hunts.ts';
import {
  countKnowledge,
  knowledgeMetrics,
  recordCapture,
  recordKnowledge,
  reportsMetric,
} from './knowledge.ts';
import { countStates, nearestVisiblePrey, observe, observeWithReport } from './observation.ts';
import { params } from './params.ts';
import { countHunters, markCaptors, nextCell, repositionAll, repositionCaptors } from './rules.ts';
import { pursuitScaling } from './scaling.ts';
import { pursuitScenes } from './scenes.ts';
import { HISTORY_STEPS, MAX_HISTORY_HUNTERS, type PursuitState, TOLD } from './state.ts';

/** The categories of the role channel. */
const [HUNTER, PREY, SEEING_HUNTER] = [0, 1, 2];

export const pursuit = defineEnvironment<typeof params, PursuitState>({
  id: 'pursuit',
  label: 'Predator-prey pursuit',
  summary: 'Hunters with limited vision learn to capture randomly moving prey. Each capture ends an episode.',
  words: 'predator prey, hunters, pursuit-evasion, Tan 1993, cooperative MARL, robots',
  source: 'M. Tan, Multi-agent reinforcement learning: independent vs. cooperative agents, ICML 1993.',
  profile: { problem: 'teamGame', hasOwnPicture: true, stepsPerSecond: 100 },
  demo: {
    topic: 'cooperation',
    tagline: 'Hunters that see only nearby cells chase a prey',
    values: { size: 6, depth: 2, captors: 'two', senses: 'shared' },
    scenario: {
      agents: 4,
      learner: {
        id: 'q-learning',
        alpha: 0.5,
        gamma: 0.9,
        exploration: 'boltzmann',
        temperature: 0.1,
        tables: 'common',
      },
    },
    view: {
      main: 'environment',
      charts: ['environment.meanSteps', 'environment.reports'],
      controls: ['environment.senses', 'environment.depth', 'environment.size', 'environment.captors'],
      xAxis: 'learner.rounds',
      pace: 25,
      start: 450,
      duration: 1500,
      window: 250,
    },
  },
  params,
  channels: [
    {
      id: 'role',
      label: 'Role',
      categories: ['hunter', 'prey', 'hunter that sees prey'],
      colours: ['grey', 'ochre', 'blue'],
      read: ({ cells, hunters }, host, values) =>
        perAgent(host, (agent) => {
          if (agent >= hunters) return PREY;
          return nearestVisiblePrey(values, cells, hunters, agent) >= 0 ? SEEING_HUNTER : HUNTER;
        }),
    },
    { id: 'x', label: 'Column', read: ({ cells }, _host, { size }) => cells.map((cell) => cell % size) },
    {
      id: 'y',
      label: 'Row',
      read: ({ cells }, _host, { size }) => cells.map((cell) => Math.floor(cell / size)),
    },
  ],
  metrics: [
    ...returnMetrics.filter((metric) => metric !== episodeCount),
    // Only hunters have episodes, so the mean excludes prey.
    {
      ...episodeCount,
      label: 'Captures',
      better: 'more',
      help: 'Completed episodes. Each capture ends one.',
      read: ({ episodes, hunters }) => episodes.reduce((sum, count) => sum + count, 0) / Math.max(1, hunters),
    },
    {
      id: 'meanSteps',
      label: 'Mean steps to capture',
      short: 'Steps to capture',
      unit: '',
      help: 'Mean length of all completed episodes.',
      kind: 'time',
      leavesOut: { metric: 'unserved', clause: 'of steps go to a hunt that never ends' },
      better: 'less',
      primary: true,
      // A capture ends the recorded episode of every hunter, so hunter 0 stands for all.
      count: ({ episodes }) => episodes[0],
      read: ({ episodes, totalSteps }) => ratio(totalSteps[0], episodes[0]),
    },
    ...knowledgeMetrics,
    reportsMetric,
    {
      id: 'unserved',
      label: 'Steps in an overdue hunt',
      short: 'Overdue hunt',
      unit: '%',
      help: 'Share of all steps that belong to the present episode, once it has lasted far longer than the others.',
      better: 'less',
      sinceStartOnly: true,
      read({ episodes, totalSteps, stepsSinceCapture }) {
        const isOverdue = stepsSinceCapture > patienceSeconds(ratio(totalSteps[0], episodes[0]), episodes[0]);
        return unservedPercent({ served: totalSteps[0], overdue: isOverdue ? stepsSinceCapture : 0 });
      },
    },
  ],
  warnings: ({ n }, values) => {
    const warnings: string[] = [];
    if (n < 2) warnings.push('agents: pursuit needs at least one hunter and one prey.');
    else if (values.prey > n - 1)
      warnings.push('environment.prey: too many prey for this number of agents; one agent remains a hunter.');
    if (values.captors === 'two' && n - values.prey < 2)
      warnings.push('environment.captors: a capture needs two hunters, but there are fewer.');
    return warnings;
  },

  agentName: ({ hunters }, _host, _values, agent) => `${agent < hunters ? 'Hunter' : 'Prey'} ${agent}`,
  scenes: (state, host, values) => pursuitScenes(state, values, host.alive),

  scaling: pursuitScaling,

  init(host, values) {
    const cells = new Int32Array(host.n);
    repositionAll(values, host, cells);
    const hunters = countHunters(host.n, values);
    return {
      ...createReturns(host.n),
      cells,
      hunters,
      captors: new Uint8Array(host.n),
      reportedCells: new Int32Array(hunters).fill(-1),
      history: new Uint8Array(Math.min(hunters, MAX_HISTORY_HUNTERS) * HISTORY_STEPS),
      captureCell: -1,
      stepsSinceCapture: 0,
      hunt: { length: 0, steps: [] },
      hunts: [],
      // One counter for each way of knowing where the prey is, of which `TOLD` is the last.
      episodeKnowledge: new Float64Array(TOLD + 1),
      totalKnowledge: new Float64Array(TOLD + 1),
    };
  },

  actionCount: () => DIRECTIONS.length,
  actionNames: () => DIRECTION_NAMES,
  stateCount: (_state, _host, values) => countStates(values),
  // The observation of a hunter, as a state index. Prey have none.
  observe: ({ cells, hunters }, host, values, agent) =>
    agent < hunters ? observe(values, cells, hunters, agent, host.alive) : -1,
  // The next three hooks let hunters share observations. A hunter reports the grid cell of the nearest prey that
  // it sees (`sighting`), so there is one possible report per cell (`sightCount`).
  sightCount: (_state, _host, values) => values.size * values.size,
  sighting: ({ cells, hunters }, _host, values, agent) => nearestVisiblePrey(values, cells, hunters, agent),
  // The observation of a hunter that has received another hunter's report.
  senseWith({ cells, hunters, reportedCells }, host, values, agent, reportedCell) {
    if (agent >= hunters) return -1;
    // Only hunters that rely on being told where the prey is use the report.
    if (values.senses !== 'told') return observe(values, cells, hunters, agent, host.alive);
    reportedCells[agent] = reportedCell;
    return observeWithReport(values, cells, hunters, agent, reportedCell);
  },

  // One environment step: hunters move, then prey.
  step(state, host, values, actions, rewards, done) {
    const { cells, hunters, captors } = state;
    const capturesBeforePreyMove = values.order === 'in turn';
    const repositionsAll = values.anew === 'all';
    recordKnowledge(state, values, host.alive);
    if (host.log) recordHuntStep(state, values, host.alive);
    for (let agent = 0; agent < hunters; agent++)
      if (actions[agent] >= 0) cells[agent] = nextCell(values, cells[agent], actions[agent]);
    // `markCaptors` sets `captors` to 1 for each hunter that takes part in a capture, and returns whether any does.
    let caught = capturesBeforePreyMove && markCaptors(values, cells, hunters, captors, host.alive);
    if (!caught) {
      for (let agent = hunters; agent < host.n; agent++)
        if (host.alive[agent])
          cells[agent] = nextCell(values, cells[agent], host.chance.at(agent).below(DIRECTIONS.length));
      caught = markCaptors(values, cells, hunters, captors, host.alive);
    }
    for (let agent = 0; agent < hunters; agent++) {
      rewards[agent] = caught && captors[agent] ? values.catchReward : values.stepReward;
      done[agent] = caught && (repositionsAll || captors[agent]) ? 1 : 0;
      recordStep(state, host, agent, rewards[agent], caught);
    }
    countKnowledge(state, caught, host.alive);
    if (!caught) return;
    recordCapture(state, values);
    if (host.log) finishHunt(state);
    state.reportedCells.fill(-1);
    if (repositionsAll) repositionAll(values, host, cells);
    else repositionCaptors(values, host, cells, captors);
  },
});
