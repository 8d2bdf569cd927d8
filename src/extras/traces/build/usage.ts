/**
 * Makes sure that each token and each recorded dollar of a trace is counted once, although a span that wraps calls
 * may repeat their totals. Parents come before their children, so a backward loop visits children first.
 */
import type { Span, SpanRecord } from '../model.ts';
import { cachedTokens, includeCache, totalTokens } from '../usage.ts';
import type { Warnings } from '../warnings.ts';
import type { SpanTree } from './tree.ts';

/**
 * Some libraries report cached tokens separately from the input tokens. If one call of a library and model shows
 * that, adds the cached tokens to the input of all of its calls.
 */
export function addCacheToInput({ spans, records }: SpanTree): void {
  // `scope` is the library, and `cacheBeside` marks such a call. `records[i]` is the record behind `spans[i]`.
  const reporter = ({ scope, model }: SpanRecord): string => `${scope} ${model}`;
  const separateReporters = new Set(records.filter(({ cacheBeside }) => cacheBeside).map(reporter));
  if (separateReporters.size === 0) return;
  for (const [index, span] of spans.entries())
    if (span.usage && cachedTokens(span.usage) > 0 && separateReporters.has(reporter(records[index])))
      span.usage = includeCache(span.usage);
}

/**
 * Some providers report thinking tokens only in the total, and bill them as output. Claude's output includes them, so
 * a larger total of its calls has another cause.
 */
export function addUnlistedToOutput(spans: readonly Span[], warnings: Warnings): void {
  for (const span of spans) {
    if (!span.usage?.unlisted) continue;
    const { unlisted, ...usage } = span.usage;
    const isThinking = !/claude/i.test(span.model ?? '');
    span.usage = isThinking ? { ...usage, output: (usage.output ?? 0) + unlisted } : usage;
    const reading = isThinking ? 'counted as thinking, in the output' : 'left out';
    warnings.count(`Tokens that appear only in a call’s total, which are ${reading}`, unlisted);
  }
}

export function leaveOutEmbeddings({ spans, records }: SpanTree, warnings: Warnings): void {
  for (const [index, span] of spans.entries()) {
    if (!records[index].isEmbedding) continue;
    warnings.count('Embedding calls, which are left out of the calls, tokens and cost');
    warnings.count('Tokens of those embedding calls', totalTokens(span.usage) ?? 0);
    span.usage = undefined;
    span.cost = undefined;
  }
}

/**
 * A model call always keeps its usage. Another span keeps it only as a stand-in for calls that recorded none: nothing
 * below it has usage, and it either has a model call below it or is an agent, whose calls may not be traced at all.
 */
export function dropRepeatedUsage(spans: readonly Span[]): void {
  const usageBelow = new Uint8Array(spans.length);
  const callBelow = new Uint8Array(spans.length);
  for (let index = spans.length - 1; index >= 0; index--) {
    const span = spans[index];
    const coversCalls = span.kind === 'agent' || callBelow[index];
    const keepsUsage = span.kind === 'llm' || (coversCalls && !usageBelow[index]);
    if (!keepsUsage) span.usage = undefined;
    if (span.parent < 0) continue;
    if (span.usage || usageBelow[index]) usageBelow[span.parent] = 1;
    if (span.kind === 'llm' || callBelow[index]) callBelow[span.parent] = 1;
  }
}

/** Tokens are compared or predicted only if this share of the model calls records them. */
export const MIN_USAGE_SHARE = 0.9;

/** The model calls that the totals miss. A call needs no usage of its own if an agent or wrapper above it has kept one. */
export function findUncountedCalls(spans: readonly Span[]): Span[] {
  const covered = new Uint8Array(spans.length);
  return spans.filter(({ kind, usage, parent }, index) => {
    covered[index] = Number((usage && kind !== 'llm') || (parent >= 0 && covered[parent]));
    return !covered[index] && kind === 'llm' && (!usage || usage.input === null || usage.output === null);
  });
}

/** What lies below a span, or in the whole run. */
interface Contents {
  weight: number;
  hasCost: boolean;
}

function sumContents(
  spans: readonly Span[],
  weights: readonly number[],
): { belowSpan: Contents[]; wholeRun: Contents } {
  const belowSpan = spans.map(() => ({ weight: 0, hasCost: false }));
  const wholeRun = { weight: 0, hasCost: false };
  for (let index = spans.length - 1; index >= 0; index--) {
    const { parent, cost } = spans[index];
    const above = parent < 0 ? wholeRun : belowSpan[parent];
    above.weight += belowSpan[index].weight + weights[index];
    if (cost || belowSpan[index].hasCost) above.hasCost = true;
  }
  return { belowSpan, wholeRun };
}

/**
 * The cost of a wrapper or of the whole run counts only if nothing below it has one. It is then shared among the
 * calls below in proportion to their tokens: $4 above calls of 100 and 300 tokens becomes $1 and $3 on those calls.
 */
export function resolveCosts(spans: readonly Span[], runCost?: number): void {
  if (!runCost && !spans.some(({ cost }) => cost)) return;
  // A span weighs its tokens. A model call without a count weighs 1, so that such calls share a cost equally.
  const weights = spans.map(({ kind, usage }) => totalTokens(usage) ?? Number(kind === 'llm'));
  const { belowSpan, wholeRun } = sumContents(spans, weights);
  // A rate is in dollars per unit of weight, and is 0 where there is no cost to share.
  const runRate = runCost && !wholeRun.hasCost ? runCost / wholeRun.weight : 0;
  const rates = new Float64Array(spans.length);
  for (const [index, span] of spans.entries()) {
    const below = belowSpan[index];
    const weight = weights[index];
    const wrapperCost = span.kind === 'llm' ? undefined : span.cost;
    let rate = span.parent < 0 ? runRate : rates[span.parent];
    if (wrapperCost && below.hasCost) {
      // It repeats the costs below.
      span.cost = undefined;
    } else if (wrapperCost && below.weight > 0) {
      // It is shared out. With no weight below to take it, the wrapper would keep it.
      rate = wrapperCost / (below.weight + weight);
      span.cost = undefined;
    }
    if (rate > 0 && weight > 0) span.cost ??= rate * weight;
    rates[index] = rate;
  }
}
