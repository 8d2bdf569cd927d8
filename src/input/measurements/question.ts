import { asArgument } from '../report.ts';
import type { Reading } from './table.ts';

/** One way to read a table: the columns to take as its value, or as its groups. */
export interface Answer {
  label: string;
  option: 'y' | 'group';
  values: string[];
}

export const readingOf = ({ option, values }: Answer): Partial<Reading> =>
  option === 'y' ? { y: values[0] } : { group: values };

const describeAnswer = ({ label, option, values }: Answer): string =>
  `  ${label}: --${option} ${asArgument(values.join() || 'none')}`;

/** A table is refused until the user says how to read it. The message gives each answer as a flag of `fit`. */
export class OpenQuestion extends RangeError {
  readonly text: string;
  readonly answers: readonly Answer[];

  constructor(text: string, answers: readonly Answer[]) {
    super([text, ...answers.map(describeAnswer)].join('\n'));
    this.text = text;
    this.answers = answers;
  }
}

/** The question behind an error, to which `withContext` may have added a file's name. */
export function findQuestion(error: unknown): OpenQuestion | undefined {
  if (error instanceof OpenQuestion) return error;
  return error instanceof Error ? findQuestion(error.cause) : undefined;
}
