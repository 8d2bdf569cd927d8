import { type ReactNode, useEffect } from 'react';
import { plainText } from '../../../content/examples/finding.ts';
import type { AnswerHeadline } from '../../../findings/answer.ts';
import { useSource } from '../answer/source.ts';
import { useController } from '../context.ts';
import { shownResults } from '../workspace/store/announcements.ts';
import { Phrase } from './Phrase.tsx';

interface HeadlineProps {
  headline: AnswerHeadline;
  className?: string;
  /** Follows the words, such as a link. */
  children?: ReactNode;
}

/** The answer in words, whatever its source. It is dimmed until that of new settings is known. */
export function Headline({ headline, className = '', children }: HeadlineProps): ReactNode {
  const { wording, remark, basis, method, isStale, progress } = headline;
  const controller = useController();
  const text = [plainText(wording), remark].filter(Boolean).join(' ');
  const announced = isStale ? '' : text;
  useEffect(() => {
    if (announced) shownResults.set(controller, announced);
    return () => void shownResults.delete(controller);
  }, [controller, announced]);
  const updating = progress ? `being updated… ${Math.floor(100 * progress)}%` : 'being updated…';
  return (
    <p
      className={`playground-result ${className}`}
      data-stale={isStale}
      data-basis={isStale && (text || progress) ? updating : basis}
      title={method}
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
      <source.Headline />
    </div>
  );
}
