/** How long a document's runs last. It follows from the document alone, so a link lasts as long as its sender's run. */
import type { PlaygroundDocument } from '../content/schema/document.ts';

/** `seconds`, doubled until the last command of every run lies before it. */
export function coverCommands(seconds: number, document: PlaygroundDocument): number {
  const last = Math.max(...[document, ...document.pinned].map(({ commands }) => commands.at(-1)?.time ?? 0));
  return last < seconds ? seconds : seconds * 2 ** (1 + Math.floor(Math.log2(last / seconds)));
}

/** Infinity if the document names no duration. Curves keep `view.duration`, because they leave out the actions. */
export const durationOf = (document: PlaygroundDocument): number =>
  coverCommands(document.view.duration ?? Infinity, document);
