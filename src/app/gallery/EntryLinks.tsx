import type { ReactNode } from 'react';
import type { Entry } from '../../teaching/gallery/chapters.ts';
import './entryLinks.css';

interface EntryLinksProps {
  label: string;
  entries: readonly Entry[];
  /** The id of the example to mark as open. */
  current?: string;
}

/** Entries without their pictures: each one's question, over the name that an expert would look for. */
export function EntryLinks({ label, entries, current }: EntryLinksProps): ReactNode {
  if (entries.length === 0) return null;
  return (
    <ul className="entry-links" aria-label={label}>
      {entries.map(({ id, title, question, hash }) => (
        <li key={id}>
          <a href={`#${hash}`} aria-current={id === current || undefined}>
            {question}
          </a>
          {title !== question && <small className="muted">{title}</small>}
        </li>
      ))}
    </ul>
  );
}
