import { useEffect } from 'react';
import { useStore } from 'zustand';
import { originalOf } from '../../../content/documents/exampleLink.ts';
import { useAsync } from '../../common/useAsync.ts';
import { reportPictureDrawn } from '../../views/drawing/firstPicture.ts';
import { PlaygroundController } from '../store/controller.ts';
import { exampleOf, initialHorizon } from '../store/document/presentation.ts';
import { loadPreview } from './store/previews.ts';

/** The curve's code gives way to the first picture, unless the worker is this late. */
const LATE_MS = 1000;

/** While the worker opens a first example: a controller without a session, from which the workspace can be laid out. */
export function usePreview(
  { store }: PlaygroundController,
  isEnabled: boolean,
): PlaygroundController | undefined {
  const example = useStore(store, ({ draft, session }) =>
    isEnabled && !session && draft && originalOf(draft) === draft ? exampleOf(draft) : undefined,
  );
  const { value } = useAsync(example?.id ?? '', async () => {
    if (!example) return undefined;
    const { id, document } = example;
    const { catalog } = await loadPreview(id);
    const standIn = new PlaygroundController();
    standIn.store.setState({
      catalog,
      document,
      opened: document,
      horizon: initialHorizon(document.view, 1),
    });
    return standIn;
  });
  const preview = value?.state.document === example?.document ? value : undefined;
  useEffect(() => {
    const timer = preview && setTimeout(reportPictureDrawn, LATE_MS);
    return () => clearTimeout(timer);
  }, [preview]);
  return preview;
}
