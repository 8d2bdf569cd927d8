import type { ReactNode } from 'react';
import { exampleEntries } from '../../content/gallery/chapters.ts';
import { builtInLessons } from '../../content/lessons/library/index.ts';
import { lessonLink } from '../../content/lessons/links.ts';
import './wayOn.css';

/** Where to go from an example: the next one in the catalogue, and its lesson. */
export function WayOn({ example }: { example: string }): ReactNode {
  const index = exampleEntries.findIndex(({ id }) => id === example);
  if (index < 0) return null;
  const next = exampleEntries.at(index + 1);
  const taught = builtInLessons.find(({ id }) => id === exampleEntries[index].listing.lesson);
  return (
    <nav className="way-on" aria-label="Continue">
      {next && (
        <a href={`#${next.hash}`}>
          <b>Next</b> <span>{next.question}</span>
        </a>
      )}
      {taught && (
        <a href={`#${lessonLink(taught.id)}`}>
          <b>Lesson</b> <span>{taught.lesson.title}</span>
        </a>
      )}
    </nav>
  );
}
