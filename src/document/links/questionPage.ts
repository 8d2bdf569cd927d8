import { questionIds } from '../../content/questions/ids.ts';
import { splitFragment } from './fragment.ts';

/** Where a question's link opens. Undefined for any other link. */
export function questionPageOf(link: string): 'playground' | 'paper' | 'advisor' | undefined {
  const { name, query } = splitFragment(link);
  if (name === 'architecture')
    return /^(run|explore)$/.test(query?.get('view') ?? '') ? 'playground' : 'paper';
  // A link to the advisor's task as an ordinary question states a team size. `door=mine` opens the form.
  if (name === 'my-task')
    return query?.has('agents') && query.get('door') !== 'mine' ? 'playground' : 'advisor';
  return questionIds.includes(name) ? 'playground' : undefined;
}
