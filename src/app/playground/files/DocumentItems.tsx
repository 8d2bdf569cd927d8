import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { MainMenuItems } from '../../common/HeaderActions.tsx';
import { MenuItem } from '../../common/MenuItems.tsx';
import { showError } from '../../common/store/errors.ts';
import { pickFile } from './files.ts';
import { saveDocument } from '../store/saveDocument.ts';
import type { PlaygroundController } from '../store/controller.ts';
import { blankDocument } from '../../../document/presentation.ts';

/** New, Open and Save, in the main menu. */
export function DocumentItems({ controller }: { controller: PlaygroundController }): ReactNode {
  const lastImport = useStore(controller.store, (state) => state.lastImport);
  return (
    <MainMenuItems>
      <MenuItem
        label="New scenario"
        keywords="blank"
        onSelect={() => void controller.open(blankDocument).catch(showError)}
      />
      <MenuItem
        label="Open"
        help="Open a saved scenario, graph, data table, job shop or task list"
        keywords="file, import, load"
        onSelect={() => pickFile(controller)}
      />
      <MenuItem
        label="Save"
        help="Download the scenario, its commands and the compared runs"
        keywords="file, download"
        onSelect={() => saveDocument(controller)}
      />
      {lastImport && (
        <MenuItem
          label="Import options…"
          help={lastImport.file.name}
          onSelect={() => controller.store.setState({ importRequest: lastImport })}
        />
      )}
    </MainMenuItems>
  );
}
