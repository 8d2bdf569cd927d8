import { createContext, type ReactNode, type Ref, use } from 'react';
import { createPortal } from 'react-dom';
import type { PageCommand } from './commands.ts';
import { MenuGroup, MenuItem } from './MenuItems.tsx';

/** The parts of the View menu that pictures and tabs fill. */
export type ViewMenuSlots = Record<'settings' | 'exports', HTMLElement | null>;

export const emptyViewMenu: ViewMenuSlots = { settings: null, exports: null };

/** Null where there is no View menu. */
export const ViewMenuContext = createContext<ViewMenuSlots | null>(null);

interface ViewMenuItemsProps {
  slot?: keyof ViewMenuSlots;
  children: ReactNode;
}

/** Adds rows to the View menu, if there is one. */
export function ViewMenuItems({ slot = 'settings', children }: ViewMenuItemsProps): ReactNode {
  const target = use(ViewMenuContext)?.[slot];
  return target && createPortal(children, target);
}

interface ViewActionProps extends Omit<PageCommand, 'run'> {
  /** The style of the button that it is where there is no View menu. */
  className: string;
  onSelect(): void;
}

/** A row of the View menu. Present has no such menu, and shows a button in place. */
export function ViewAction({ className, onSelect, ...text }: ViewActionProps): ReactNode {
  return use(ViewMenuContext) ? (
    <ViewMenuItems>
      <MenuItem {...text} onSelect={onSelect} />
    </ViewMenuItems>
  ) : (
    <button type="button" className={className} onClick={onSelect}>
      {text.label}
    </button>
  );
}

/** The row under which every figure on the screen lists its formats, after its own `children`. */
export function ExportGroup(props: { slotRef: Ref<HTMLDivElement>; children?: ReactNode }): ReactNode {
  const { slotRef, children } = props;
  return (
    <MenuGroup label="Export" keywords="download, image, SVG, PNG, CSV, record video">
      {children}
      <div ref={slotRef} />
    </MenuGroup>
  );
}
