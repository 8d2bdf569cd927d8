/** One whole run of a workflow. The Playground plays these, and predictions are their statistics. */
import { Chance } from '../../../../math/chance.ts';
import type { Settings } from './params.ts';
import { checkSize, type Plan } from './plan.ts';
import { type Execution, execute } from './provider.ts';
import { BACKOFF_STREAM, STREAMS, type Unrolled, unroll } from './unroll.ts';

/** Prices are in dollars per million tokens. */
const TOKENS_PER_PRICE = 1e6;

export interface Run extends Unrolled, Execution {
  /** Of the calls that succeeded. */
  tokens: number;
  /** NaN if the price of one of them is unknown. */
  dollars: number;
  hasFailed: boolean;
}

/** The result depends on nothing but the arguments. Throws a RangeError if the run could be too large. */
export function simulateRun(plan: Plan, settings: Settings, seed: number, serial: number): Run {
  checkSize(plan, settings.width);
  const chance = new Chance(seed, `workflow ${serial}`, STREAMS);
  // First the branches and calls of the run are drawn. Then they are timed under the provider's limits.
  const { visits, calls } = unroll(plan, settings, chance);
  const execution = execute(plan, { visits, calls }, settings, chance.at(BACKOFF_STREAM));
  let tokens = 0;
  let cost = 0;
  for (const { call, kind, to, fails } of execution.spans) {
    // An attempt that is still in progress when its run fails is not charged.
    const hasSucceeded = kind === 'attempt' && !fails && to <= execution.seconds;
    if (!hasSucceeded) continue;
    const { visit, input, output } = calls[call];
    const { price } = plan.nodes[visits[visit].node].written;
    tokens += input + output;
    if (price === null) cost = Number.NaN;
    cost += input * (price?.input ?? settings.inputPrice) + output * (price?.output ?? settings.outputPrice);
  }
  const hasFailed = execution.failure !== null;
  return { visits, calls, ...execution, tokens, dollars: cost / TOKENS_PER_PRICE, hasFailed };
}
