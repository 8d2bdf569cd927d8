import type { ReactNode } from 'react';
import { focusMainView } from '../../common/focus.ts';
import { useController } from '../context.ts';
import { openingOf } from '../store/offScreen.ts';
import { playsWhenOpened } from '../store/playhead.ts';
import './result.css';

/** Takes the headline's place while the document hides its answer. */
export function ShowAnswer(): ReactNode {
  const controller = useController();
  function show(): void {
    // The pressed button goes.
    focusMainView();
    controller.setView({ hidesAnswer: undefined });
    controller.afterEdits(() => {
      const { clock, state } = controller;
      const { document, session } = state;
      if (session && clock.time === 0) void clock.seek(openingOf(document, session));
      if (playsWhenOpened(document.view)) clock.play();
    });
  }
  return (
    <p className="playground-show-answer">
      <button type="button" className="button primary" onClick={show}>
        Show the answer
      </button>
    </p>
  );
}
