import type { ReactNode } from 'react';
import { chooseFile } from '../common/chooseFile.ts';
import { MainMenuItems } from '../common/HeaderActions.tsx';
import { MenuItem } from '../common/MenuItems.tsx';
import { showError } from '../common/store/errors.ts';
import { openInPlayground } from '../common/store/handover.ts';
import { navigate } from '../common/store/route.ts';

export async function openBlank(): Promise<void> {
  const { encodeLink } = await import('../../document/links/link.ts');
  const { blankDocument } = await import('../../document/presentation.ts');
  navigate(encodeLink(blankDocument));
}

/** The main menu's ways into the Playground without an example. */
export function StartItems(): ReactNode {
  return (
    <MainMenuItems>
      <MenuItem label="New scenario" keywords="blank" onSelect={() => void openBlank().catch(showError)} />
      <MenuItem
        label="Open"
        help="Open a saved scenario, graph, data table, job shop or task list"
        keywords="file, import, load"
        onSelect={() => chooseFile(openInPlayground)}
      />
    </MainMenuItems>
  );
}
