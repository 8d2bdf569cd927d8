import { questions } from '../../content/questions/index.ts';
import { advisorQuestionFor } from '../../content/advisor/question.ts';
import { advisorEntry } from '../../content/questions/customPages.ts';
import type { Question } from '../../content/questions/question.ts';
import { type Catalog, comparesFamily, withAddedDesign } from '../../content/questions/setting.ts';
import { splitFragment } from './fragment.ts';

/** The question that a link or id names, including the advisor's and any added design; null if there is none. */
export function findQuestion(link: string, catalog: Catalog): Question | null {
  const { name, query } = splitFragment(link);
  if (name === advisorEntry.id) return advisorQuestionFor(query?.get('task') ?? '');
  const question = questions.find(({ id }) => id === name);
  if (!question) return null;

  // `side` is the selected design, and `rival` one that the reader has added. Either can be a module of the catalog.
  const design = query?.get('rival') ?? query?.get('side');
  if (question.designs.some(({ id }) => id === design)) return question;
  for (const { family, parts } of catalog) {
    const module = parts.find(({ id }) => id === design);
    if (module && comparesFamily(question, family)) return withAddedDesign(question, family, module);
  }
  return question;
}
