import { type CSSProperties, type ReactNode, useEffect, useState } from 'react';
import { useController, usePlayground } from '../context.ts';
import { shownResults } from '../store/announcements.ts';
import { hasAssumedKinds } from '../store/customWorkflow.ts';
import { useLevelling } from './useLevelling.ts';
import { useResultCode, useSnapshot } from './useSnapshot.ts';

/** The result of the runs at the playhead. It is empty while there is nothing sound to say, and dimmed while stale. */
export function ResultSentence({ className = '' }: { className?: string }): ReactNode {
  const controller = useController();
  const catalog = usePlayground('catalog');
  const session = usePlayground('session');
  const snapshot = useSnapshot();
  const sentenceModule = useResultCode(() => import('./store/sentence.ts'));
  // The sentence of `votes-level-off` states the limit of ever larger votes, which is computed asynchronously.
  const levelling = useLevelling(snapshot);
  const sentence =
    snapshot && sentenceModule ? sentenceModule.stateResult(catalog, snapshot, levelling.value) : '';
  const isAssumed = snapshot && hasAssumedKinds(snapshot.document.scenario);
  const caveats = [isAssumed && 'assumed', snapshot?.isProvisional && 'provisional']
    .filter(Boolean)
    .join(', ');
  const stated = sentence && caveats ? sentence.replace(/\.$/, ` (${caveats}).`) : sentence;
  // An empty text means that there is nothing to say. Null means that the figures or that limit are being computed
  // again after a change; the last sentence of this session is then shown, dimmed.
  const text = levelling.isCurrent ? stated : null;
  const [last, setLast] = useState({ session, text: '' });
  if (text !== null && (text !== last.text || session !== last.session)) setLast({ session, text });
  // Lets the announcements for screen readers use the sentence.
  useEffect(() => {
    if (text) shownResults.set(controller, text);
    return () => void shownResults.delete(controller);
  }, [controller, text]);
  const shown = text ?? (session === last.session ? last.text : '');
  // The length sets the font size. Short numbers count alike, so that it does not change with every digit.
  const style = { '--letters': shown.replaceAll(/\d[\d.]{0,3}/g, '000').length || 1 } as CSSProperties;
  return (
    <p className={`playground-result ${className}`} style={style} data-stale={text === null}>
      {shown}
    </p>
  );
}
