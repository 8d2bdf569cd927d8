/**
 * Runs the cases of cases.json on linear consensus. A case is a reference figure, with its experiment described in
 * the source's own terms.
 */
import type { Command } from '../../engine/contract/command.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { LinearConsensusState } from '../../engine/modules/protocols/aggregation/linearConsensus.ts';
import { openWorld } from '../../engine/open.ts';
import { layerState } from '../layerState.ts';
import { secondLargestEigenvalue, secondLargestModulus } from '../theory/graphs/spectrum.ts';
import { maximumDegreeWeights, metropolisWeights } from '../theory/graphs/weights.ts';
import { captureNumbers } from '../summary.ts';
import type { Case, Effort, Outcome } from '../types.ts';
import { environment, LATENCY_SECONDS, network, parseInitialValues } from './averagingScenarios.ts';
import { buildCaseGraph, parseGraphSpec, type GraphSpec } from './graphs.ts';

const MAX_ROUNDS = 200_000;

/** Matches a case's `stubborn` text. The groups are the stubborn agent's value and that of the others. */
const STUBBORN = /node \d+ keeps value (?<kept>-?[\d.]+), others start at (?<others>-?[\d.]+)/;
/** Matches a cut link such as "(3, 4)". */
const CUT_LINK = /\((\d+),\s*(\d+)\)/g;

type Fields = Case['scenario'];

/** What the runs of one case have in common. */
interface Setup {
  graphSpec: GraphSpec;
  weights: 'metropolis' | 'maximum-degree';
  seed: number;
}

/**
 * Linear consensus: eigenvalues of the weight matrix, states after n rounds, and limits with cuts or stubborn
 * agents. The case describes its graph, weights and cuts in free text.
 */
export function linearConsensusCase({ scenario, metric }: Case, { seed }: Effort): Outcome | null {
  const description = `${scenario.protocol ?? ''} ${scenario.graph ?? ''} ${scenario.weights ?? ''}`;
  const graphSpec = parseGraph(scenario, description);
  if (graphSpec === null) return null;
  const setup: Setup = {
    graphSpec,
    weights: /metropolis/i.test(description) ? 'metropolis' : 'maximum-degree',
    seed,
  };
  if (/second-largest eigenvalue modulus/.test(metric))
    return { value: secondLargestModulus(weightMatrix(setup)).value, reps: 1, ...measureContraction(setup) };
  if (/^lambda_2$/.test(metric))
    return {
      value: secondLargestEigenvalue(weightMatrix(setup)).value,
      reps: 1,
      ...measureContraction(setup),
    };

  const scenarioToRun = consensusScenario(setup, parseStart(scenario));
  const world = openWorld(scenarioToRun, parseCuts(description));
  const value = measureState(world, metric, Number(scenario.rounds));
  return value === null ? null : { value, reps: 1, scenario: scenarioToRun };
}

/** The graph from the case's `graph` field, or else from a name and size anywhere in its description. */
function parseGraph(scenario: Fields, description: string): GraphSpec | null {
  const mentioned = /(?:ring|complete|star|hypercube)\s?\d*/.exec(description)?.[0];
  const named = parseGraphSpec(scenario, String(scenario.graph ?? mentioned ?? ''));
  return named ?? parseGraphSpec({}, description.replace(/weights.*/i, ''));
}

/** The protocol's parameters for the initial values. A stubborn agent never changes its value. */
function parseStart(scenario: Fields): Fields {
  const { kept, others } = captureNumbers(STUBBORN, String(scenario.stubborn ?? ''));
  if (kept === undefined) return parseInitialValues(String(scenario.x0 ?? ''));
  // One agent starts at `high` and the others at `low`. `stubborn` is the number of stubborn agents.
  return { initial: 'one', high: kept, low: others, stubborn: 1 };
}

const parseCuts = (description: string): Command[] =>
  Array.from(description.matchAll(CUT_LINK), ([, from, to]) => ({
    time: 0,
    do: 'cut',
    from: Number(from),
    to: Number(to),
  }));

function weightMatrix({ graphSpec, weights, seed }: Setup) {
  const graph = buildCaseGraph(graphSpec, seed);
  return weights === 'metropolis' ? metropolisWeights(graph) : maximumDegreeWeights(graph);
}

const consensusScenario = ({ graphSpec, weights, seed }: Setup, start: Fields) => ({
  version: 1,
  seed,
  ...graphSpec,
  network,
  protocol: { id: 'linear-consensus', weights, periodSeconds: 1, ...start },
  environment,
});

/** The agents' values after some rounds, or their limit, as the metric asks. Null for any other metric. */
function measureState(world: World, metric: string, rounds: number): number | number[] | null {
  const state = layerState<LinearConsensusState>(world);
  if (/state vector/.test(metric)) {
    world.advance(rounds + LATENCY_SECONDS / 2);
    return Array.from(state.x);
  }
  if (!/limit/.test(metric)) return null;
  for (let round = 1; round <= MAX_ROUNDS; round++) {
    world.advance(round + LATENCY_SECONDS / 2);
    const isMoving = round < 2 || state.maxChange > 1e-9;
    if (!isMoving) break;
  }
  const { x } = state;
  if (/halves|parts|components/.test(metric)) return componentRepresentatives(world).map((agent) => x[agent]);
  // All should reach the value of agent 0, the stubborn agent, so the one farthest from it is the strictest test.
  return x.reduce((worst, value) => (Math.abs(value - x[0]) > Math.abs(worst - x[0]) ? value : worst), x[0]);
}

/** The lowest-numbered agent of each connected component that remains after the cuts. */
function componentRepresentatives(world: World): number[] {
  const representatives: number[] = [];
  for (let agent = 0; agent < world.n; agent++)
    // A distance of 0 means that there is no path.
    if (!representatives.some((other) => world.links.distance(other, agent) > 0)) representatives.push(agent);
  return representatives;
}

/** The simulated asymptotic contraction of the error per round, to compare with the eigenvalue. */
function measureContraction(setup: Setup): Pick<Outcome, 'engine' | 'scenario'> {
  const scenarioToRun = consensusScenario(setup, { initial: 'random' });
  const world = openWorld(scenarioToRun, [], { checks: false });
  const { x, truth } = layerState<LinearConsensusState>(world);
  const disagreement = (): number => Math.sqrt(x.reduce((sum, value) => sum + (value - truth.mean) ** 2, 0));
  const initial = disagreement();
  let before = initial;
  let ratio = 0;
  for (let round = 1; round <= 3000; round++) {
    world.advance(round + LATENCY_SECONDS / 2);
    const after = disagreement();
    // Rounding errors would dominate any further ratio.
    if (after < 1e-10 * initial) break;
    const next = after / before;
    const hasConverged = Math.abs(next - ratio) < 1e-9;
    ratio = next;
    before = after;
    if (hasConverged && round > 3) break;
  }
  return { engine: { value: ratio, reps: 1, se: 0 }, scenario: scenarioToRun };
}
