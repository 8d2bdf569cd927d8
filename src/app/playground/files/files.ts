/** The Playground's Save and Open commands. */
import { encodeFile } from '../../../document/links/savedFile.ts';
import { headingOf } from '../../../document/presentation.ts';
import type { PlaygroundController } from '../store/controller.ts';
import { showError } from '../../common/store/errors.ts';
import { openInPlayground } from '../../common/store/handover.ts';
import { trackOpening } from '../../common/store/openingFile.ts';
import { withUnrunProgram } from '../store/codeEditors.ts';
import { chooseFile } from '../../common/chooseFile.ts';
import { downloadFile, fileNameOf } from '../../common/download.ts';

/** A change that is under way is applied first, so that the file contains it. */
export function saveDocument(controller: PlaygroundController): void {
  controller.afterEdits(() => {
    const { catalog, document } = controller.state;
    const name = fileNameOf(headingOf(catalog, document).title);
    downloadFile(`${name}.json`, 'application/json', encodeFile(withUnrunProgram(controller, document)));
  });
}

/** Opens a file, as the value of parameter `path` if given. */
export async function importFile(controller: PlaygroundController, file: File, path?: string): Promise<void> {
  const open = async (): Promise<void> =>
    (await import('./store/importing.ts')).openFile(controller, file, path);
  await trackOpening(file, open, () => openInPlayground(file));
}

/** Shows the browser's file picker and imports the chosen file. */
export function pickFile(controller: PlaygroundController, path?: string): void {
  chooseFile((file) => void importFile(controller, file, path).catch(showError));
}
