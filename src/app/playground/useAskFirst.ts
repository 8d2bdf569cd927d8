import { useEffect } from 'react';
import { useStore } from 'zustand';
import { canAsk } from '../../document/asking.ts';
import { askFirstStore, asksFirst } from '../common/store/askFirst.ts';
import { hideAnswer, showAnswer } from './store/asking.ts';
import type { PlaygroundController } from './store/controller.ts';
import { isAnswerHidden } from './store/state.ts';

/** Makes the run on screen follow the switch Ask first, and offers Ask again once its answer is shown. */
export function useAskFirst(controller: PlaygroundController): void {
  useEffect(
    () =>
      askFirstStore.subscribe(({ isOn }, previous) => {
        if (isOn && !previous.isOn) hideAnswer(controller);
        if (!isOn && controller.state.isAsking) showAnswer(controller);
      }),
    [controller],
  );
  const isOn = useStore(askFirstStore, asksFirst);
  const showsAnswer = useStore(
    controller.store,
    (state) =>
      isOn && state.session !== null && !isAnswerHidden(state) && canAsk(state.catalog, state.document),
  );
  useEffect(() => {
    if (!showsAnswer) return undefined;
    askFirstStore.setState({ askAgain: () => hideAnswer(controller) });
    return () => askFirstStore.setState({ askAgain: undefined });
  }, [controller, showsAnswer]);
}
