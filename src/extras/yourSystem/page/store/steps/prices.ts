/** Reads and writes the prices of the table. Each reader throws a RangeError that says what was not understood. */
import { formatMoney, formatNumber } from '../../../../../engine/contract/format.ts';
import { SECONDS_PER_HOUR } from '../../../../../engine/contract/processSteps.ts';
import { formatAmount } from '../../../../../engine/contract/processText.ts';
import { roundNoise } from '../../../../../document/quantity.ts';
import { dropPerTask, readAmount, readRate, tidy } from './phrases.ts';
import { askAboutThousands, isWithin, type Range, refuse } from './typing.ts';

const MILLION = 1e6;
const FREE = /^(|-|–|none|free|nothing)$/;
const DOLLARS = /^(\$|\$?usd|dollars?|)$/;
const CENTS = / ?(¢|c|cents?)$/;
/** "$3/m", "$3 per million tokens" or "$0.003 per 1k". */
const TOKEN_RATE =
  /^(?<dollars>.+?)(?: ?\/ ?| per | an? )(?<count>[\d.,]*) ?(?<multiple>k|m|thousand|million)? ?(?<noun>tok|tokens?)?$/;
const PRICE_EXAMPLES = 'dollars, such as $4.50 or 1.5M tokens at $3/M';

/** The tokens of one pass, and the dollars for a million of them. */
export interface TokenPrice {
  tokens: number;
  perMillion: number;
}

export interface TypedPrice {
  price: number;
  /** Only if the entry gave the price in this way. */
  tokenPrice?: TokenPrice;
}

export const priceOfTokens = ({ tokens, perMillion }: TokenPrice): number =>
  roundNoise((tokens * perMillion) / MILLION);

/** NaN unless the text is an amount of dollars or cents. */
function readDollars(text: string): number {
  if (CENTS.test(text))
    return /^[\d.,]+$/.test(text.replace(CENTS, '')) ? readDollars(text.replace(CENTS, '')) / 100 : NaN;
  const { amount, noun } = readAmount(text.replace(/^(us)?\$ ?|^usd ?/, '$'));
  return DOLLARS.test(noun) && amount >= 0 ? amount : NaN;
}

/** The dollars for a million tokens. Undefined if the text is no price of tokens. */
function readPerMillion(text: string): number | undefined {
  const { dollars = '', count, multiple, noun } = TOKEN_RATE.exec(text)?.groups ?? {};
  if (!count && !multiple && !noun) return undefined;
  const tokens = readAmount(`${count || 1} ${multiple ?? ''}`.trim()).amount;
  return roundNoise((readDollars(dollars) * MILLION) / tokens);
}

/** One term of a sum. `knownTokens` stand in for tokens that it leaves out. */
function readTerm(text: string, typed: string, knownTokens?: number): TypedPrice {
  const [, count, rate = text] = /^(.+?)(?: at | ?[@×*] ?| x )(.+)$/.exec(text) ?? [];
  const perMillion = readPerMillion(rate);
  if (perMillion === undefined)
    return { price: readDollars(dropPerTask(text).replace(/ (per|each) (pass|time)$/, '')) };
  const { amount, noun } = count ? readAmount(count) : { amount: knownTokens, noun: '' };
  if (amount === undefined) refuse('Cost', typed, 'the tokens too, as in 1.5M tokens at $3/M');
  if (!/^(|in|out|(cached )?(tok|tokens?))$/.test(noun) || !(amount > 0)) return { price: NaN };
  const tokenPrice = { tokens: amount, perMillion };
  return { price: priceOfTokens(tokenPrice), tokenPrice };
}

/** Reads "$4.50", "1.5M tokens at $3/M", a sum of those, or "$3/M" for a step whose tokens are known. */
export function parsePrice(typed: string, knownTokens: number | undefined, range: Range): TypedPrice {
  const text = tidy(typed);
  if (FREE.test(text)) return { price: 0 };
  askAboutThousands('Cost', typed);
  const parts = text.split(/ ?\+ ?| and | plus /);
  // A limit does not say how many of its tokens are paid at each of two rates.
  const hasOneRate = parts.filter((part) => readPerMillion(part) !== undefined).length === 1;
  const terms = parts.map((part) => readTerm(part, typed, hasOneRate ? knownTokens : undefined));
  const price = roundNoise(terms.reduce((total, term) => total + term.price, 0));
  if (!isWithin(price, range)) refuse('Cost', typed, `${PRICE_EXAMPLES}, up to ${formatMoney(range.max)}`);
  return terms.length === 1 && price > 0 ? { ...terms[0], price } : { price };
}

/** Dollars an hour, from "$2", "$2 an hour" or "$200 a month". */
export function parseAgentPrice(typed: string, range: Range): number {
  const text = tidy(typed).replace(/(?: per | an? | ?\/ ?)agent\b| each$/, '');
  if (FREE.test(text)) return 0;
  const label = 'Cost of an agent';
  askAboutThousands(label, typed);
  const [, dollars = text, period = '/h'] = /^(.+?)((?: ?\/| (?:per|an?) ).+| \w+ly)$/.exec(text) ?? [];
  const { seconds = NaN, unknown } = readRate(`1 ${period.trim()}`) ?? {};
  const perHour = roundNoise((readDollars(dollars) * SECONDS_PER_HOUR) / seconds);
  if (!unknown && isWithin(perHour, range)) return perHour;
  return refuse(
    label,
    typed,
    `dollars, such as $2 an hour or $48 a day, up to ${formatMoney(range.max)} an hour`,
  );
}

/** With enough digits to show what was typed. Empty for no price. */
export const formatTypedPrice = (dollars: number): string =>
  dollars > 0 ? formatMoney(dollars, '$', dollars < 1 ? 4 : 6) : '';

export const formatPrice = ({ price, tokenPrice }: TypedPrice): string =>
  tokenPrice
    ? `${formatAmount(tokenPrice.tokens)} tokens at $${formatNumber(tokenPrice.perMillion, 6)}/M`
    : formatTypedPrice(price);
