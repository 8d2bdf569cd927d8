import { ChevronDown } from 'lucide-react';
import { type ReactNode, use } from 'react';
import { type MessageStyle, messageLegendItem } from '../network/draw/messageStyles.ts';
import { Swatch } from '../drawing/Legend.tsx';
import { usePalette } from '../drawing/usePalette.ts';
import { Menu } from '../../common/Menu.tsx';
import { MenuGroup } from '../../common/MenuItems.tsx';
import { ViewMenuContext, ViewMenuItems } from '../../common/ViewMenuItems.tsx';

interface MessageFilterProps {
  styles: readonly MessageStyle[];
  hidden: ReadonlySet<string>;
  onChange(hidden: ReadonlySet<string>): void;
}

/** Checkboxes that hide message types, by label, in a sequence diagram. They go in the View menu if there is one. */
export function MessageFilter({ styles, hidden, onChange }: MessageFilterProps): ReactNode {
  const palette = usePalette();
  if (styles.length === 0) return null;
  const shown = styles.filter(({ label }) => !hidden.has(label)).length;
  const toggle = (label: string): void => {
    const next = new Set(hidden);
    if (!next.delete(label)) next.add(label);
    onChange(next);
  };
  const summary = shown === styles.length ? 'all' : `${shown} of ${styles.length} types`;
  const options = styles.map((style) => (
    <label className="viz-option" key={style.label}>
      <input type="checkbox" checked={!hidden.has(style.label)} onChange={() => toggle(style.label)} />
      <Swatch item={messageLegendItem(style, palette)} />
      {style.label}
    </label>
  ));
  if (use(ViewMenuContext))
    return (
      <ViewMenuItems>
        <MenuGroup label={`Messages: ${summary}`} keywords="filter, hide">
          {options}
        </MenuGroup>
      </ViewMenuItems>
    );
  return (
    <Menu
      className="viz-button"
      label={
        <>
          Messages: {summary} <ChevronDown size="1em" aria-hidden="true" />
        </>
      }
    >
      {options}
    </Menu>
  );
}
