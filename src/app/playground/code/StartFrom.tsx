import { ChevronDown } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { programFamilies } from '../../../engine/contract/program.ts';
import { blankStarter, starters } from '../../../programs/starters.ts';
import { type Draft, draftStore, recentDrafts } from './store/drafts.ts';
import { Menu } from '../../common/Menu.tsx';
import { useCodeEditor } from './useCodeEditor.ts';

const groupLabels = { protocol: 'Protocols', learner: 'Learners', architecture: 'Teams' };

function describeDraft({ source, savedAt }: Draft): string {
  // Finds the program's declared name, as in `name: 'Gossip'`.
  const name = /\bname: ?['"]([^'"]{1,40})/.exec(source)?.[1] ?? 'Program';
  return `${name}, ${new Date(savedAt).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' })}`;
}

function Choices(): ReactNode {
  const editor = useCodeEditor();
  const drafts = recentDrafts(useStore(draftStore));
  return (
    <div className="code-menu">
      {programFamilies.map((family) => (
        <Fragment key={family}>
          <b>{groupLabels[family]}</b>
          {[blankStarter, ...starters]
            .filter((starter) => starter.family === family)
            .map((starter) => (
              <button
                key={starter.id}
                type="button"
                className="menu-item"
                onClick={() => editor.startFrom(starter)}
              >
                {starter.label}
              </button>
            ))}
        </Fragment>
      ))}
      <b>Lesson</b>
      <a className="menu-item" href="#lessons/programming">
        Six exercises…
      </a>
      {drafts.length > 0 && <b>Your drafts</b>}
      {drafts.map(([id, draft]) => (
        <button key={id} type="button" className="menu-item" onClick={() => editor.openDraft(id, draft)}>
          {describeDraft(draft)}
        </button>
      ))}
    </div>
  );
}

/** The Code tab's menu of starter programs and saved drafts. */
export function StartFrom(): ReactNode {
  return (
    <Menu
      label={
        <>
          Start from <ChevronDown />
        </>
      }
    >
      <Choices />
    </Menu>
  );
}
