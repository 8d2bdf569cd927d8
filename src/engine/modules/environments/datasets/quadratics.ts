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
    const [a] = values.curvature;
    const [b] = values.target;
    into[0] = a[agent % a.length] * (model[0] - b[agent % b.length]);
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
function findMinimizer(
  firstAgent: number,
  n: number,
  { curvature: [a], target: [b] }: ValuesOf<typeof params>,
): number | null {
  let curvatureSum = 0;
  let weightedSum = 0;
  for (let agent = firstAgent; agent < n; agent++) {
    curvatureSum += a[agent % a.length];
    weightedSum += a[agent % a.length] * b[agent % b.length];
  }
  return curvatureSum > 0 ? weightedSum / curvatureSum : null;
}

function localLoss(
  { curvature: [a], target: [b] }: ValuesOf<typeof params>,
  agent: number,
  x: number,
): number {
  const error = x - b[agent % b.length];
  return (a[agent % a.length] * error * error) / 2;
}

/** Each agent's model on its own loss, and the global model on the mean of all losses. */
function lossScene(n: number, values: ValuesOf<typeof params>, models: TrainedModels): PlotScene {
  const { firstTrainer, global, globalLabel } = models;
  const count = n - firstTrainer;
  const best = findMinimizer(firstTrainer, n, values) ?? values.start;
  let [curvature, least] = [0, 0];
  for (let agent = firstTrainer; agent < n; agent++) {
    curvature += values.curvature[0][agent % values.curvature[0].length] / count;
    least += localLoss(values, agent, best) / count;
  }
  const meanLoss = (x: number): number => least + (curvature * (x - best) * (x - best)) / 2;
  const places = [values.start, ...values.target[0]];
  const [left, right] = [Math.min(...places) - 1, Math.max(...places) + 1];
  const top = 1.15 * Math.max(meanLoss(values.start), 2 * least) || 1;
  const sample = (loss: (x: number) => number): PlotPosition[] =>
    Array.from({ length: CURVE_SEGMENTS + 1 }, (_, segment) => {
      const x = left + ((right - left) * segment) / CURVE_SEGMENTS;
      return [x, loss(x)];
    });
  const lines: PlotLine[] = [];
  const points: PlotPoint[] = [];
  for (let agent = firstTrainer; agent < Math.min(n, firstTrainer + MAX_AGENTS_PLOTTED); agent++) {
    const loss = (x: number): number => localLoss(values, agent, x);
    const colour = AGENT_COLOURS[agent % AGENT_COLOURS.length];
    lines.push({
      positions: sample(loss),
      style: { label: '', colour },
      look: 'thin',
    });
    const x = models.local(agent)?.[0];
    if (x !== undefined)
      points.push({
        name: `Agent ${agent}`,
        at: [x, loss(x)],
        style: { label: '', colour, glyph: String(agent) },
        agent,
      });
  }
  return {
    kind: 'plot',
    label: 'Loss surface',
    caption: 'each numbered model lies on that agent’s own loss',
    main: true,
    x: { label: 'Model parameter x', range: [left, right] },
    y: { label: 'Loss', range: [0, top] },
    lines: [
      ...lines,
      { positions: sample(meanLoss), style: { label: 'Mean loss', colour: 'green' } },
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
