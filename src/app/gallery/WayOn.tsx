import type { ReactNode } from 'react';
import { exampleEntries, findNextExample } from '../../teaching/gallery/chapters.ts';
import { classFor } from '../../teaching/lessons/course.ts';
import { lessonLink } from '../../teaching/lessons/links.ts';
import { MainMenuItems } from '../common/HeaderActions.tsx';
import { MenuItem } from '../common/MenuItems.tsx';
import { navigate } from '../common/store/route.ts';
import './wayOn.css';

/** Where to go from an example: the next one in the catalogue, and its lesson. A phone has room only in the menu. */
export function WayOn({ example, isInMenu }: { example: string; isInMenu?: boolean }): ReactNode {
  const index = exampleEntries.findIndex(({ id }) => id === example);
  if (index < 0) return null;
  const next = findNextExample(example);
  const lesson = lessonLink(classFor(exampleEntries[index].listing.lesson));
  if (isInMenu)
    return (
      <MainMenuItems>
        {next && <MenuItem label="Next example" help={next.question} onSelect={() => navigate(next.hash)} />}
        <MenuItem label="Take the lesson" onSelect={() => navigate(lesson)} />
      </MainMenuItems>
    );
  return (
    <nav className="way-on" aria-label="Continue">
      {next && (
        <a href={`#${next.hash}`} title={next.question}>
          Next example
        </a>
      )}
      <a href={`#${lesson}`}>Take the lesson</a>
    </nav>
  );
}
