import { number, table, type ValuesOf } from '../../../contract/params.ts';
import { defineEnvironment } from '../../../contract/environment.ts';
import type { Hue } from '../../../contract/frame.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene } from '../../../contract/scene.ts';
import type { TrainedModels } from '../../../contract/training.ts';

const MAX_AGENTS_PLOTTED = 16;
/** Not blue or ochre, which mean training and averaging in the learners' pictures. */
const AGENT_COLOURS: readonly Hue[] = ['cyan', 'purple', 'pink', 'grey'];
const CURVE_SEGMENTS = 60;

const params = {
  curvature: table({
    label: 'Curvatures a',
    help: 'Agent i minimizes a·(x − b)² / 2. Values are assigned to agents cyclically.',
    refersToAgents: true,
    default: [[1, 4, 0.5, 2]],
    min: 0,
    max: 1000,
    maxRows: 1,
    maxColumns: 1000,
  }),
  target: table({
    label: 'Local optima b',
    help: 'The minimizer of each agent’s objective. Values are assigned to agents cyclically.',
    refersToAgents: true,
    default: [[0, 1, -2, 3]],
    min: -1e6,
    max: 1e6,
    maxRows: 1,
    maxColumns: 1000,
  }),
  noise: number({
    label: 'Gradient noise σ',
    help: 'Standard deviation of the normal noise on every gradient.',
    default: 0.5,
    min: 0,
    max: 100,
    step: 0.1,
    live: true,
  }),
  start: number({
    label: 'Initial value',
    help: 'The starting value of x for every agent.',
    default: 10,
    min: -1e6,
    max: 1e6,
  }),
};

type Values = ValuesOf<typeof params>;

/** An agent's a and b. Each parameter is a table of one row, which is repeated to cover all agents. */
const curvatureOf = ({ curvature }: Values, agent: number): number =>
  curvature[0][agent % curvature[0].length];
const targetOf = ({ target }: Values, agent: number): number => target[0][agent % target[0].length];

/**
 * Agent i has the scalar loss aᵢ(x − bᵢ)² / 2, with Gaussian noise on its gradient. The agents' minimizers
 * differ, and every result has a closed form, which makes client drift easy to check.
 */
export const quadratics = defineEnvironment<typeof params, null>({
  id: 'quadratics',
  label: 'Quadratic objectives',
  summary: 'Each agent has its own one-dimensional quadratic loss, and together they minimize the mean.',
  words: 'distributed optimization, convex optimization, client drift',
  source:
    'The quadratic model of Khaled, Mishchenko & Richtárik, Tighter theory for local SGD, AISTATS 2020.',
  profile: { trainsModel: true, charts: ['learner.loss', 'learner.consensus'] },
  demo: {
    topic: 'training',
    tagline: 'Agents with different minima seek the best for all',
    values: { start: 6 },
    scenario: {
      agents: 5,
      topology: { id: 'star' },
      network: { id: 'constant', meanSeconds: 0.35 },
      learner: { id: 'fedavg', rate: 0.02, localSteps: 10 },
    },
    view: {
      main: 'environment',
      charts: ['learner.off-optimum', 'learner.consensus'],
      controls: ['learner.localSteps', 'learner.rate', 'environment.noise'],
      scaling: {
        measure: 'off-optimum',
        against: 'learner.localSteps',
        from: 5,
        to: 80,
        steps: 5,
        spacing: 'log',
      },
      xAxis: 'learner.rounds',
      pace: 1.2,
      duration: 40,
    },
  },
  params,
  scaling: () => ({
    measures: [
      {
        id: 'off-optimum',
        label: 'Distance to the optimum',
        unit: '',
        help: 'Distance from the global model to the minimizer of the mean loss, at the end of a run.',
        kind: 'cost',
        compares: 'result',
        metric: 'learner.off-optimum',
        laws: [],
      },
    ],
  }),
  init: () => null,
  dimension: () => 1,
  beginModel(_state, _host, values, into) {
    into[0] = values.start;
  },
  gradient(_state, host, values, agent, model, into) {
    into[0] = curvatureOf(values, agent) * (model[0] - targetOf(values, agent));
    if (values.noise > 0) into[0] += values.noise * host.chance.at(agent).normal(0, 1);
  },
  loss: (_state, _host, values, agent, model) => localLoss(values, agent, model[0]),
  modelScenes: (_state, host, values, models) => [lossScene(host.n, values, models)],
  optimum(_state, host, values, _weighAgentsEqually, firstAgent = 0) {
    const minimizer = findMinimizer(firstAgent, host.n, values);
    return minimizer === null ? null : Float64Array.of(minimizer);
  },
});

/** The minimizer of the summed loss, Σ ab / Σ a. Null if every curvature is 0. */
function findMinimizer(firstAgent: number, n: number, values: Values): number | null {
  let curvatureSum = 0;
  let weightedSum = 0;
  for (let agent = firstAgent; agent < n; agent++) {
    curvatureSum += curvatureOf(values, agent);
    weightedSum += curvatureOf(values, agent) * targetOf(values, agent);
  }
  return curvatureSum > 0 ? weightedSum / curvatureSum : null;
}

function localLoss(values: Values, agent: number, x: number): number {
  const error = x - targetOf(values, agent);
  return (curvatureOf(values, agent) * error * error) / 2;
}

type Loss = (x: number) => number;
type Range = [left: number, right: number];

/** The mean loss of the agents from `firstAgent` on, which is a parabola too, and its minimizer. */
function findMeanLoss(firstAgent: number, n: number, values: Values): { meanLoss: Loss; best: number } {
  const count = n - firstAgent;
  const best = findMinimizer(firstAgent, n, values) ?? values.start;
  let curvature = 0;
  let minimum = 0;
  for (let agent = firstAgent; agent < n; agent++) {
    curvature += curvatureOf(values, agent) / count;
    minimum += localLoss(values, agent, best) / count;
  }
  return { meanLoss: (x) => minimum + (curvature * (x - best) * (x - best)) / 2, best };
}

const sampleCurve = (loss: Loss, [left, right]: Range): PlotPosition[] =>
  Array.from({ length: CURVE_SEGMENTS + 1 }, (_, segment) => {
    const x = left + ((right - left) * segment) / CURVE_SEGMENTS;
    return [x, loss(x)];
  });

/** The loss curves of the first agents that train, and their local models as points on them. */
function plotAgents(
  n: number,
  values: Values,
  models: TrainedModels,
  range: Range,
): { lines: PlotLine[]; points: PlotPoint[] } {
  const { firstTrainer } = models;
  const lines: PlotLine[] = [];
  const points: PlotPoint[] = [];
  for (let agent = firstTrainer; agent < Math.min(n, firstTrainer + MAX_AGENTS_PLOTTED); agent++) {
    const loss: Loss = (x) => localLoss(values, agent, x);
    const colour = AGENT_COLOURS[agent % AGENT_COLOURS.length];
    lines.push({ positions: sampleCurve(loss, range), style: { label: '', colour }, look: 'thin' });
    const x = models.local(agent)?.[0];
    if (x === undefined) continue;
    points.push({
      name: `Agent ${agent}`,
      at: [x, loss(x)],
      style: { label: '', colour, glyph: String(agent) },
      agent,
    });
  }
  return { lines, points };
}

/** Each agent's model on its own loss, and the global model on the mean of all losses. */
function lossScene(n: number, values: Values, models: TrainedModels): PlotScene {
  const { firstTrainer, global, globalLabel } = models;
  const { meanLoss, best } = findMeanLoss(firstTrainer, n, values);
  const startAndTargets = [values.start, ...values.target[0]];
  const range: Range = [Math.min(...startAndTargets) - 1, Math.max(...startAndTargets) + 1];
  // The y axis leaves 15% of room above the initial loss or twice the lowest. It ends at 1 if both are 0.
  const top = 1.15 * Math.max(meanLoss(values.start), 2 * meanLoss(best)) || 1;
  const { lines, points } = plotAgents(n, values, models, range);
  return {
    kind: 'plot',
    label: 'Loss surface',
    caption: 'each numbered model lies on that agent’s own loss',
    main: true,
    x: { label: 'Model parameter x', range },
    y: { label: 'Loss', range: [0, top] },
    lines: [
      ...lines,
      { positions: sampleCurve(meanLoss, range), style: { label: 'Mean loss', colour: 'green' } },
      {
        positions: [
          [best, 0],
          [best, top],
        ],
        style: { label: 'Best for all', colour: 'green' },
        look: 'dashed',
      },
    ],
    points: [
      {
        name: globalLabel,
        at: [global[0], meanLoss(global[0])],
        style: { label: globalLabel, colour: 'ink' },
        size: 'large',
      },
      ...points,
    ],
  };
}
