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

export function leaveOutEmbeddings({ spans, records }: SpanTree, warnings: Warnings): void {
  for (const [index, span] of spans.entries()) {
    if (!records[index].isEmbedding) continue;
    warnings.count('Embedding calls, which are left out of the calls, tokens and cost');
    warnings.count('Tokens of those embedding calls', totalTokens(span.usage) ?? 0);
    span.usage = undefined;
    span.cost = undefined;
  }
}

/** Keeps the usage of an agent or wrapper only if nothing below it has any. */
export function dropRepeatedUsage(spans: readonly Span[], warnings: Warnings): void {
  const usageBelow = new Uint8Array(spans.length);
  const callBelow = new Uint8Array(spans.length);
  for (let index = spans.length - 1; index >= 0; index--) {
    const span = spans[index];
    const replacesCalls = !usageBelow[index] && (span.kind === 'agent' || callBelow[index]);
    if (span.kind !== 'llm' && !replacesCalls) span.usage = undefined;
    if (span.parent < 0) continue;
    if (span.usage || usageBelow[index]) usageBelow[span.parent] = 1;
    if (span.kind === 'llm' || callBelow[index]) callBelow[span.parent] = 1;
  }
  warnOfMissingUsage(spans, warnings);
}

/** A call needs no usage of its own if an agent or wrapper above it has kept one. */
function warnOfMissingUsage(spans: readonly Span[], warnings: Warnings): void {
  const covered = new Uint8Array(spans.length);
  for (const [index, { kind, usage, parent }] of spans.entries()) {
    if ((usage && kind !== 'llm') || (parent >= 0 && covered[parent])) covered[index] = 1;
    else if (kind === 'llm' && (!usage || usage.input === null || usage.output === null))
      warnings.count('Model calls whose token usage is not recorded and is missing from the totals');
  }
}

/**
 * For each span, the total weight of the spans below it, and whether any has a cost. The extra last entry is for the
 * whole run.
 */
function sumBelow(
  spans: readonly Span[],
  weights: readonly number[],
): { weightBelow: Float64Array; costBelow: Uint8Array } {
  const run = spans.length;
  const weightBelow = new Float64Array(run + 1);
  const costBelow = new Uint8Array(run + 1);
  for (let index = run - 1; index >= 0; index--) {
    const { parent, cost } = spans[index];
    const above = parent < 0 ? run : parent;
    weightBelow[above] += weightBelow[index] + weights[index];
    if (cost || costBelow[index]) costBelow[above] = 1;
  }
  return { weightBelow, costBelow };
}

/**
 * The cost of a wrapper or of the whole run counts only if nothing below it has one. It is then shared among the
 * calls below in proportion to their tokens.
 */
export function resolveCosts(spans: readonly Span[], runCost?: number): void {
  if (!runCost && !spans.some(({ cost }) => cost)) return;
  const run = spans.length;
  // A span weighs its tokens. A model call without a count weighs 1, so that such calls share a cost equally.
  const weights = spans.map(({ kind, usage }) => totalTokens(usage) ?? Number(kind === 'llm'));
  const { weightBelow, costBelow } = sumBelow(spans, weights);
  // Dollars per unit of weight, which each span inherits from the one above it.
  const rates = new Float64Array(run + 1);
  if (runCost && !costBelow[run]) rates[run] = runCost / weightBelow[run];
  for (const [index, span] of spans.entries()) {
    // A wrapper's cost is dropped if it repeats costs below, and is otherwise turned into a rate for its subtree.
    rates[index] = rates[span.parent < 0 ? run : span.parent];
    if (span.cost && span.kind !== 'llm') {
      if (costBelow[index]) span.cost = undefined;
      else if (weightBelow[index] > 0) {
        rates[index] = span.cost / (weightBelow[index] + weights[index]);
        span.cost = undefined;
      }
    }
    if (rates[index] > 0 && weights[index] > 0) span.cost ??= rates[index] * weights[index];
  }
}
