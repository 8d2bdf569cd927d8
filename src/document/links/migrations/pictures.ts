/** A document names a picture by its title. This replaces the titles that pictures once had. */
import type { PlaygroundDocument } from '../../../content/schema/document.ts';

const RENAMED_PICTURES = new Map([
  ['First 12 workers', 'Workers'],
  ['Share of agents', 'Agents by strategy'],
  ['Latest match of each kind', 'Sample matches'],
  ['Game tree', 'Choice of game'],
  ['Two versions of entry 2', 'Logs by term'],
]);

function renamePanel<Owner extends { panel?: string }>(owner: Owner): Owner {
  const panel = RENAMED_PICTURES.get(owner.panel ?? '');
  return panel ? { ...owner, panel } : owner;
}

export function withPresentPictures(document: PlaygroundDocument): PlaygroundDocument {
  const { view, display } = document;
  return {
    ...document,
    view: renamePanel(view),
    ...(display?.pictures && { display: { ...display, pictures: display.pictures.map(renamePanel) } }),
  };
}
