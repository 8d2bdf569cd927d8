/** Reads what the browser may hold for a question: texts too long for its link, and the reader's guess. */
import { get } from 'idb-keyval';
import { allDesigns } from '../../../../content/questions/setting.ts';
import { splitFragment } from '../../../../document/links/fragment.ts';
import { isTextReference, recentTexts } from '../../../../document/links/longTexts.ts';
import { formatNumber, formatQuantity } from '../../../../engine/contract/format.ts';
import { withTimeout } from '../../../common/delay.ts';

const read = <T>(key: string): Promise<T | undefined> =>
  withTimeout(Promise.resolve().then(() => get<T>(key))).catch(() => undefined);

/** The link at which the reader left a question, of any length. */
async function loadKeptLink(id: string): Promise<string | undefined> {
  const { places } = (await read<{ places?: readonly ({ address?: unknown } | null)[] }>('work')) ?? {};
  const links = (Array.isArray(places) ? places : []).map((place) => String(place?.address));
  return links.find((link) => splitFragment(link).name === id);
}

/** A question's link in full, with those of the graphs and data sets that it refers to which this browser has. */
export async function completeLink(link: string): Promise<{ address: string; texts: string[] }> {
  const { name, query } = splitFragment(link);
  // "?kept" stands for a link that was too long for the address bar.
  const address = (query?.has('kept') && (await loadKeptLink(name))) || link;
  const references = [...(splitFragment(address).query?.values() ?? [])].filter(isTextReference);
  const texts = await Promise.all(references.map(async (one) => recentTexts.get(one) ?? read<string>(one)));
  return { address, texts: texts.filter((text) => text !== undefined) };
}

interface StoredGuess {
  /** An index into the question's axis. */
  at: number;
  /** The metric's value, for a guess of that. */
  value: number;
  /** A design's id, for a guess of the best one. */
  side?: string;
}

function readGuess(id: string): StoredGuess | undefined {
  try {
    return JSON.parse(localStorage.getItem('guesses') ?? '{}')[id];
  } catch {
    return undefined;
  }
}

/** What the reader once guessed before a question showed its answer, as a sentence. */
export async function describeStoredGuess(link: string): Promise<string | undefined> {
  const { name } = splitFragment(link);
  const guess = readGuess(name);
  if (typeof guess?.value !== 'number') return undefined;
  const { findQuestion } = await import('../../../../document/links/questionLookup.ts');
  const question = findQuestion(link, []);
  if (!question || !(guess.at in question.axis.values)) return undefined;
  const { axis, metric } = question;
  const at = axis.values[guess.at];
  const place = (at === 1 && axis.singular) || axis.phrase.replace('#', formatNumber(at));
  const design = allDesigns(question).find(({ id }) => id === guess.side);
  if (!design && question.guess !== 'value') return `You once guessed ${place}.`;
  return `You once guessed ${design?.label ?? formatQuantity(guess.value, metric.unit)} with ${place}.`;
}
