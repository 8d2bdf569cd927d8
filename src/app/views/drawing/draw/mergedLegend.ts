/** One legend from those of several pictures, for the page and for exports. */
import { groups } from 'd3';
import { type LegendItem, SAMPLE_REMARK } from './legend.ts';

const splitSentences = (text: string): string[] => text.split(/(?<=\.) /);

export const joinDistinct = (texts: readonly (string | undefined)[]): string =>
  [...new Set(texts.flatMap((text) => (text ? splitSentences(text) : [])))].join(' ');

/** Items with the same key share an entry: message types that look the same, and other marks with the same label. */
function mergeKeyOf({ label, quantity = label, mark, colour, secondColour, head }: LegendItem): string {
  const isMessage = mark === 'arrow' || mark === 'comet';
  if (isMessage) return [mark, colour, secondColour, head].join(' ');
  return `${mark} ${quantity}`;
}

/** One label for each quantity. If any view draws only a sample of it, its entry says so. */
const listLabels = (alike: readonly LegendItem[]): string[] =>
  groups(alike, ({ label, quantity = label }) => quantity).map(
    ([, items]) => (items.find(({ help }) => help) ?? items[0]).label,
  );

const nameMessages = (alike: readonly LegendItem[]): string =>
  alike.some(({ label }) => label.endsWith(SAMPLE_REMARK)) ? `Message${SAMPLE_REMARK}` : 'Message';

/** An entry with several labels reads "A or B". If the only such entry is a comet (a message dot), it reads "Message". */
export function mergeItems(all: readonly LegendItem[]): LegendItem[] {
  const entries = groups(all, mergeKeyOf).map(([, alike]) => ({ alike, labels: listLabels(alike) }));
  const withSeveralLabels = entries.filter(({ labels }) => labels.length > 1);
  return entries.map(({ alike, labels }) => {
    const [item] = alike;
    const help = joinDistinct(alike.map((one) => one.help)) || undefined;
    const isGenericMessage = item.mark === 'comet' && labels.length > 1 && withSeveralLabels.length === 1;
    return { ...item, help, label: isGenericMessage ? nameMessages(alike) : labels.join(' or ') };
  });
}
