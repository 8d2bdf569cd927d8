import { type ReactNode, useEffect } from 'react';
import { useStore } from 'zustand';
import { MAX_LINK_LENGTH } from '../../content/documents/fragment.ts';
import { longTextsIn } from '../../content/documents/longTexts.ts';
import { linkOf, type QuestionModel } from './store/model.ts';
import { loadPlaces, savePlace } from './store/savedWork.ts';
import { questionFile } from './store/scenarios.ts';
import { dismissNotice, showNotice } from '../common/store/notices.ts';
import { type Route, replaceHash } from '../common/store/route.ts';
import { downloadFile } from '../common/download.ts';
import { MainMenuItems } from '../common/HeaderActions.tsx';
import { MenuItem } from '../common/MenuItems.tsx';
import { usePageTitle } from '../common/usePageTitle.ts';
import { useQuestion } from './context.ts';
import { QuestionView } from './QuestionView.tsx';

const NOTICE_ID = 'question-storage';

async function download({ state }: QuestionModel): Promise<void> {
  downloadFile(`${state.question.id}.json`, 'application/json', await questionFile(state));
}

/** Writes the state to the address bar and to IndexedDB, and offers a file where either falls short. */
async function persist(model: QuestionModel): Promise<void> {
  const { state } = model;
  const { clock } = model.playground;
  if (!state.isRevealed) return;
  const address = linkOf(state);
  const isTooLong = address.length > MAX_LINK_LENGTH;
  const action = { label: 'Download file', run: () => void download(model) };
  // "?kept" tells `openLink` to read the full link from IndexedDB.
  replaceHash(isTooLong ? `${state.question.id}?kept` : address);
  try {
    await savePlace(
      { address, time: clock.time, playing: clock.status.getState().playing },
      state.setting.changes,
    );
    if (isTooLong || longTextsIn(state.setting.changes).length > 0)
      showNotice({
        id: NOTICE_ID,
        text: 'This scenario is too large for a link. Share it as a file.',
        action,
      });
    else dismissNotice(NOTICE_ID);
  } catch {
    const text = 'Your changes could not be saved in this browser. Its storage may be full or disabled.';
    showNotice({ id: NOTICE_ID, tone: 'error', text, action });
  }
}

/** Returns to the moment at which the reader paused this same link. */
async function restoreMoment(model: QuestionModel): Promise<void> {
  const place = (await loadPlaces()).find(({ address }) => address === linkOf(model.state));
  if (!place || place.playing || place.time === 0) return;
  const { clock } = model.playground;
  clock.pause();
  await clock.seek(place.time);
}

/** Saves the reader's work whenever its link changes, and adds Save to the main menu. */
function Persistence(): ReactNode {
  const [{ question, isRevealed }, model] = useQuestion();
  const hasRun = useStore(model.playground.store, ({ session }) => session !== null);
  usePageTitle(question.title);
  useEffect(() => {
    if (hasRun) void restoreMoment(model);
  }, [model, hasRun]);
  useEffect(() => {
    // Opening a link does not overwrite saved work, unless it brings texts that exist nowhere else.
    if (longTextsIn(model.state.setting.changes).length > 0) void persist(model);
    return model.store.subscribe((state, before) => {
      if (linkOf(state) !== linkOf(before)) void persist(model);
    });
  }, [model]);
  return (
    isRevealed && (
      <MainMenuItems>
        <MenuItem label="Save" keywords="download, file" onSelect={() => void download(model)} />
      </MainMenuItems>
    )
  );
}

/** A question that owns the URL and saves the reader's work. */
export function RoutedQuestion({ hash, visit }: Route): ReactNode {
  return (
    <QuestionView key={visit} link={hash}>
      <Persistence />
    </QuestionView>
  );
}
