import { Pencil } from 'lucide-react';
import type { ReactNode } from 'react';
import { Lazy } from '../../common/Lazy.tsx';
import { Menu } from '../../common/Menu.tsx';
import { useEditedRun, usePlayground } from '../context.ts';

const loadRunMenu = async () => (await import('./PinnedRuns.tsx')).RunMenu;

interface RunHeadingProps {
  /** 0 is the current run. */
  run: number;
  name: string;
  note?: string;
  editable: boolean;
}

/** A compared run's name, which opens its menu. A pencil marks the linked run whose own settings the controls show. */
export function RunHeading({ run, name, note, editable }: RunHeadingProps): ReactNode {
  const isCompared = usePlayground('document').pinned.length > 0;
  const isEdited = useEditedRun() === run && run > 0;
  const label = isEdited ? (
    <>
      {name} <Pencil role="img" aria-label="being edited" />
    </>
  ) : (
    name
  );
  return (
    <h2 className="playground-run-name" title={note}>
      {editable && isCompared ? (
        <Menu label={label} className="text-button">
          <Lazy load={loadRunMenu} props={{ run }} />
        </Menu>
      ) : (
        name
      )}
    </h2>
  );
}
