import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { originalOf } from '../../../../document/links/exampleLink.ts';
import { commandsWithout } from '../../../../document/differences.ts';
import type { PlaygroundController } from '../../store/controller.ts';

/** The moment of a playing run's slide. An example's own moment must not come before something that the user did. */
export function chooseMoment(document: PlaygroundDocument, now: number, horizon: number): number {
  const { stillAt } = document.display ?? {};
  if (stillAt === undefined || stillAt > horizon) return now;
  const actions = commandsWithout(document.commands, originalOf(document)?.commands ?? []);
  return actions.some(({ time }) => time >= stillAt) ? now : stillAt;
}

export interface Still {
  /** Whether every run has its state at the moment. The clock's status does not tell that after a rewind. */
  hasArrived: boolean;
  playOn(): void;
}

/** Brings playing runs to the slide's moment, and leaves paused ones where they are. */
export function holdStill(controller: PlaygroundController): Still {
  const { clock, replay, store } = controller;
  const { document, horizon, isHolding, opened } = controller.state;
  const { time } = clock;
  // The pause between two showings of an example is not the user's.
  const isPlaying = clock.status.getState().playing || isHolding;
  function playOn(): void {
    store.setState({ isPosing: false });
    if (!isPlaying || controller.state.opened !== opened) return;
    if (isHolding) return replay.start(document.view.start ?? 0);
    void clock.seek(time);
    clock.play();
  }
  const still = { hasArrived: false, playOn };
  store.setState({ isPosing: true });
  clock.pause();
  void clock.seek(isPlaying ? chooseMoment(document, time, horizon) : time).finally(() => {
    still.hasArrived = true;
    // The status was last published just before, so those who wait for the still must hear again.
    clock.tick(0);
  });
  return still;
}
