import { type OpenQuestion, readingOf } from '../../../../input/measurements/question.ts';
import type { Reading } from '../../../../input/measurements/table.ts';
import { dismissNotice, showNotice } from '../../../common/store/notices.ts';

const NOTICE_ID = 'reading-question';

/** Asks how to read a table of measurements. Nothing is plotted until the user answers. */
export function askReading(
  fileName: string,
  { text, answers }: OpenQuestion,
  onAnswer: (given: Partial<Reading>) => void,
): void {
  showNotice({
    id: NOTICE_ID,
    text: `${fileName}: ${text}`,
    choices: answers.map((answer) => ({ label: answer.label, run: () => onAnswer(readingOf(answer)) })),
  });
}

export const withdrawQuestion = (): void => dismissNotice(NOTICE_ID);
