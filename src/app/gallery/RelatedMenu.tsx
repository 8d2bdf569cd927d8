import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { listLessonExamples } from '../../content/gallery/chapters.ts';
import { Menu } from '../common/Menu.tsx';
import { RelatedLinks } from './RelatedLinks.tsx';
import './relatedMenu.css';

/** `RelatedLinks` behind a button. */
export function RelatedMenu({ lesson }: { lesson: string }): ReactNode {
  if (listLessonExamples(lesson).length === 0) return null;
  const label = (
    <>
      Examples <ChevronDown />
    </>
  );
  return (
    <Menu className="related-menu" label={label}>
      <RelatedLinks lesson={lesson} />
    </Menu>
  );
}
