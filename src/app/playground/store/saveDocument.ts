import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { encodeFile } from '../../../document/links/savedFile.ts';
import { headingOf } from '../../../document/presentation.ts';
import { downloadFile, fileNameOf } from '../../common/download.ts';
import { withUnrunProgram } from './codeEditors.ts';
import type { PlaygroundController } from './controller.ts';

export const downloadDocument = (title: string, document: PlaygroundDocument): void =>
  downloadFile(`${fileNameOf(title)}.json`, 'application/json', encodeFile(document));

/** A change that is under way is applied first, so that the file contains it. */
export function saveDocument(controller: PlaygroundController): void {
  controller.afterEdits(() => {
    const { catalog, document } = controller.state;
    downloadDocument(headingOf(catalog, document).title, withUnrunProgram(controller, document));
  });
}
