/**
 * One legend for several views, such as runs side by side. Each view renders a `ViewLegend`. Inside a
 * `LegendStoreContext` that only publishes its entries, and a `SharedLegend` shows them merged.
 */
import { groups } from 'd3';
import { createContext, type ReactNode, use, useEffect, useId } from 'react';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type LegendItem, SAMPLE_REMARK } from './draw/legend.ts';
import { fitLegend } from './draw/slideLegend.ts';
import { Legend } from './Legend.tsx';

interface LegendProps {
  items: readonly LegendItem[];
  note?: string;
}

/** The legends of some views, as JSON by view. Views rebuild theirs on every frame, so they are compared as text. */
export type LegendStore = StoreApi<Record<string, string | undefined>>;

export const createLegendStore = (): LegendStore => createStore(() => ({}));

/** Views inside it hand their legends to the store instead of showing them. */
export const LegendStoreContext = createContext<LegendStore | null>(null);

/** A view's own legend, unless it is one of several that share one. */
export function ViewLegend(props: LegendProps): ReactNode {
  const store = use(LegendStoreContext);
  const id = useId();
  const json = store ? JSON.stringify(props) : undefined;
  useEffect(() => store?.setState({ [id]: json }), [store, id, json]);
  useEffect(() => () => store?.setState({ [id]: undefined }), [store, id]);
  if (store) return null;
  const { shown, rest } = fitLegend(props.items);
  const folded = rest.length > 0 ? { label: `${rest.length} more`, items: rest } : undefined;
  return <Legend items={shown} note={props.note} folded={folded} />;
}

const splitSentences = (text: string): string[] => text.split(/(?<=\.) /);

const joinDistinct = (texts: readonly (string | undefined)[]): string =>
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
function mergeItems(all: readonly LegendItem[]): LegendItem[] {
  const entries = groups(all, mergeKeyOf).map(([, alike]) => ({ alike, labels: listLabels(alike) }));
  const withSeveralLabels = entries.filter(({ labels }) => labels.length > 1);
  return entries.map(({ alike, labels }) => {
    const [item] = alike;
    const help = joinDistinct(alike.map((one) => one.help)) || undefined;
    const isGenericMessage = item.mark === 'comet' && labels.length > 1 && withSeveralLabels.length === 1;
    return { ...item, help, label: isGenericMessage ? nameMessages(alike) : labels.join(' or ') };
  });
}

/** Every distinct entry of the views' legends, once. */
export function useMergedLegend(store: LegendStore): LegendProps {
  const legends = Object.values(useStore(store)).flatMap((json): LegendProps[] =>
    json ? [JSON.parse(json)] : [],
  );
  const items = mergeItems(legends.flatMap((legend) => legend.items));
  return { items, note: joinDistinct(legends.map(({ note }) => note)) };
}

/** The merged legend, unless it is itself part of a larger one. */
export function SharedLegend({ store }: { store: LegendStore }): ReactNode {
  return <ViewLegend {...useMergedLegend(store)} />;
}
