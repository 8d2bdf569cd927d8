import { findQuestion } from '../../document/links/questionLookup.ts';
import { questionPageOf } from '../../document/links/questionPage.ts';

/** The controls that a step can show for a question. Null for questions with a page of their own, which is shown whole. */
export function questionControls(link: string): { id: string; label: string }[] | null {
  const question = questionPageOf(link) === 'playground' ? findQuestion(link, []) : null;
  if (!question) return null;
  const controls = [...question.parameters, question.axis].map(({ path, label }) => ({ id: path, label }));
  return [...controls, { id: 'design', label: 'Design' }];
}
