/** Makes a slide in steps: waits for the results, holds the runs still, draws them, and lets them play on. */
import { createRef, type ReactNode, type RefObject } from 'react';
import { createStore, type StoreApi } from 'zustand';
import { errorText } from '../../../engine/contract/values.ts';
import { headingOf } from '../../../document/presentation.ts';
import { dismissNotice, showNotice } from '../../common/store/notices.ts';
import { cssFont } from '../../views/drawing/draw/text.ts';
import { composeSlide, SLIDE_SIZE } from '../../views/export/draw/compose.ts';
import { compositionToPng } from '../../views/export/draw/images.ts';
import { figureChanges } from '../../views/drawing/figureChanges.ts';
import { save } from '../../views/export/save.ts';
import { shownWordsOf, wordChanges } from '../headline/store/shownWords.ts';
import type { PlaygroundController } from '../store/controller.ts';
import { HiddenPage } from './HiddenPage.tsx';
import type { SlideParts } from '../slideParts.ts';
import { isDrawn, isMeasured, readSlide } from './readSlide.ts';
import { goOnWhileHidden } from './store/hiddenTab.ts';
import { holdStill, type Still } from './store/still.ts';
import { waitUntil } from './store/waiting.ts';

const SLIDE_PIXELS = 1920;
const NOTICE_ID = 'slide';

interface SlideRequest {
  controller: PlaygroundController;
  page: RefObject<HTMLElement | null>;
  /** How many parts still wait for their code, run or curve. */
  waits: StoreApi<number>;
  /** Renders something among the Playground's components. */
  mount(hidden: ReactNode): void;
  request: AbortController;
}

export async function makeSlide({ controller, page, waits, mount, request }: SlideRequest): Promise<Blob> {
  const { store, clock } = controller;
  const { opened } = controller.state;
  const parts = createStore<SlideParts>(() => ({}));
  const hidden = createRef<HTMLDivElement>();
  const changes = [store, clock.status, parts, waits, figureChanges].map(({ subscribe }) => subscribe);
  const cancel = (): void => request.abort();
  const unwatch = store.subscribe((state) => state.opened !== opened && cancel());
  const action = { label: 'Cancel', run: cancel };
  showNotice({ id: NOTICE_ID, text: 'The slide is waiting for its results…', action, onDismiss: cancel });

  const hasResults = (): boolean => waits.getState() === 0 && isMeasured(controller.state, parts.getState());
  let still: Still | undefined;
  function hasPictures(): boolean {
    // Runs that start to play meanwhile would be drawn ahead of their figures.
    if (clock.status.getState().playing) still = holdStill(controller);
    const isStill = still?.hasArrived === true && clock.status.getState().caughtUp === null;
    return isStill && hasResults() && page.current !== null && isDrawn(page.current);
  }
  const stopHiddenFrames = goOnWhileHidden(clock, request);
  try {
    // The hidden page leaves the Scaling tab, so that tab's headline is read first.
    const words = shownWordsOf(controller);
    const isScaling = controller.state.document.view.main === 'scaling';
    if (isScaling) await waitUntil(() => !words.headline?.isStale, [wordChanges.subscribe], request.signal);
    const scalingHeadline = isScaling ? words.headline : undefined;
    mount(<HiddenPage ref={hidden} report={parts.setState} />);
    // Without the headline's typeface, the slide has the same substitute as the page.
    await document.fonts.load(cssFont({ serif: true })).catch(() => null);
    await waitUntil(hasResults, changes, request.signal);
    still = holdStill(controller);
    await waitUntil(hasPictures, changes, request.signal);
    if (!page.current || !hidden.current) throw new Error('The page has closed.');
    const sources = {
      state: controller.state,
      parts: parts.getState(),
      scalingHeadline,
      page: page.current,
      hidden: hidden.current,
    };
    return await compositionToPng(composeSlide(readSlide(sources)), SLIDE_PIXELS / SLIDE_SIZE.width);
  } finally {
    stopHiddenFrames();
    unwatch();
    mount(null);
    dismissNotice(NOTICE_ID);
    still?.playOn();
  }
}

/** Downloads the slide, or else says whether it has been copied. */
export async function deliverSlide(
  { state }: PlaygroundController,
  image: Promise<Blob>,
  copying?: Promise<boolean>,
): Promise<void> {
  try {
    await image;
  } catch (error) {
    const isCancelled = error instanceof DOMException && error.name === 'AbortError';
    if (!isCancelled)
      showNotice({ id: NOTICE_ID, tone: 'error', text: `Could not make the slide. ${errorText(error)}` });
    return;
  }
  const download = (): Promise<void> =>
    save(`${headingOf(state.catalog, state.document).title} slide`, 'png', () => image);
  if (!copying) return download();
  if (await copying) return showNotice({ id: NOTICE_ID, text: 'The slide is on the clipboard.' });
  showNotice({
    id: NOTICE_ID,
    tone: 'error',
    text: 'The browser did not allow the slide to be copied.',
    action: { label: 'Download it', run: () => void download() },
  });
}
