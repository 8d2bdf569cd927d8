import type { PlaygroundDocument, ViewName, ViewSettings } from '../../../content/documents/document.ts';
import type { Catalog } from './parameters.ts';
import { comparedPicture, exampleOf } from './presentation.ts';
import { mainView, viewForChoice } from './views.ts';

interface ExamplePicture {
  label: string;
  isShown: boolean;
  /** The settings that show it. */
  view: Partial<ViewSettings>;
}

/** Live and Summary, if the document's example has them, as far as they are on offer. */
export function listExamplePictures(
  catalog: Catalog,
  document: PlaygroundDocument,
  offered: readonly ViewName[],
): ExamplePicture[] {
  const example = exampleOf(document);
  if (!example?.summaryView) return [];
  const opening = example.document.view;
  const live = (opening.compared ?? opening.main) === 'environment' ? 'environment' : 'network';
  const main = mainView(catalog, document, offered);
  const shown = main === 'compare' ? comparedPicture(catalog, document) : main;
  const pictures = [
    { label: 'Live', picture: live, panel: opening.panel },
    { label: 'Summary', picture: 'environment', panel: example.summaryView.panel ?? opening.panel },
  ] as const;
  return pictures
    .filter(({ picture }) => offered.includes(picture))
    .map(({ label, picture, panel }) => ({
      label,
      isShown: picture === shown && (picture === 'network' || panel === document.view.panel),
      view: { compared: undefined, ...viewForChoice(picture, catalog, document, offered), panel },
    }));
}
