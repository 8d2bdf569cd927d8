/** The shipped answers of the questions that a tool is asked to update. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { ShippedAnswers } from '../../content/questions/answers.ts';
import type { Question } from '../../content/questions/question.ts';

const fileOf = ({ id }: Question): string => `public/answers/${id}.json`;

export function readAnswers(question: Question): ShippedAnswers {
  if (!existsSync(fileOf(question))) return { seed: question.scenario.seed, curves: {} };
  return JSON.parse(readFileSync(fileOf(question), 'utf8'));
}

export function writeAnswers(question: Question, answers: ShippedAnswers): void {
  writeFileSync(fileOf(question), `${JSON.stringify(answers)}\n`);
}

/** The questions named on the command line, or all of them. Exits if an id is unknown. */
export function selectQuestions(all: readonly Question[], ids: readonly string[]): readonly Question[] {
  const known = all.map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown === undefined) return all.filter(({ id }) => ids.length === 0 || ids.includes(id));
  console.error(`question: "${unknown}"; expected one of ${known.join(', ')}.`);
  process.exit(2);
}
