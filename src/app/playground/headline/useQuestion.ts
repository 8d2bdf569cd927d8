import { useEffect, useState, useSyncExternalStore } from 'react';
import type { Question } from '../../../content/examples/question.ts';
import { useController, usePlayground } from '../context.ts';
import { headlineFeedOf, type ShownHeadline } from './store/headlineFeed.ts';
import { computeQuestion } from './store/pageQuestion.ts';

/** The question that the headline answers. While it is stale, it is that of earlier settings, if any. */
export function useQuestion(): { question?: Question; isStale: boolean } {
  const controller = useController();
  const { subscribe, getSnapshot } = headlineFeedOf(controller);
  const shown = useSyncExternalStore(subscribe, getSnapshot);
  const document = usePlayground('document');
  const [found, setFound] = useState<{ shown: ShownHeadline; document: unknown; question?: Question }>();
  useEffect(() => {
    if (shown.isStale) return undefined;
    const request = new AbortController();
    void computeQuestion(controller, shown.headline, request.signal).then((question) => {
      if (!request.signal.aborted) setFound({ shown, document, question });
    });
    return () => request.abort();
  }, [controller, shown, document]);
  // Other settings may give the same headline, and yet another question.
  return { question: found?.question, isStale: found?.shown !== shown || found.document !== document };
}
