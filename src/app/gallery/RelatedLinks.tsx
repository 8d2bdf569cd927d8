import type { ReactNode } from 'react';
import { listLessonExamples } from '../../content/gallery/chapters.ts';
import { EntryLinks } from './EntryLinks.tsx';

/** Links to the examples of a built-in lesson. */
export function RelatedLinks({ lesson }: { lesson: string }): ReactNode {
  return <EntryLinks label="Examples of this lesson" entries={listLessonExamples(lesson)} />;
}
