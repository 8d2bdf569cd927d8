import { useEffect } from 'react';
import { dismissNotice, showNotice } from './store/notices.ts';

const NOTICE_ID = 'link-problems';

/** Tells the user which parts of the opened link were ignored. */
export function useLinkProblems(problems: readonly string[]): void {
  const text = problems.join(' ');
  useEffect(() => {
    if (text) showNotice({ id: NOTICE_ID, tone: 'error', text: `Part of the link was ignored. ${text}` });
    return () => dismissNotice(NOTICE_ID);
  }, [text]);
}
