import { loadJson, loadLink } from '../../content/documents/load.ts';
import { loadLessonFile, loadPackedLesson } from '../../content/lessons/load.ts';
import { chooseDemo } from './chooseDemo.ts';
import { chooseModule, swapModule } from './chooseModule.ts';
import { withCurrentNames } from './currentNames.ts';
import { openFile, readPastedText } from './openFile.ts';
import { previewFile } from './previewFile.ts';
import { trialRun } from './trialRun.ts';

/**
 * The editor worker's interface: it reads links and files, and changes a scenario's modules. Pages use
 * `callEditor`.
 */
export const editor = {
  chooseDemo,
  chooseModule,
  loadJson,
  loadLessonFile,
  loadPackedLesson,
  loadLink: (link: string) => withCurrentNames(loadLink(link)),
  openFile,
  previewFile,
  readPastedText,
  swapModule,
  trialRun,
};

export type Editor = typeof editor;
