/**
 * Token counts of model calls, and readers for the names that providers give them. A count is null if it is
 * unknown. In a finished `Usage`, `input` includes the cached tokens, which some providers report beside it.
 */
import type { Usage } from './model.ts';
import { asNumber, asObject, parseEmbedded } from './values.ts';

/** A sum that is unknown only if both terms are. */
export const addKnown = (a: number | null, b: number | null): number | null =>
  a === null ? b : a + (b ?? 0);

export const emptyUsage = (): Usage => ({ input: null, output: null, cacheRead: null, cacheWrite: null });

export const totalTokens = (usage?: Usage): number | null =>
  usage ? addKnown(usage.input, usage.output) : null;

export function addUsage(sum: Usage, usage: Usage): void {
  sum.input = addKnown(sum.input, usage.input);
  sum.output = addKnown(sum.output, usage.output);
  sum.cacheRead = addKnown(sum.cacheRead, usage.cacheRead);
  sum.cacheWrite = addKnown(sum.cacheWrite, usage.cacheWrite);
  if (usage.unlisted) sum.unlisted = (sum.unlisted ?? 0) + usage.unlisted;
}

/** No real call uses zero tokens, so counts that are all zero mean that usage was not recorded. */
export function createUsage(
  input: unknown,
  output: unknown,
  cacheRead?: unknown,
  cacheWrite?: unknown,
): Usage | undefined {
  const usage = {
    input: asNumber(input),
    output: asNumber(output),
    cacheRead: asNumber(cacheRead),
    cacheWrite: asNumber(cacheWrite),
  };
  return totalTokens(usage) || usage.cacheRead || usage.cacheWrite ? usage : undefined;
}

/** Adds the audio counts to `usage`, if there are any. */
export function withAudio(usage: Usage, input: unknown, output: unknown): Usage {
  if (asNumber(input)) usage.audioInput = Number(input);
  if (asNumber(output)) usage.audioOutput = Number(output);
  return usage;
}

/** Notes in `usage` by how much the recorded total exceeds its input and output, if it does. */
export function withTotal(usage: Usage | undefined, total: unknown): Usage | undefined {
  if (!usage || usage.input === null || usage.output === null) return usage;
  const unlisted = (asNumber(total) ?? 0) - usage.input - usage.output;
  if (unlisted > 0) usage.unlisted = unlisted;
  return usage;
}

/** Notes the service tier in `usage`, unless it is the standard one. */
export function setTier(usage: Usage, tier: unknown): void {
  if (typeof tier === 'string' && /^(?:priority|fast|ultrafast|flex|batch|scale)$/.test(tier))
    usage.tier = tier;
}

export const cachedTokens = ({ cacheRead, cacheWrite }: Usage): number =>
  (cacheRead ?? 0) + (cacheWrite ?? 0);

/** Whether the counts prove that `input` leaves out the cache: it is smaller than the cache, or the total has both. */
export function reportsCacheBeside(usage: Usage, total: number | null): boolean {
  const cached = cachedTokens(usage);
  return cached > 0 && (cached > (usage.input ?? 0) || total === (totalTokens(usage) ?? 0) + cached);
}

export function includeCache({ unlisted = 0, ...usage }: Usage): Usage {
  const cached = cachedTokens(usage);
  return {
    ...usage,
    input: (usage.input ?? 0) + cached,
    ...(unlisted > cached && { unlisted: unlisted - cached }),
  };
}

/** Reads the usage object of a provider or framework. Anthropic's `input_tokens` never includes the cache. */
export function readProviderUsage(value: unknown): Usage | undefined {
  const counts = asObject(value);
  const details = asObject(
    counts.prompt_tokens_details ??
      counts.input_tokens_details ??
      counts.input_token_details ??
      counts.details,
  );
  const usage = createUsage(
    counts.prompt_tokens ?? counts.input_tokens ?? counts.inputTokens ?? counts.promptTokens,
    counts.completion_tokens ?? counts.output_tokens ?? counts.outputTokens ?? counts.completionTokens,
    counts.cache_read_input_tokens ??
      counts.cached_input_tokens ??
      counts.input_tokens_cache_read ??
      counts.cacheReadInputTokens ??
      details.cached_tokens ??
      details.cache_read,
    counts.cache_creation_input_tokens ??
      counts.cache_write_input_tokens ??
      counts.input_tokens_cache_write ??
      counts.cacheWriteInputTokens ??
      details.cache_write_tokens ??
      details.cache_creation,
  );
  if (!usage) return undefined;
  const outputDetails = asObject(counts.completion_tokens_details ?? counts.output_token_details);
  withAudio(usage, details.audio_tokens ?? details.audio, outputDetails.audio_tokens ?? outputDetails.audio);
  const writtenForHour = asNumber(asObject(counts.cache_creation ?? details).ephemeral_1h_input_tokens);
  if (writtenForHour) usage.cacheWriteHour = writtenForHour;
  setTier(usage, counts.speed === 'fast' ? counts.speed : counts.service_tier);
  const total = asNumber(counts.total_tokens ?? counts.totalTokens);
  withTotal(usage, total);
  // Other producers borrow Anthropic's names, but their total shows that the cache is inside the input.
  const isAnthropic =
    'input_tokens' in counts &&
    total !== totalTokens(usage) &&
    ('cache_read_input_tokens' in counts || 'cache_creation_input_tokens' in counts);
  return isAnthropic || reportsCacheBeside(usage, total) ? includeCache(usage) : usage;
}

/** A count that Langfuse passes on under its attribute's name, such as "image.input_tokens", without subtracting it. */
const PASSED_ON = /\.|^(?:input|output)_tokens$/;
const MODALITY = /^(?:text|image|audio|video)\./;

/**
 * Langfuse keeps cache and reasoning tokens in separate buckets, which add up to input and output. So
 * {"input": 10, "input_cached_tokens": 90, "output": 5, "total": 105} has 100 input tokens, of which 90 were cached.
 */
export function readUsageBuckets(value: unknown): Usage | undefined {
  const counts = asObject(parseEmbedded(value));
  if ('prompt_tokens' in counts) return readProviderUsage(counts);
  const keys = Object.keys(counts);
  const sum = (among: readonly string[], bucketName: RegExp): number | null =>
    among.reduce<number | null>(
      (total, key) => (bucketName.test(key) ? addKnown(total, asNumber(counts[key])) : total),
      null,
    );
  // Beside "input" and "output", the counts that were passed on are parts of those.
  const buckets = 'input' in counts || 'output' in counts ? keys.filter((key) => !PASSED_ON.test(key)) : keys;
  const ofAllModalities = keys.filter((key) => !MODALITY.test(key));
  const cached = (name: RegExp): number | null =>
    sum(buckets, name) ?? sum(ofAllModalities, name) ?? sum(keys, name);
  // Totals and details repeat tokens that other buckets hold.
  const usage = createUsage(
    sum(buckets, /^(?!total|prompt_details|completion_details).*input/),
    sum(buckets, /^(?!total|prompt_details|completion_details).*output/),
    cached(/cache_read|cached/),
    cached(/cache_(?:creation|write)/),
  );
  // Langfuse adds up all counts, so its total says nothing if one is a part or has another name.
  if (buckets.length === keys.length && keys.every((key) => /^(?:input|output|total$)/.test(key)))
    withTotal(usage, counts.total);
  const audioInput = sum(keys, /^(?:details\.)?input_audio|^audio\.input/);
  return usage && withAudio(usage, audioInput, sum(keys, /^(?:details\.)?output_audio|^audio\.output/));
}
