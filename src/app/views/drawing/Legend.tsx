import { memo, type ReactNode, useLayoutEffect, useState } from 'react';
import { drawSwatch, type LegendItem, SWATCH_HEIGHT, swatchWidth } from './draw/legend.ts';
import { agentLook } from './draw/palette.ts';
import { drawSvg } from './draw/svgSurface.ts';
import { usePalette } from './usePalette.ts';
import { Menu } from '../../common/Menu.tsx';
import './drawing.css';

/** The pixels by which a line's content may stick out of it. A further line is much higher. */
const MAX_OVERHANG = 6;

/** Views rebuild their legend items on every frame, so props are compared by value. */
const equalByValue = (a: object, b: object): boolean => JSON.stringify(a) === JSON.stringify(b);

export const Swatch = memo(function Swatch({ item }: { item: LegendItem }): ReactNode {
  const size = { width: swatchWidth(item), height: SWATCH_HEIGHT };
  const outline = agentLook(usePalette(), item.colour).stroke;
  const draw = (svg: SVGSVGElement | null): void => {
    if (svg) drawSvg(svg, size, (surface) => drawSwatch(surface, { ...item, outline }, 0, SWATCH_HEIGHT / 2));
  };
  return <svg ref={draw} className="viz-swatch" aria-hidden="true" />;
}, equalByValue);

/** A remark in brackets, or a long one after a colon, is set apart, so that a narrow page can keep it for later. */
function EntryLabel({ label }: { label: string }): ReactNode {
  const start = label.search(/ \(|: [a-z].{15}/);
  if (start < 1) return label;
  return (
    <span>
      {label.slice(0, start)}
      <span className="viz-remark">{label.slice(start)}</span>
    </span>
  );
}

interface LegendProps {
  items: readonly LegendItem[];
  note?: string;
  /** What a tap does. Only a screen without hover shows it. */
  hint?: string;
  /** Entries that are kept behind a button. */
  folded?: readonly LegendItem[];
}

/** Whether a style sheet limits the list's height, and an entry lies beyond that. */
const isCutOff = (list: HTMLElement): boolean =>
  getComputedStyle(list).overflowY === 'hidden' && list.scrollHeight > list.clientHeight + MAX_OVERHANG;

interface Overflow {
  /** How many of a list's last entries must go for the others to fit. */
  count: number;
  /** True while a list that overflowed is laid out whole again, which is never painted. */
  isTrial: boolean;
}

/** The count starts again from 0 when `content` changes, or the size of the list or of an entry. */
function useOverflow(list: HTMLElement | null, content: string, limit: number): Overflow {
  const [resizes, setResizes] = useState(0);
  const [overflow, setOverflow] = useState({ key: '', count: 0 });
  const key = `${resizes} ${content}`;
  const count = overflow.key === key ? overflow.count : 0;
  const isTrial = count < overflow.count;
  // Each round takes one entry away, all before the browser paints.
  useLayoutEffect(() => {
    if (!list) return undefined;
    const needed = count < limit && isCutOff(list) ? count + 1 : count;
    // oxlint-disable-next-line react/set-state-in-effect -- only the laid-out list tells what fits
    if (needed > count || isTrial) setOverflow({ key, count: needed });
    const boxes = [list, ...list.children];
    const measure = (): string => boxes.map((box) => `${box.clientWidth}×${box.clientHeight}`).join();
    const fitted = measure();
    const observer = new ResizeObserver(() => measure() !== fitted && setResizes((before) => before + 1));
    for (const box of boxes) observer.observe(box);
    return () => observer.disconnect();
  }, [list, key, count, isTrial, limit]);
  return { count, isTrial };
}

const listEntries = (items: readonly LegendItem[]): ReactNode[] =>
  items.map((item, i) => (
    <li key={`${i} ${item.mark}`} title={item.help}>
      <Swatch item={item} />
      <EntryLabel label={item.label} />
    </li>
  ));

/** Where its height is limited, as on a phone, whatever does not fit joins the folded entries. */
export const Legend = memo(function LegendList(props: LegendProps): ReactNode {
  const { items, note, hint, folded = [] } = props;
  const [list, setList] = useState<HTMLElement | null>(null);
  const remarks = [
    hint && (
      <li key="hint" className="viz-legend-hint">
        {hint}
      </li>
    ),
    note && (
      <li key="note" className="muted">
        {note}
      </li>
    ),
  ].filter(Boolean);
  const total = items.length + remarks.length;
  const content = JSON.stringify([items.map(({ label }) => label), note, hint, folded.length]);
  const { count, isTrial } = useOverflow(list, content, total);
  const fitting = total - count;
  if (total + folded.length === 0) return null;
  const rest = [...items.slice(fitting), ...folded];
  const fittingRemarks = Math.max(0, fitting - items.length);
  const hasMenu = rest.length > 0 || count > 0;
  return (
    <ul ref={setList} className="viz-legend" aria-label="Legend">
      {listEntries(items.slice(0, fitting))}
      {/* It outlasts a trial, or else it would close and lose the focus whenever an entry comes or goes. */}
      {(hasMenu || isTrial) && (
        <li style={hasMenu ? undefined : { display: 'none' }}>
          <Menu label={rest.length > 0 ? `${rest.length} more` : 'Note'} className="link">
            <ul className="viz-legend" aria-label="Legend">
              {listEntries(rest)}
              {remarks.slice(fittingRemarks)}
            </ul>
          </Menu>
        </li>
      )}
      {remarks.slice(0, fittingRemarks)}
    </ul>
  );
}, equalByValue);
