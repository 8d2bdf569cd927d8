/** Lets other views query a Playground's code editor without importing it, since its code is loaded on demand. */
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import type { Program } from '../../../engine/contract/program.ts';
import type { PlaygroundController } from './controller.ts';

interface OpenedEditor {
  readonly isReplaying: boolean;
  readonly unrunProgram: Program | undefined;
}

/** The Code tabs that have been opened, by their Playground. */
export const editors = new WeakMap<PlaygroundController, OpenedEditor>();

export const isShowingCounterexample = (controller: PlaygroundController): boolean =>
  editors.get(controller)?.isReplaying ?? false;

/** The document as it is saved or shared: with the edits in the Code tab that are not running. */
export function withUnrunProgram(
  controller: PlaygroundController,
  document: PlaygroundDocument,
): PlaygroundDocument {
  const unrunProgram = editors.get(controller)?.unrunProgram;
  return unrunProgram ? { ...document, view: { ...document.view, unrunProgram } } : document;
}
