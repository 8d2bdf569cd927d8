/** Hides the answer until the audience has guessed, and shows it. */
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import type { Catalog } from '../../../document/parameters.ts';
import { hasSteps, showsTableAlone } from '../../../document/presentation.ts';
import { ownCommands } from '../../../document/settle.ts';
import type { PlaygroundController } from './controller.ts';
import { openingOf } from './offScreen.ts';
import { playsWhenOpened } from './playhead.ts';
import { chooseStill } from './runStart.ts';

/** Your system and measured results are no demonstrations, so Ask first leaves them alone. */
export const canAsk = (catalog: Catalog, document: PlaygroundDocument): boolean =>
  !hasSteps(catalog, document.scenario) && !showsTableAlone(document) && !document.view.studies;

/**
 * Where a run waits for the guess, in place of `time`: at its start, where the picture shows no result. Values that were
 * set during the run hold only from then on, so such a run waits at the last of those changes.
 */
export const findAskingTime = (document: PlaygroundDocument, time: number): number =>
  ownCommands(document).findLast((one) => one.do === 'set' && one.time <= time)?.time ?? 0;

export function hideAnswer(controller: PlaygroundController): void {
  controller.afterEdits(() => {
    const { clock, store } = controller;
    const { catalog, document, session } = controller.state;
    if (!session || !canAsk(catalog, document)) return;
    store.setState({ isAsking: true, isHolding: false });
    controller.select(null);
    clock.pause();
    void clock.seek(findAskingTime(document, clock.time));
  });
}

/** The run then goes on as if it had just been opened. */
export function showAnswer(controller: PlaygroundController): void {
  controller.store.setState({ isAsking: false });
  if (controller.state.document.view.hidesAnswer) controller.setView({ hidesAnswer: undefined });
  controller.afterEdits(() => {
    const { clock, state } = controller;
    const { document, session } = state;
    if (!session) return;
    const { view } = document;
    if (clock.time === 0)
      void clock.seek(view.time ?? chooseStill(document, 0, {}) ?? openingOf(document, session));
    if (playsWhenOpened(view)) clock.play();
  });
}
