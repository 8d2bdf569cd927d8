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
