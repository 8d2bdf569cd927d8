import * as all from './all.ts';
import { receiveExamples } from './arrived.ts';
import { chapterIds, type Example } from './example.ts';

const LAST = Number.MAX_SAFE_INTEGER;

function compareListings({ listing: a }: Example, { listing: b }: Example): number {
  const chapterIndex = ({ chapter }: Example['listing']): number =>
    chapter ? chapterIds.indexOf(chapter) : -1;
  return (
    chapterIndex(a) - chapterIndex(b) ||
    (a.card ?? LAST) - (b.card ?? LAST) ||
    (a.more ?? LAST) - (b.more ?? LAST)
  );
}

/** In the order of the Examples page. */
export const examples: readonly Example[] = Object.values(all).flat().sort(compareListings);

receiveExamples(examples);

export { defaultExample } from './arrived.ts';
