/**
 * Runs the cases of cases.json on random graphs. A case is a reference figure, with its experiment described in the
 * source's own terms.
 */
import { edgeCount, type Graph } from '../../../engine/contract/graph.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import { Chance } from '../../../engine/math/chance.ts';
import { isConnected } from '../../../engine/math/graphs/components.ts';
import { meanOf, numberIn, numberInOr, replicate } from '../summary.ts';
import { meanClustering } from '../theory/graphs/clustering.ts';
import { degreeShare } from '../theory/graphs/degrees.ts';
import { giantFraction } from '../theory/graphs/giant.ts';
import { pathLengths } from '../theory/graphs/paths.ts';
import { powerLawExponent } from '../theory/graphs/powerLaw.ts';
import { criticalShare, type RemovalOrder, removeAgents } from '../theory/graphs/removal.ts';
import { spectralRadius } from '../theory/graphs/spectrum.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';
import { buildCaseGraph, parseGraphSpec, createGraphScenario, type GraphSpec } from './graphs.ts';

/** The seed that built a graph, and the case that asks for the measurement. */
interface Sample {
  seed: number;
  fields: JsonObject;
  metric: string;
}

type Measure = (graph: Graph, sample: Sample) => number;

/** Stands in for n → ∞. */
const LIMIT_AGENTS = 200_000;
/** The maximum number of graphs sampled for a case whose tolerance is not statistical. */
const MAX_GRAPHS = 400;

/** Measures that are averaged over `reps` random graphs, by the pattern of a case's metric. */
const sampledMeasures: { pattern: RegExp; read: Measure; reps?: number }[] = [
  {
    pattern: /^P\(degree\s*=\s*\d+\)/,
    read: (graph, { metric }) => degreeShare(graph, numberIn(metric, 'degree')),
    reps: 300,
  },
  { pattern: /^power-law exponent/, read: (graph, { fields }) => fitExponent(graph, fields), reps: 20 },
  { pattern: /^giant component fraction/, read: giantFraction, reps: 20 },
  { pattern: /^P\(connected\)/, read: (graph) => (isConnected(graph) ? 1 : 0) },
  { pattern: /^giant component ?\/ ?n after removal/, read: giantAfterRemoval },
  {
    pattern: /^critical removed fraction/,
    read: (graph, { seed, fields }) =>
      criticalShare(graph, parseRemovalOrder(fields), new Chance(seed, 'removal')),
    reps: 8,
  },
];

/** Graph generators and graph measures, selected by the text of a case. */
export const networkCases: Translator = (testCase, effort) => {
  if (testCase.family !== 'network') return null;
  const { scenario: fields, metric } = testCase;
  const graphSpec = parseGraphSpec(fields);
  if (graphSpec === null) return null;
  // The percolation threshold is sharp only as n → ∞. With 10,000 agents it appears about 0.03 too low.
  if (metric.startsWith('critical') && !('n' in fields)) graphSpec.agents = LIMIT_AGENTS;
  const exact = measureDeterministic(graphSpec, metric, effort.seed);
  if (exact !== null) return { value: exact, reps: 1, scenario: createGraphScenario(graphSpec, effort.seed) };
  // Watts and Strogatz's ratios C(p)/C(0) and L(p)/L(0), where p is the rewiring probability.
  if (metric.startsWith('C(p)')) return measureRelativeToRing(graphSpec, meanClustering, effort);
  if (metric.startsWith('L(p)')) return measureRelativeToRing(graphSpec, pathLength, effort);
  const measure = sampledMeasures.find(({ pattern }) => pattern.test(metric));
  if (!measure) return null;
  const count = countGraphs(testCase, measure.reps, effort);
  const values = replicate(count, effort.seed, (seed) =>
    measure.read(buildCaseGraph(graphSpec, seed), { seed, fields, metric }),
  );
  return { ...meanOf(values), scenario: createGraphScenario(graphSpec, effort.seed) };
};

const pathLength = (graph: Graph): number => pathLengths(graph).mean;

/** Measures that do not depend on the seed, so that one graph is enough. */
function measureDeterministic(graphSpec: GraphSpec, metric: string, seed: number): number | number[] | null {
  const graph = () => buildCaseGraph(graphSpec, seed);
  if (metric.startsWith('clustering C(0)')) return meanClustering(graph());
  if (/^mean shortest path$/.test(metric)) return pathLength(graph());
  if (/^edges$/.test(metric)) return edgeCount(graph());
  if (/^edges; diameter; mean shortest path$/.test(metric)) {
    const built = graph();
    const paths = pathLengths(built);
    return [edgeCount(built), paths.diameter, paths.mean];
  }
  // The epidemic threshold: the reciprocal of the adjacency matrix's largest eigenvalue.
  if (/1 ?\/ ?lambda_1/.test(metric)) return 1 / spectralRadius(graph());
  return null;
}

/** A measure of a Watts–Strogatz graph, relative to its value on the ring lattice (p = 0). */
function measureRelativeToRing(
  graphSpec: GraphSpec,
  measure: (graph: Graph) => number,
  { reps, seed }: Effort,
): Outcome {
  const ring = measure(
    buildCaseGraph({ ...graphSpec, topology: { ...graphSpec.topology, rewired: 0 } }, seed),
  );
  const values = replicate(reps, seed, (graphSeed) => measure(buildCaseGraph(graphSpec, graphSeed)) / ring);
  return { ...meanOf(values), scenario: createGraphScenario(graphSpec, seed) };
}

/**
 * A fixed tolerance implies no sample size, so each measure names one that makes the sampling error small
 * enough.
 */
function countGraphs({ tol }: Case, measureReps: number | undefined, { reps }: Effort): number {
  return tol.type === 'stat' ? reps : Math.min(MAX_GRAPHS, measureReps ?? reps);
}

/**
 * Fits the power-law exponent above the minimum degree in the case's text: "Hill/Clauset discrete approx on
 * k>=8".
 */
function fitExponent(graph: Graph, fields: JsonObject): number {
  const estimator = String(fields.estimator ?? '').replace('>=', ' ');
  return powerLawExponent(graph, numberInOr(estimator, 'k', 8));
}

const parseRemovalOrder = (fields: JsonObject): RemovalOrder =>
  fields.removal === 'degree' ? 'degree' : 'random';

function giantAfterRemoval(graph: Graph, { seed, fields }: Sample): number {
  return removeAgents(graph, Number(fields.fraction), parseRemovalOrder(fields), new Chance(seed, 'removal'));
}
