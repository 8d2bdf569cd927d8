import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import type { QuestionView } from '../../content/documents/questionLink.ts';
import type { QuestionModel } from './store/model.ts';
import { playgroundDocument } from './store/runDocument.ts';
import { navigate } from '../common/store/route.ts';
import { capitalize } from '../common/format.ts';
import { useShortcuts } from '../common/controls/useShortcuts.ts';
import { Menu } from '../common/Menu.tsx';
import { MenuItem } from '../common/MenuItems.tsx';
import type { SlotRefs } from '../common/useSlots.ts';
import { ExportGroup, type ViewMenuSlots } from '../common/ViewMenuItems.tsx';
import { useQuestion } from './context.ts';
import { useIsNarrow } from './QuestionFrame.tsx';

const dialogs = [
  { panel: 'data', label: 'Data table' },
  { panel: 'remedies', label: 'Mitigations' },
  { panel: 'evidence', label: 'Validation' },
] as const;

async function openInPlayground(model: QuestionModel): Promise<void> {
  const { encodeLink } = await import('../../content/documents/link.ts');
  navigate(encodeLink(await playgroundDocument(model.state)));
}

interface ToolbarProps {
  views: readonly QuestionView[];
  view: QuestionView;
  hasDialogs: boolean;
  shortcuts: boolean;
  slotRefs: SlotRefs<keyof ViewMenuSlots>;
  /** Shown before the menu. */
  children: ReactNode;
}

/** A question's Run, Curve and Map tabs, its View menu, and the button that opens it in the Playground. */
export function Toolbar({ views, view, hasDialogs, shortcuts, slotRefs, children }: ToolbarProps): ReactNode {
  const { pictures, settings, exports } = slotRefs;
  const [, model] = useQuestion();
  const isNarrow = useIsNarrow();
  // The keys 1, 2 and 3 choose a tab.
  const tabKeys = Object.fromEntries(
    views.map((name, index) => [index + 1, () => model.update({ view: name })]),
  );
  useShortcuts(shortcuts ? tabKeys : {});
  const open = () => openInPlayground(model).catch((error: Error) => model.update({ notice: error.message }));
  const rows = (
    <>
      <div className="menu-section" ref={pictures} />
      <div className="menu-section" ref={settings} />
      <div className="menu-section">
        {hasDialogs &&
          dialogs.map(({ panel, label }) => (
            <MenuItem key={panel} label={label} onSelect={() => model.update({ panel })} />
          ))}
        {isNarrow && <MenuItem label="Open in Playground" onSelect={() => void open()} />}
        <ExportGroup slotRef={exports} />
      </div>
    </>
  );
  return (
    <>
      <div className="segments" role="group" aria-label="View">
        {views.map((name) => (
          <button
            key={name}
            type="button"
            aria-pressed={name === view}
            onClick={() => model.update({ view: name })}
          >
            {capitalize(name)}
          </button>
        ))}
      </div>
      <div className="question-actions">
        {children}
        <Menu
          label={
            <>
              View <ChevronDown />
            </>
          }
          className="text-button"
          rows={rows}
        />
        {!isNarrow && (
          <button type="button" className="text-button" onClick={() => void open()}>
            Open in Playground
          </button>
        )}
      </div>
    </>
  );
}
