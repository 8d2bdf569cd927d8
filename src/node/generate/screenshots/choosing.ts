/** Opens modules' demos as the page does, without a browser. */
import { prepareDemo } from '../../../app/playground/controls/store/demos.ts';
import { blankDocument } from '../../../document/presentation.ts';
import { initialState, type PlaygroundState } from '../../../app/playground/store/state.ts';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import type { DemoFamily } from '../../../engine/contract/demo.ts';
import { chooseDemo } from '../../../worker/playground/chooseDemo.ts';
import { trialRun } from '../../../worker/playground/trialRun.ts';
import { catalog } from '../demos.ts';

export const stateOf = (document: PlaygroundDocument = blankDocument): PlaygroundState => ({
  ...initialState,
  catalog,
  document,
  opened: document,
});

/** The Playground's state after the user has chosen a module. */
export async function afterChoosing(
  state: PlaygroundState,
  family: DemoFamily,
  id: string,
): Promise<PlaygroundState> {
  const { document, options } = await prepareDemo(state, family, id, { chooseDemo, trialRun });
  return { ...state, ...options.origin, document, report: options.report ?? null };
}
