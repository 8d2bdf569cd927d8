/** The Playground's Save and Open commands. */
import { encodeFile } from '../../../document/links/savedFile.ts';
import { headingOf } from '../../../document/presentation.ts';
import type { PlaygroundController } from '../store/controller.ts';
import { showError } from '../../common/store/errors.ts';
import { showNotice } from '../../common/store/notices.ts';
import { editors } from '../store/codeEditors.ts';
import { chooseFile } from '../../common/chooseFile.ts';
import { downloadFile, fileNameOf } from '../../common/download.ts';

function downloadDocument({ state: { catalog, document } }: PlaygroundController): void {
  downloadFile(
    `${fileNameOf(headingOf(catalog, document).title)}.json`,
    'application/json',
    encodeFile(document),
  );
}

/** A change that is under way and edits in the Code tab are applied first, so that the file contains them. */
export function saveDocument(controller: PlaygroundController): void {
  controller.afterEdits(() => saveWithProgram(controller));
}

function saveWithProgram(controller: PlaygroundController): void {
  const editor = editors.get(controller);
  const source = editor?.unrunSource ?? null;
  if (!editor || source === null) return downloadDocument(controller);
  editor.runEdits().then((isRunning) => {
    downloadDocument(controller);
    if (isRunning) return;
    showNotice({
      id: 'unsaved-program',
      text: 'The saved file does not contain your edits in the Code tab, because they are not running.',
      action: {
        label: 'Download the program',
        run: () => downloadFile('program.js', 'text/javascript', source),
      },
    });
  }, showError);
}

/** Opens a file, as the value of parameter `path` if given. */
export async function importFile(controller: PlaygroundController, file: File, path?: string): Promise<void> {
  const { openFile } = await import('./store/importing.ts');
  await openFile(controller, file, path);
}

/** Shows the browser's file picker and imports the chosen file. */
export function pickFile(controller: PlaygroundController, path?: string): void {
  chooseFile((file) => void importFile(controller, file, path).catch(showError));
}
