/** Vite replaces this file by its value (`tools/describeCatalog.ts`). Only a slide needs it, so it loads apart from the menus. */
import { catalog, sections } from '../engine/catalog.ts';

/** What each module implements, by its family and its id: "protocol gossip". */
const moduleSources: Record<string, string | undefined> = Object.fromEntries(
  sections.flatMap(({ family }) =>
    [...catalog[family].values()].map(({ id, source }) => [`${family} ${id}`, source]),
  ),
);

export default moduleSources;
