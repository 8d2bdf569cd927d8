import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import { originalOf } from '../../../content/documents/exampleLink.ts';
import { runDifferences } from './differences.ts';
import { withSliderLabel } from './markers.ts';
import type { Catalog } from './parameters.ts';

/**
 * For each pinned run, the changes that it has taken over from the current run since it got its name, which
 * the name therefore does not mention. `opened` is the document as it was opened.
 */
export function followedChanges(
  catalog: Catalog,
  document: PlaygroundDocument,
  opened: PlaygroundDocument,
): string[][] {
  const example = originalOf(document);
  const originals = [opened, ...opened.pinned];
  // A link to a changed example holds only the result, but the example still shows what the names meant.
  if (example && example.pinned.length === opened.pinned.length)
    originals.unshift(example, ...example.pinned);
  return document.pinned.map((run) => {
    const original = originals.find(({ label }) => label === run.label);
    if (!run.linked || run.label === undefined || !original) return [];
    const texts = runDifferences(catalog, run, original)
      .filter(({ path }) => path !== 'seed')
      .map(({ path, text }) => withSliderLabel(text, { path }, document.display));
    return [...new Set(texts)];
  });
}
