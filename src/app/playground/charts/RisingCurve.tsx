import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useController } from '../context.ts';
import { FrameCurves } from './FrameCharts.tsx';

/** The time to read the curve after a change, before it uncovers the picture again. */
const READING_MS = 4000;

/** A phone's scaling curve. Its place is under the picture, over which it rises while the settings change. */
export function RisingCurve({ liveCharts }: { liveCharts: number }): ReactNode {
  const { store } = useController();
  const [isRaised, setRaised] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isTouched = false;
    const notePress = ({ target }: PointerEvent): void => {
      isTouched = target instanceof Node && box.current?.contains(target) === true;
    };
    document.addEventListener('pointerdown', notePress, true);
    const unsubscribe = store.subscribe(({ dragged, edits, draft }, previous) => {
      const isEdited = edits !== previous.edits && edits.some(({ values }) => values);
      const isRestarted =
        draft !== null && previous.draft === null && !edits.some(({ isLoading }) => isLoading);
      if (!isEdited && !isRestarted && dragged === previous.dragged) return;
      // A curve that is being dragged itself must not move from under the finger.
      if (!isTouched) setRaised(true);
      clearTimeout(timer);
      if (!dragged) timer = setTimeout(() => setRaised(false), READING_MS);
    });
    return () => {
      document.removeEventListener('pointerdown', notePress, true);
      unsubscribe();
      clearTimeout(timer);
    };
  }, [store]);
  return (
    <div ref={box} className="playground-rising" data-raised={isRaised}>
      <FrameCurves live={liveCharts} curves={1} />
    </div>
  );
}
