import type { StoreApi } from 'zustand';
import type { PlaygroundDocument, ViewSettings } from '../../../content/schema/document.ts';
import { withAnswerAsIn } from '../../../document/presentation.ts';
import { hasReturnedTo, outdatesHeadline } from '../../../document/settle.ts';
import { showError } from '../../common/store/errors.ts';
import { dismissNotice, showNotice } from '../../common/store/notices.ts';
import type { OpenOptions } from './edit.ts';
import { isAnswerHidden, type PlaygroundState } from './state.ts';

interface Playground {
  store: StoreApi<PlaygroundState>;
  clock: { time: number };
  open(document: PlaygroundDocument, options: OpenOptions): Promise<void>;
}

const NOTICE_ID = 'own-headline';

function offerUndo(playground: Playground, { document, opened, isDemo, work }: PlaygroundState): void {
  const options = { isRevision: true, time: playground.clock.time, origin: { opened, isDemo, work } };
  showNotice({
    id: NOTICE_ID,
    text: 'The headline was about other settings, so it is gone.',
    action: {
      label: 'Undo',
      run: () =>
        void playground
          .open(withAnswerAsIn(playground.store.getState().document, document), options)
          .catch(showError),
    },
  });
}

/**
 * Removes a typed headline as soon as the settings change, and brings it back if they return. It watches the state, so
 * that no edit has to remember it.
 */
export function dropOutdatedHeadlines(playground: Playground): void {
  const { store } = playground;
  /** The document that last had the headline, until other words or other work take its place. */
  let typedFor: PlaygroundDocument | undefined;
  function setHeadline(headline: ViewSettings['headline']): void {
    const change = (one: PlaygroundDocument): PlaygroundDocument => ({
      ...one,
      view: { ...one.view, headline },
    });
    store.setState(({ document, draft }) => ({ document: change(document), draft: draft && change(draft) }));
  }
  store.subscribe(({ catalog, document, work, session }, previous) => {
    if (document === previous.document && session) return;
    if (outdatesHeadline(previous.document, document)) {
      setHeadline(undefined);
      typedFor = work === previous.work ? previous.document : undefined;
      // A reader who has not seen the headline has nothing to miss.
      if (!isAnswerHidden(store.getState())) offerUndo(playground, previous);
    } else if (document.view.headline || work !== previous.work || !session) {
      typedFor = undefined;
      dismissNotice(NOTICE_ID);
    } else if (typedFor && hasReturnedTo(catalog, typedFor, document)) {
      // The edit that removed the headline may have changed only when the values hold, which is no way back.
      if (!hasReturnedTo(catalog, typedFor, previous.document)) setHeadline(typedFor.view.headline);
    }
  });
}
