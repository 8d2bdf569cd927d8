import { errorText } from '../../../engine/contract/values.ts';
import { dismissNotice, type Notice, showNotice } from './notices.ts';

const NOTICE_ID = 'playground-error';

/** Shows an error as a notice over the page, in place of the previous one. */
export const showError = (error: unknown, action?: Notice['action']): void =>
  showNotice({ id: NOTICE_ID, tone: 'error', text: errorText(error), action });

export const clearError = (): void => dismissNotice(NOTICE_ID);
