import type { StoreApi } from 'zustand';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { withAnswerAsIn } from '../../../document/presentation.ts';
import { outdatesHeadline } from '../../../document/settle.ts';
import { showError } from '../../common/store/errors.ts';
import { dismissNotice, showNotice } from '../../common/store/notices.ts';
import type { OpenOptions } from './edit.ts';
import type { PlaygroundState } from './state.ts';

interface Playground {
  store: StoreApi<PlaygroundState>;
  clock: { time: number };
  open(document: PlaygroundDocument, options: OpenOptions): Promise<void>;
}

const NOTICE_ID = 'own-headline';

function offerUndo(playground: Playground, { document, opened, chosen, work }: PlaygroundState): void {
  const options = { isRevision: true, time: playground.clock.time, origin: { opened, chosen, work } };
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

const withoutHeadline = (document: PlaygroundDocument): PlaygroundDocument => ({
  ...document,
  view: { ...document.view, headline: undefined },
});

/** Removes a typed headline as soon as the settings change. It watches the state, so that no edit has to remember it. */
export function dropOutdatedHeadlines(playground: Playground): void {
  const { store } = playground;
  store.subscribe(({ document, draft, work, session }, previous) => {
    if (document === previous.document && session) return;
    if (outdatesHeadline(previous.document, document)) {
      store.setState({ document: withoutHeadline(document), draft: draft && withoutHeadline(draft) });
      // A reader who has not seen the headline has nothing to miss.
      if (!document.view.hidesAnswer) offerUndo(playground, previous);
    } else if (document.view.headline || work !== previous.work || !session) dismissNotice(NOTICE_ID);
  });
}
