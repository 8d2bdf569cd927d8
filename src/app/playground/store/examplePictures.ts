import type { PlaygroundDocument, ViewName, ViewSettings } from '../../../content/schema/document.ts';
import type { Catalog } from '../../../document/parameters.ts';
import { comparedPicture } from '../../../document/presentation.ts';
import { mainView, viewForChoice } from './views.ts';

interface ExamplePicture {
  label: string;
  isShown: boolean;
  /** The settings that show it. */
  view: Partial<ViewSettings>;
}

/** The pictures that the document names, such as Live and Summary, as far as they are on offer. */
export function listExamplePictures(
  catalog: Catalog,
  document: PlaygroundDocument,
  offered: readonly ViewName[],
): ExamplePicture[] {
  const main = mainView(catalog, document, offered);
  const shown = main === 'compare' ? comparedPicture(catalog, document) : main;
  return (document.display?.pictures ?? [])
    .filter(({ picture }) => offered.includes(picture))
    .map(({ label, picture, panel }) => ({
      label,
      isShown: picture === shown && (picture === 'network' || panel === document.view.panel),
      view: { compared: undefined, ...viewForChoice(picture, catalog, document, offered), panel },
    }));
}
