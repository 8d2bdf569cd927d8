import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { listLessonExamples } from '../../teaching/gallery/chapters.ts';
import { Menu } from '../common/Menu.tsx';
import { EntryLinks } from './EntryLinks.tsx';
import './relatedMenu.css';

/** Links to the examples of a built-in lesson, behind a button. */
export function RelatedMenu({ lesson }: { lesson: string }): ReactNode {
  const entries = listLessonExamples(lesson);
  if (entries.length === 0) return null;
  const label = (
    <>
      Examples <ChevronDown />
    </>
  );
  return (
    <Menu className="related-menu" label={label}>
      <EntryLinks label="Examples of this lesson" entries={entries} />
    </Menu>
  );
}
