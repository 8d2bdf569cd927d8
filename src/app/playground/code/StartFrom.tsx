import { ChevronDown } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { programFamilies } from '../../../engine/contract/program.ts';
import { blankStarter, starters } from '../../../programs/starters.ts';
import { itemStore } from '../../common/store/work/items.ts';
import { draftStore, programWork } from './store/drafts.ts';
import { Menu } from '../../common/Menu.tsx';
import { useCodeEditor } from './useCodeEditor.ts';

const groupLabels = { protocol: 'Protocols', learner: 'Learners', architecture: 'Teams' };

function Choices(): ReactNode {
  const editor = useCodeEditor();
  const bodies = useStore(draftStore);
  const drafts = programWork.list(useStore(itemStore)).flatMap(({ item: { id, owner }, title }) => {
    const draft = bodies.get(id);
    return draft && owner === undefined ? [{ id, title, draft }] : [];
  });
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
      {drafts.map(({ id, title, draft }) => (
        <button key={id} type="button" className="menu-item" onClick={() => editor.openDraft(id, draft)}>
          {title}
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
