/** A program is one item of Your work. Its scenario is stored under the same id, so it never changes another item. */
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { ownTextsOf } from '../../../../document/revise.ts';
import { findItem } from '../../../common/store/work/items.ts';
import { bodyOf, givenTitleOf, scenarioWork } from '../../store/scenarioWork.ts';
import type { PlaygroundState, Work } from '../../store/state.ts';

/** A document and its work once they belong to a program. The title of another item stays with that item. */
export function asProgramsOwn(
  state: PlaygroundState,
  id: string,
  document = state.document,
): { document: PlaygroundDocument; work: Work } {
  const { itemId } = state.work;
  const { title: _title, about: _about, ...untitled } = document.view;
  const texts = itemId === undefined || itemId === id ? ownTextsOf(state.document.view) : {};
  const title = givenTitleOf(id);
  return {
    document: { ...document, view: { ...untitled, ...texts, ...(title && { title }), main: 'code' } },
    // A starter that has not been edited is not the user's work yet.
    work: itemId === id ? state.work : { itemId: id, isBrought: findItem('program', id) !== undefined },
  };
}

/** Stores the scenario on screen as that of a program which has none yet. */
export function keepScenarioOf(state: PlaygroundState, id: string): void {
  if (!findItem('scenario', id)) scenarioWork.save(id, bodyOf(asProgramsOwn(state, id).document));
}
