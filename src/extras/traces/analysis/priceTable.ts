/** List prices from a table that is part of the build. It is large, so only the code that shows costs imports it. */
import { calcPrice, findProvider, type ModelPrice, type PriceCalculation } from '@pydantic/genai-prices';
import { getOrCreate } from '../values.ts';
import type { ListPrice, PriceQuery } from './cost.ts';

/** The table has no date of its own. This is the day on which this version was published; update both together. */
export const PRICE_TABLE = { name: '@pydantic/genai-prices', version: '0.4.3', date: '2027-01-07' };

/** The id of a model on Amazon Bedrock, such as "us.anthropic.claude-…". */
const BEDROCK_ID = /^(?:[a-z]+\.)?(?:amazon|anthropic|cohere|deepseek|meta|mistral)\./;
/** Programs that serve a model on the user's own hardware, and the default ports of Ollama and LM Studio. */
const LOCAL_PROVIDER =
  /^(?:ollama|lm.?studio|llama.?(?:cpp|file)|(?:hosted_)?vllm|sglang|mlx|gpt4all|local(?:ai)?$)/i;
const LOCAL_SERVER = /:(?:11434|1234)(?:\/|$)/;
/** Ollama forwards models with this tag to its paid service. */
const CLOUD_TAG = /[:-]cloud$/;
/** OpenRouter serves models with this tag at no charge. */
const FREE_TAG = /:free$/;
/** A tag such as ":8b" marks a downloaded model, to which the price of the hosted model of that name does not apply. */
const DOWNLOAD_TAG = /:(?:latest|e?[\d.x]+[bm])(?:-|$)/i;
/** Frameworks, routers and OpenAI's client record their own name, whoever serves the model. */
const CLIENT =
  /^(?:openai(?:$|[._])|litellm|langchain|crewai|autogen|strands|gateway|models$|gcp\.vertex\.agent)/i;
/** Models that only their maker licenses, so that its list price holds elsewhere too. */
const PROPRIETARY_MODEL = /^(?:gpt-(?!oss)|o\d|claude|gemini|grok)/i;
/** The table's prices are per million tokens ("mtok"). */
const FREE: ModelPrice = { input_mtok: 0, output_mtok: 0 };

/** Caches `matchModel` by provider, server and model. */
const matches = new Map<string, PriceCalculation | 'free' | null>();

/**
 * The table's entry for a model, unless it is priced in another unit than tokens. An entry without any price is a free
 * model. `calcPrice` with no usage serves as a lookup.
 */
function findModel(model: string, providerId?: string): PriceCalculation | null {
  const found = calcPrice({}, model, { providerId });
  const prices = found?.model_price ?? {};
  return prices.input_mtok !== undefined || Object.keys(prices).length === 0 ? found : null;
}

/** Conventions spell a provider in several ways, such as "azure.ai.openai", "groq.chat" and "x_ai". */
const findProviderId = (name: string): string | undefined =>
  [name.split(/[._]/, 1)[0], name.replace(/[._]/g, '-'), name]
    .map((providerId) => findProvider({ providerId })?.id)
    .find(Boolean);

/** A provider that a call names, and the model's name there. */
interface Route {
  provider: string;
  model: string;
  /** The table lists the call's server for this provider, so `provider` is its id. */
  isListed?: boolean;
}

/** "openai/gpt-4o" and "openai:gpt-4o" name a provider, but "llama3:8b" does not. */
function splitPrefix(name: string): Route | undefined {
  const [, provider, separator, model] = /^([\w-]+)([/:])(.+)/.exec(name) ?? [];
  const isProvider =
    separator === '/' || (separator && (LOCAL_PROVIDER.test(provider) || findProviderId(provider)));
  return isProvider ? { provider, model } : undefined;
}

/**
 * The providers that a call names, by its server's address, its provider field or a prefix of its model, the most
 * reliable first. A domain that the table does not know may be a proxy, so it comes last.
 */
function listRoutes({ model, provider, server }: PriceQuery): Route[] {
  const address = server?.replace(/^\w+:\/\//, '');
  const domain = address?.split(/[:/]/, 1)[0].split('.').slice(-2).join('.');
  const named: Route[] = [];
  if (provider) named.push({ provider, model });
  const prefixed = splitPrefix(model);
  if (prefixed) named.push(prefixed);
  if (!domain) return named;
  const listed = findProvider({ providerApiUrl: `https://${address}` });
  if (listed) return [{ provider: listed.id, model, isListed: true }, ...named];
  const route = { provider: domain, model };
  return findProviderId(domain) ? [route, ...named] : [...named, route];
}

/** The table's entry for a call, "free" if it ran on the user's hardware or at no charge, or null if its price is unknown. */
function matchModel(query: PriceQuery): PriceCalculation | 'free' | null {
  const routes = listRoutes(query);
  if (CLOUD_TAG.test(query.model)) return null;
  if (LOCAL_SERVER.test(query.server ?? '') || routes.some(({ provider }) => LOCAL_PROVIDER.test(provider)))
    return 'free';
  if (FREE_TAG.test(query.model)) return 'free';
  if (DOWNLOAD_TAG.test(query.model)) return null;
  // For "openrouter/meta/llama", `name` is "meta/llama" and `bare` is "llama".
  const name = splitPrefix(query.model)?.model ?? query.model;
  const bare = name.slice(name.lastIndexOf('/') + 1);
  if (BEDROCK_ID.test(bare)) return findModel(bare, 'aws') ?? findModel(bare);
  const seller = routes.find(({ provider, isListed }) => isListed ?? !CLIENT.test(provider));
  if (!seller) return findModel(bare);
  const providerId = seller.isListed ? seller.provider : findProviderId(seller.provider);
  const listed = providerId && (findModel(seller.model, providerId) ?? findModel(bare, providerId));
  // Sellers of an open model differ severalfold in price, so another's price is no estimate.
  return listed || (PROPRIETARY_MODEL.test(bare) ? findModel(bare) : null);
}

function findPrices(query: PriceQuery): ModelPrice | undefined {
  const { model, provider, server, calledAt, tier } = query;
  const match = getOrCreate(matches, `${provider} ${server} ${model}`, () => matchModel(query));
  if (match === 'free') return FREE;
  if (!match) return undefined;
  const dependsOnTime = Array.isArray(match.model.prices);
  if (!dependsOnTime && !tier) return match.model_price;
  // A call without a time gets a fixed one, so that a trace costs the same whenever it is opened.
  const tableTime = Date.parse(`${PRICE_TABLE.date}T12:00:00Z`);
  const time = calledAt ? 1000 * calledAt : tableTime;
  // The table has no history of the tiers' prices.
  const timestamp = new Date(tier ? Math.max(time, tableTime) : time);
  // Evaluate the matched model's dated prices through a provider that holds only that model.
  const only = { ...match.provider, models: [{ ...match.model, match: { equals: match.model.id } }] };
  const pricesIn = (priceContext?: Record<string, string>): ModelPrice | undefined =>
    calcPrice({}, match.model.id, { provider: only, timestamp, priceContext })?.model_price;
  if (!tier) return pricesIn();
  // The table answers with the standard prices for a tier that it lacks, although that may cost several times as much.
  // It lists a tier under the name of the provider's own option, and ignores the other names.
  const prices = pricesIn({ service_tier: tier, processing: tier, speed: tier });
  return JSON.stringify(prices) === JSON.stringify(pricesIn()) ? undefined : prices;
}

export function listPrice(query: PriceQuery): ListPrice | undefined {
  const { promptTokens = 0 } = query;
  const prices = findPrices(query);
  if (!prices) return undefined;
  const rate = (key: string): number | undefined => {
    const price = prices[key];
    if (typeof price !== 'object') return price;
    // A tiered price rises with the length of the prompt.
    return price.tiers.findLast(({ start }) => promptTokens > start)?.price ?? price.base;
  };
  const input = rate('input_mtok') ?? 0;
  return {
    input,
    output: rate('output_mtok') ?? 0,
    cacheRead: rate('cache_read_mtok') ?? input,
    cacheWrite: rate('cache_write_mtok') ?? input,
    cacheWriteHour: rate('cache_write_1h_mtok'),
    audioInput: rate('input_audio_mtok'),
    audioOutput: rate('output_audio_mtok'),
  };
}
