/** Closed forms for the mean time of a run. */
import { evaluateLaw, variationOf } from './laws.ts';
import type { Settings } from './params.ts';
import { copiesOf, type Plan, type PlannedBranch, type PlannedNode } from './plan.ts';
import { weighBranches } from './unroll.ts';

/** The most combinations of loop counts that are worked through. */
const MAX_STATES = 500;

function harmonic(n: number): number {
  let sum = 0;
  for (let i = n; i >= 1; i--) sum += 1 / i;
  return sum;
}

/** The mean time until the last copy of a visit has finished. */
function visitSeconds(node: PlannedNode, settings: Settings): number {
  const { width, concurrency, whenFull, failureRate } = settings;
  const { seconds: law, written } = node;
  const dependsOnTokens = law.terms.some(({ of }) => of !== 'width' && of !== 'one');
  if (dependsOnTokens || law.noise.length > 0 || (written.failure?.p ?? failureRate) > 0) return Number.NaN;
  const mean = Math.max(0, evaluateLaw(law, { width, input: 0, output: 0, outputs: [], recordedRun: 0 }));
  const copies = copiesOf(node, width);
  const slots = concurrency > 0 && !written.tool ? Math.min(concurrency, copies) : copies;
  if (slots < copies && whenFull === 'reject') return Number.NaN;
  const variation = variationOf(law, settings.variation);
  if (variation === 0 || slots === 1) return Math.ceil(copies / slots) * mean;
  // While calls are queued, one ends every mean ÷ slots. The last ones are the maximum of that many exponentials.
  return variation === 1 ? mean * ((copies - slots) / slots + harmonic(slots)) : Number.NaN;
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
  const bounded = branches.filter(({ atMost }) => atMost < Infinity);
  if (bounded.reduce((states, { atMost }) => states * (atMost + 1), nodes.length) > MAX_STATES)
    return Number.NaN;

  const known = new Map<string, number>();
  function secondsFrom(index: number, taken: ReadonlyMap<PlannedBranch, number>): number {
    const key = [index, ...bounded.map((branch) => taken.get(branch) ?? 0)].join();
    let seconds = known.get(key);
    if (seconds !== undefined) return seconds;
    const node = nodes[index];
    seconds = index === 0 ? 0 : visitSeconds(node, settings);
    for (const [choice, p] of weighBranches(node, taken).entries()) {
      const branch = node.branches[choice];
      if (p === 0 || branch.to.length === 0) continue;
      seconds += p * secondsFrom(branch.to[0], new Map(taken).set(branch, (taken.get(branch) ?? 0) + 1));
    }
    known.set(key, seconds);
    return seconds;
  }
  return secondsFrom(0, new Map());
}
