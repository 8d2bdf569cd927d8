import type { ReactNode } from 'react';
import type { Link } from '../../teaching/lessons/lesson.ts';
import { openHelp } from '../common/store/dialogs.ts';

export function LessonLink({ label, url, className }: Link & { className?: string }): ReactNode {
  const [, page, anchor] = /^help:([^#]+)(?:#(.+))?/.exec(url) ?? [];
  if (page)
    return (
      <button type="button" className={className} onClick={() => openHelp({ page, anchor })}>
        {label}
      </button>
    );
  // Another site opens in a new tab, so that the lesson keeps its place.
  return (
    <a href={url} className={className} target={url.startsWith('#') ? undefined : '_blank'} rel="noreferrer">
      {label}
    </a>
  );
}
