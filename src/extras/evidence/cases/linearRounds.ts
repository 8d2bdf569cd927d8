/**
 * Runs the cases of cases.json on linear consensus. A case is a reference figure, with its experiment described in
 * the source's own terms.
 */
import type { Command } from '../../../engine/contract/command.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import type { World } from '../../../engine/kernel/world.ts';
import type { LinearConsensusState } from '../../../engine/modules/protocols/aggregation/linearConsensus.ts';
import { openWorld } from '../../../engine/open.ts';
import { layerState } from '../layerState.ts';
import { secondLargestEigenvalue, secondLargestModulus } from '../theory/graphs/spectrum.ts';
import { maximumDegreeWeights, metropolisWeights } from '../theory/graphs/weights.ts';
import { defaultScenario, startWorld } from '../simulation.ts';
import { captureNumbers } from '../summary.ts';
import type { Case, Effort, Outcome } from '../types.ts';
import { LATENCY_SECONDS, network, parseInitialValues } from './averagingScenarios.ts';
import { buildCaseGraph, parseGraphSpec, type GraphSpec } from './graphs.ts';

const MAX_ROUNDS = 200_000;
const MAX_CONTRACTION_ROUNDS = 3000;
/** A quantity has settled when a round changes it by less than this. */
const SETTLED_CHANGE = 1e-9;
/** Below this share of the initial disagreement, rounding errors dominate. */
const MIN_DISAGREEMENT = 1e-10;

/** Matches a case's `stubborn` text. The groups are the stubborn agent's value and that of the others. */
const STUBBORN = /node \d+ keeps value (?<kept>-?[\d.]+), others start at (?<others>-?[\d.]+)/;
/** Matches a cut link such as "(3, 4)". */
const CUT_LINK = /\((\d+),\s*(\d+)\)/g;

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
export function linearConsensusCase({ scenario: fields, metric }: Case, { seed }: Effort): Outcome | null {
  const description = `${fields.protocol ?? ''} ${fields.graph ?? ''} ${fields.weights ?? ''}`;
  const graphSpec = parseGraph(fields, description);
  if (graphSpec === null) return null;
  const setup: Setup = {
    graphSpec,
    weights: /metropolis/i.test(description) ? 'metropolis' : 'maximum-degree',
    seed,
  };
  if (metric.includes('second-largest eigenvalue modulus'))
    return { value: secondLargestModulus(weightMatrix(setup)), reps: 1, ...measureContraction(setup) };
  if (metric === 'lambda_2')
    return {
      value: secondLargestEigenvalue(weightMatrix(setup)),
      reps: 1,
      ...measureContraction(setup),
    };

  const scenario = consensusScenario(setup, parseStart(fields));
  const world = openWorld(scenario, parseCuts(description));
  const value = measureState(world, metric, Number(fields.rounds));
  return value === null ? null : { value, reps: 1, scenario };
}

/** The graph from the case's `graph` field, or else from a name and size anywhere in its description. */
function parseGraph(fields: JsonObject, description: string): GraphSpec | null {
  const mentioned = /(?:ring|complete|star|hypercube)\s?\d*/.exec(description)?.[0];
  const named = parseGraphSpec(fields, String(fields.graph ?? mentioned ?? ''));
  return named ?? parseGraphSpec({}, description.replace(/weights.*/i, ''));
}

/** The protocol's parameters for the initial values. A stubborn agent never changes its value. */
function parseStart(fields: JsonObject): JsonObject {
  const { kept, others } = captureNumbers(STUBBORN, String(fields.stubborn ?? ''));
  if (kept === undefined) return parseInitialValues(String(fields.x0 ?? ''));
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

const consensusScenario = ({ graphSpec, weights, seed }: Setup, start: JsonObject) => ({
  ...defaultScenario,
  seed,
  ...graphSpec,
  network,
  protocol: { id: 'linear-consensus', weights, periodSeconds: 1, ...start },
});

/** The agents update their values for round r at time r. This stops just afterwards. */
const completeRound = (world: World, round: number) => world.advance(round + LATENCY_SECONDS / 2);

/** The agents' values after some rounds, or their limit, as the metric asks. Null for any other metric. */
function measureState(world: World, metric: string, rounds: number): number | number[] | null {
  const state = layerState<LinearConsensusState>(world);
  if (metric.includes('state vector')) {
    completeRound(world, rounds);
    return Array.from(state.x);
  }
  if (!metric.includes('limit')) return null;
  for (let round = 1; round <= MAX_ROUNDS; round++) {
    completeRound(world, round);
    const isMoving = round < 2 || state.maxChange > SETTLED_CHANGE;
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
  const scenario = consensusScenario(setup, { initial: 'random' });
  const world = startWorld(scenario);
  const { x, truth } = layerState<LinearConsensusState>(world);
  const disagreement = (): number => Math.sqrt(x.reduce((sum, value) => sum + (value - truth.mean) ** 2, 0));
  const initial = disagreement();
  let before = initial;
  let ratio = 0;
  for (let round = 1; round <= MAX_CONTRACTION_ROUNDS; round++) {
    completeRound(world, round);
    const after = disagreement();
    if (after < MIN_DISAGREEMENT * initial) break;
    const next = after / before;
    const hasConverged = Math.abs(next - ratio) < SETTLED_CHANGE;
    ratio = next;
    before = after;
    if (hasConverged && round > 3) break;
  }
  return { engine: { value: ratio, reps: 1, se: 0 }, scenario };
}
