/**
 * The cost of model calls in US dollars. `createBill` sums their tokens by everything that a price depends on, and
 * `computeCost` prices that bill. Prices can therefore change without another pass over the spans.
 */
import type { Span, Usage } from '../model.ts';
import { addKnown, addUsage, emptyUsage } from '../usage.ts';
import { getOrCreate } from '../values.ts';

/** US dollars per million tokens. */
export type Price = Record<(typeof PRICE_KEYS)[number], number>;

/** Audio without a price of its own costs as much as text. */
export interface ListPrice extends Price {
  audioInput?: number;
  audioOutput?: number;
  cacheWriteHour?: number;
}

export const PRICE_KEYS = ['input', 'output', 'cacheRead', 'cacheWrite'] as const;
export const UNKNOWN_MODEL = 'Unknown model';

/** Long prompts cost more with some models. Their thresholds are multiples of the step, from the minimum up. */
const PROMPT_STEP = 1000;
const MIN_TIERED_PROMPT = 16_000;
/** Prices change on a date or at a time of day, always on the hour or half hour. */
const PRICE_PERIOD_SECONDS = 1800;

/** What the list price of a call depends on. */
export interface PriceQuery extends Pick<Span, 'provider' | 'server' | 'calledAt'> {
  /** The model that answered. */
  model: string;
  /** The input of each call, rounded up, or 0 if it is short. */
  promptTokens?: number;
  tier?: string;
}

/** The tokens of calls that have the same price. */
export interface Charge extends Usage, PriceQuery {
  requestedModel: string;
  promptTokens: number;
}

/** What the trace says was paid, and the tokens that still need a price. */
export interface Bill {
  recordedDollars: number | null;
  charges: Charge[];
}

export interface Pricing {
  listPrice(query: PriceQuery): ListPrice | undefined;
  userPrice(charge: Charge): Partial<Price>;
}

export interface Cost {
  /** US dollars. Null if there is no usage, or a model has no price. */
  dollars: number | null;
  /** The part that is recorded or has a price. */
  knownDollars: number | null;
  sources: ('recorded' | 'table' | 'user')[];
  unpricedModels: string[];
}

const SEPARATE_PARTS = ['audioInput', 'audioOutput', 'cacheWriteHour'] as const;

/** What decides the prices of a call. */
type Terms = Pick<Charge, 'model' | 'promptTokens' | 'provider' | 'server' | 'calledAt' | 'tier'>;

const hasSameTerms = (a: Terms, b: Terms): boolean =>
  a.model === b.model &&
  a.promptTokens === b.promptTokens &&
  a.provider === b.provider &&
  a.server === b.server &&
  a.calledAt === b.calledAt &&
  a.tier === b.tier;

export function createBill(spans: readonly Span[]): Bill {
  const charges = new Map<string, Charge>();
  let recordedDollars: number | null = null;
  let charge: Charge | undefined;
  for (const span of spans) {
    const { usage, cost, model: requestedModel = UNKNOWN_MODEL, responseModel, provider, server } = span;
    if (cost) recordedDollars = addKnown(recordedDollars, cost);
    if (cost || !usage) continue;
    const model = responseModel ?? requestedModel;
    // The sum of a whole run says nothing about the length of its prompts.
    const input = span.kind === 'llm' ? (usage.input ?? 0) : 0;
    const promptTokens = input > MIN_TIERED_PROMPT ? PROMPT_STEP * Math.ceil(input / PROMPT_STEP) : 0;
    const calledAt = span.calledAt && span.calledAt - (span.calledAt % PRICE_PERIOD_SECONDS);
    const terms = { model, requestedModel, promptTokens, provider, server, calledAt, tier: usage.tier };
    // Most calls are charged like the one before, which saves building the key.
    if (!charge || !hasSameTerms(charge, terms)) {
      const key = `${promptTokens} ${calledAt} ${usage.tier} ${provider} ${server} ${model}`;
      charge = getOrCreate(charges, key, () => ({ ...terms, ...emptyUsage() }));
    }
    addUsage(charge, usage);
    for (const part of SEPARATE_PARTS) if (usage[part]) charge[part] = (charge[part] ?? 0) + usage[part];
  }
  return { recordedDollars, charges: [...charges.values()] };
}

/** Null if a kind of token was used and has no price. Cached tokens without a price of their own cost as much as input. */
function priceUsage(usage: Usage, price: Partial<ListPrice>): number | null {
  const read = usage.cacheRead ?? 0;
  const written = usage.cacheWrite ?? 0;
  const writtenForHour = Math.min(written, usage.cacheWriteHour ?? 0);
  const uncached = Math.max(0, (usage.input ?? 0) - read - written);
  const audioInput = Math.min(uncached, usage.audioInput ?? 0);
  const audioOutput = Math.min(usage.output ?? 0, usage.audioOutput ?? 0);
  const items = [
    [uncached - audioInput, price.input],
    [audioInput, price.audioInput ?? price.input],
    [read, price.cacheRead ?? price.input],
    [writtenForHour, price.cacheWriteHour ?? price.cacheWrite ?? price.input],
    [written - writtenForHour, price.cacheWrite ?? price.input],
    [(usage.output ?? 0) - audioOutput, price.output],
    [audioOutput, price.audioOutput ?? price.output],
  ] as const;
  if (items.some(([tokens, rate]) => tokens > 0 && rate === undefined)) return null;
  return items.reduce((sum, [tokens, rate = 0]) => sum + tokens * rate, 0) / 1e6;
}

/** The part of the cost that pays for output tokens. Null if any cost was recorded, since that has no parts. */
export function computeOutputCost({ recordedDollars, charges }: Bill, pricing: Pricing): number | null {
  if (recordedDollars !== null) return null;
  const outputs = charges.map((charge) => ({
    ...charge,
    ...emptyUsage(),
    audioInput: 0,
    output: charge.output,
  }));
  return computeCost({ recordedDollars, charges: outputs }, pricing).dollars;
}

/** The user's price for input or output covers its audio too, and that for cache writes covers all of them. */
const overridePrice = (list: ListPrice | undefined, own: Partial<Price>): Partial<ListPrice> => ({
  ...list,
  ...own,
  cacheWriteHour: own.cacheWrite ?? list?.cacheWriteHour,
  audioInput: own.input ?? list?.audioInput,
  audioOutput: own.output ?? list?.audioOutput,
});

/** A recorded cost comes first, then the user's prices, then the table's. */
export function computeCost({ recordedDollars, charges }: Bill, pricing: Pricing): Cost {
  const sources = new Set<Cost['sources'][number]>(recordedDollars === null ? [] : ['recorded']);
  const unpriced = new Set<string>();
  let knownDollars = recordedDollars;
  for (const charge of charges) {
    const own = pricing.userPrice(charge);
    const dollars = priceUsage(charge, overridePrice(pricing.listPrice(charge), own));
    if (dollars === null) unpriced.add(charge.model);
    else sources.add(Object.keys(own).length > 0 ? 'user' : 'table');
    knownDollars = addKnown(knownDollars, dollars);
  }
  return {
    dollars: unpriced.size > 0 ? null : knownDollars,
    knownDollars,
    sources: [...sources],
    unpricedModels: [...unpriced],
  };
}
