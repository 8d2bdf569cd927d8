/** What a lesson step can show of a question: its views and its controls. */
import { splitFragment } from '../documents/fragment.ts';
import { findQuestion } from '../documents/questionLookup.ts';
import { advisorEntry } from '../questions/customPages.ts';

export const questionViews = ['run', 'curve', 'map'] as const;

/** True for the advisor's form, as opposed to the ordinary question that it can open. */
export function isAdvisorLink(link: string): boolean {
  const { name, query } = splitFragment(link);
  if (name !== advisorEntry.id) return false;
  // Links to the opened question state a team size. `door` names the open panel, and "mine" is the form.
  return !query?.has('agents') || query.get('door') === 'mine';
}

/** The controls that a step can show for a question. Null for questions with a page of their own, which is shown whole. */
export function questionControls(link: string): { id: string; label: string }[] | null {
  const question = isAdvisorLink(link) ? null : findQuestion(link, []);
  if (!question) return null;
  const controls = [...question.parameters, question.axis].map(({ path, label }) => ({ id: path, label }));
  return [...controls, { id: 'design', label: 'Design' }];
}
