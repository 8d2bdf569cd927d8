/** Opens links and files, which the editor worker reads. */
import type { LoadedDocument } from '../../../content/documents/document.ts';
import { findExample } from '../../../content/documents/exampleLink.ts';
import { splitFragment } from '../../../content/documents/fragment.ts';
import { textReference } from '../../../content/documents/longTexts.ts';
import { containsProgram } from '../../../engine/contract/program.ts';
import { CODE_NOTICE } from '../../../programs/limits.ts';
import { pendingNoteStore } from '../../common/store/handover.ts';
import type { PlaygroundController } from './controller.ts';
import { callEditor } from './editorClient.ts';
import type { Report } from './state.ts';
import { readStoredDocument } from './storedDocuments.ts';

/** Waits for a result, which is null if the user has asked for something else meanwhile. */
export async function awaitLatest<T>(controller: PlaygroundController, work: Promise<T>): Promise<T | null> {
  const signal = controller.beginRequest();
  controller.store.setState({ loading: true });
  try {
    const result = await work;
    return signal.aborted ? null : result;
  } finally {
    if (!signal.aborted) controller.store.setState({ loading: false });
  }
}

export function openLoaded(
  controller: PlaygroundController,
  { document, notices, question }: LoadedDocument,
  title?: string,
): Promise<void> {
  const lines = containsProgram(document) ? [CODE_NOTICE, ...notices] : notices;
  const report: Report = { title, lines };
  if (question && !question.edited) {
    // Registers the long texts, which the question's link only refers to.
    for (const text of question.texts) textReference(text);
    report.link = { label: 'Open as a question', hash: question.link };
  }
  return controller.open(document, { report: title || lines.length > 0 ? report : null });
}

/** Opens an example, a link of any release, or a document stored in this browser. */
export async function openLink(controller: PlaygroundController, link: string): Promise<void> {
  const storedId = splitFragment(link).query?.get('stored');
  const example = storedId ? undefined : findExample(link);
  if (example) return controller.open(example.document);
  const work = callEditor(async (editor) =>
    storedId ? editor.loadJson(await readStoredDocument(storedId)) : editor.loadLink(link),
  );
  const loaded = await awaitLatest(controller, work);
  if (!loaded) return;
  await openLoaded(controller, loaded);
  const note = pendingNoteStore.getState();
  if (note?.hash === link) controller.store.setState({ report: note.report });
}
