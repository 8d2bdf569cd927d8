/** The Playground's Open command. */
import type { PlaygroundController } from '../store/controller.ts';
import { showError } from '../../common/store/errors.ts';
import { openInPlayground } from '../../common/store/handover.ts';
import { trackOpening } from '../../common/store/openingFile.ts';
import { chooseFile } from '../../common/chooseFile.ts';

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
