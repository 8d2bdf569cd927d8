import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { shallow } from 'zustand/shallow';
import { plainText } from '../../../content/examples/finding.ts';
import type { AnswerHeadline } from '../../../findings/answer.ts';
import { useSlidePart } from '../slideParts.ts';
import { useSource } from '../source.ts';
import { useController } from '../context.ts';
import { showWords } from './store/shownWords.ts';
import { Phrase } from './Phrase.tsx';
import './result.css';

/** About as many letters as two lines hold on a laptop. A longer headline gets smaller type. */
const MAX_LARGE_LETTERS = 128;

interface HeadlineProps {
  headline: AnswerHeadline;
  className?: string;
  /** Follows the words, such as a link. */
  children?: ReactNode;
}

/** Tells the panes which runs the headline names. They do not change places during a drag. */
function useReportNamedRuns({ wording, isStale }: AnswerHeadline): void {
  const { store } = useController();
  const isSettled = useStore(store, ({ dragged }) => dragged === null) && !isStale;
  useEffect(() => {
    const namedRuns = wording.flatMap(({ colourIndex }) => colourIndex ?? []);
    if (isSettled && !shallow(namedRuns, store.getState().namedRuns)) store.setState({ namedRuns });
  }, [store, wording, isSettled]);
}

/** The answer in words, whatever its source. It is dimmed until that of new settings is known. */
export function Headline({ headline, className = '', children }: HeadlineProps): ReactNode {
  const { wording, remark, basis, method, isStale, progress } = headline;
  const controller = useController();
  const text = plainText(wording);
  const isOnSlide = useSlidePart('headline', headline);
  useEffect(
    () => (isOnSlide ? undefined : showWords(controller, 'headline', { text, isStale })),
    [controller, text, isStale, isOnSlide],
  );
  useReportNamedRuns(headline);
  // A screen reader would read a standing title after every piece of the sentence.
  const [isPointedAt, setPointedAt] = useState(false);
  const updating = progress ? `being updated… ${Math.floor(100 * progress)}%` : 'being updated…';
  return (
    <p
      className={`playground-result ${className}`}
      data-stale={isStale}
      data-long={text.length > MAX_LARGE_LETTERS}
      data-basis={isStale && (text || progress) ? updating : basis}
      title={isPointedAt ? method : undefined}
      onPointerEnter={() => setPointedAt(true)}
      onPointerLeave={() => setPointedAt(false)}
    >
      <Phrase phrase={wording} />
      {remark && <span className="muted"> {remark}</span>}
      {children}
    </p>
  );
}

/** The headline of the document's source, in a row of its own. */
export function FindingRow(): ReactNode {
  const source = useSource();
  return (
    <div className="playground-finding">
      <h2 className="visually-hidden">Answer</h2>
      <source.Headline />
    </div>
  );
}
