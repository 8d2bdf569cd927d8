/** Lays a question out with the Playground's grid and styles. */
import { type CSSProperties, type ReactNode, useState, useSyncExternalStore } from 'react';
import { Dialog } from '../common/Dialog.tsx';
import { BrowseExamples } from '../gallery/BrowseExamples.tsx';
import { useOwnPageId } from './QuestionLinks.tsx';
import '../playground/playground.css';
import '../playground/panels.css';
import '../playground/narrow.css';
import '../playground/compare/compare.css';
import './question.css';

const NARROW = '(max-width: 899px)';

function subscribeToWidth(listener: () => void): () => void {
  const query = matchMedia(NARROW);
  query.addEventListener('change', listener);
  return () => query.removeEventListener('change', listener);
}

export const useIsNarrow = (): boolean =>
  useSyncExternalStore(subscribeToWidth, () => matchMedia(NARROW).matches);

interface FindingProps {
  sentence: string;
  /** Dims the sentence of an earlier setting. */
  isStale?: boolean;
  cause?: string;
  /** A small line under the sentence. */
  children?: ReactNode;
}

export function Finding({ sentence, isStale, cause, children }: FindingProps): ReactNode {
  return (
    <>
      <p
        className="playground-result"
        style={{ '--letters': sentence.length } as CSSProperties}
        data-stale={isStale}
      >
        {sentence}
      </p>
      {cause && <p className="question-cause">{cause}</p>}
      {children && <p className="question-note muted">{children}</p>}
    </>
  );
}

/** A button that opens the explanation of how the answer was obtained. */
export function Method({ children }: { children: ReactNode }): ReactNode {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <button type="button" className="text-button" aria-haspopup="dialog" onClick={() => setIsOpen(true)}>
        Method
      </button>
      {isOpen && (
        <Dialog title="Method" onClose={() => setIsOpen(false)}>
          <div className="question-dialog">{children}</div>
        </Dialog>
      )}
    </>
  );
}

interface QuestionFrameProps {
  title: ReactNode;
  description?: ReactNode;
  controls?: ReactNode;
  /** The card about the selected agent. */
  card?: ReactNode;
  /** The tabs and menus. */
  bar?: ReactNode;
  answer: ReactNode;
  playback?: ReactNode;
  /** The picture and its charts. */
  children: ReactNode;
}

export function QuestionFrame(props: QuestionFrameProps): ReactNode {
  const { title, description, controls, card, bar, answer, playback, children } = props;
  const isNarrow = useIsNarrow();
  const isPage = useOwnPageId() !== null;
  const heading = (
    <div className="playground-heading">
      {isPage && <BrowseExamples />}
      <h1>{title}</h1>
      {description && <p className="muted">{description}</p>}
    </div>
  );
  const column = (
    <div className="playground-column" data-all="false">
      <section className="playground-controls" aria-label="Setup">
        {!isNarrow && heading}
        {controls}
      </section>
      {!isNarrow && card}
    </div>
  );
  return (
    <div className={isNarrow ? 'playground playground-narrow question' : 'playground question'}>
      {isNarrow ? <div className="playground-intro">{heading}</div> : column}
      <div className="playground-finding">{answer}</div>
      {bar && <div className="playground-bar">{bar}</div>}
      <div className="playground-centre">{children}</div>
      {isNarrow && column}
      <div className="question-foot">
        {isNarrow && card}
        {playback}
      </div>
    </div>
  );
}
