/**
 * Closed forms for the mean time of a workflow's run, which are shown beside the simulated time. NaN means
 * that there is none. A visit of a node starts one model call for each of the node's copies.
 */
import { evaluateLaw, variationOf } from './laws.ts';
import type { Settings } from './params.ts';
import { copiesOf, type Plan, type PlannedBranch, type PlannedNode } from './plan.ts';
import { weighBranches } from './unroll.ts';

/** The most combinations of loop counts that are worked through. */
const MAX_STATES = 500;
/** The index of the node at which a run starts. It takes no time. */
const START_NODE = 0;

function harmonic(n: number): number {
  let sum = 0;
  for (let i = n; i >= 1; i--) sum += 1 / i;
  return sum;
}

/** The mean time until the last copy of a visit has finished. */
function visitSeconds(node: PlannedNode, settings: Settings): number {
  const { width, concurrency, whenFull, failureRate } = settings;
  const { seconds: timeLaw, written } = node;
  const dependsOnTokens = timeLaw.terms.some(({ of }) => of !== 'width' && of !== 'one');
  const canFail = (written.failure?.p ?? failureRate) > 0;
  if (dependsOnTokens || timeLaw.noise.length > 0 || canFail) return Number.NaN;
  const mean = Math.max(0, evaluateLaw(timeLaw, { width, input: 0, output: 0, outputs: [], recordedRun: 0 }));
  const copies = copiesOf(node, width);
  const isLimited = concurrency > 0 && !written.tool;
  const parallelCalls = isLimited ? Math.min(concurrency, copies) : copies;
  if (parallelCalls < copies && whenFull === 'reject') return Number.NaN;
  const variation = variationOf(timeLaw, settings.variation);
  if (variation === 0 || parallelCalls === 1) return Math.ceil(copies / parallelCalls) * mean;
  const isExponential = variation === 1;
  if (!isExponential) return Number.NaN;
  // While calls are queued, one ends every mean ÷ `parallelCalls`. After that, the visit waits for the slowest of
  // the calls in progress, and the maximum of k exponential times has a mean of harmonic(k) times theirs.
  return mean * ((copies - parallelCalls) / parallelCalls + harmonic(parallelCalls));
}

/**
 * NaN unless one node runs at a time, call times are constant or exponential wherever copies overlap, no call fails
 * or is rejected, no rate is limited, and no server is shared.
 */
export function expectedSeconds({ nodes }: Plan, settings: Settings): number {
  const branches = nodes.flatMap((node) => node.branches);
  const isParallel = branches.some(({ to }) => to.length > 1) || nodes.some(({ join }) => join.length > 1);
  const { tokensPerMinute, requestsPerMinute, server } = settings;
  if (isParallel || tokensPerMinute + requestsPerMinute > 0 || server !== 'provider') return Number.NaN;
  // A state of a run is its current node, and how often it has taken each branch that has a limit.
  const bounded = branches.filter(({ atMost }) => atMost < Infinity);
  const stateCount = bounded.reduce((states, { atMost }) => states * (atMost + 1), nodes.length);
  if (stateCount > MAX_STATES) return Number.NaN;

  const known = new Map<string, number>();
  /** The mean time from a state to the end of the run, memoized in `known`. */
  function secondsFrom(index: number, taken: ReadonlyMap<PlannedBranch, number>): number {
    const key = [index, ...bounded.map((branch) => taken.get(branch) ?? 0)].join();
    let seconds = known.get(key);
    if (seconds !== undefined) return seconds;
    const node = nodes[index];
    seconds = index === START_NODE ? 0 : visitSeconds(node, settings);
    for (const [choice, p] of weighBranches(node, taken).entries()) {
      const branch = node.branches[choice];
      if (p === 0 || branch.to.length === 0) continue;
      const takenAfter = new Map(taken).set(branch, (taken.get(branch) ?? 0) + 1);
      seconds += p * secondsFrom(branch.to[0], takenAfter);
    }
    known.set(key, seconds);
    return seconds;
  }
  return secondsFrom(START_NODE, new Map());
}
