import type { ComponentType, ReactNode } from 'react';
import { type HelpLocation, openHelp } from '../common/store/dialogs.ts';
import { siteUrl } from '../common/siteUrl.ts';
import { helpElementId, useScrollToAnchor } from './anchors.ts';
import { glossary } from './store/glossary.ts';
import { manualPages } from './store/manual.ts';
import { resolveLocation } from './store/moved.ts';
import { ManualPage } from './ManualPage.tsx';
import { Shortcuts } from './Shortcuts.tsx';
import { Symbols } from './Symbols.tsx';
import './help.css';

function Glossary({ anchor }: HelpLocation): ReactNode {
  useScrollToAnchor(anchor);
  return (
    <>
      <h1>Glossary</h1>
      <dl>
        {glossary.map(({ term, definition }) => (
          <div key={term} id={helpElementId(term)}>
            <dt>{term}</dt>
            <dd>{definition}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

const referencePages: readonly { id: string; title: string; Page: ComponentType<HelpLocation> }[] = [
  { id: 'legend', title: 'Colours and symbols', Page: Symbols },
  { id: 'shortcuts', title: 'Keyboard shortcuts', Page: Shortcuts },
  { id: 'glossary', title: 'Glossary', Page: Glossary },
];

/** The Help dialog's contents: the list of pages beside the open one. */
export function Help(location: HelpLocation): ReactNode {
  const { page, anchor } = resolveLocation(location);
  const Page = referencePages.find(({ id }) => id === page)?.Page ?? ManualPage;
  const pageButton = ({ id, title }: { id: string; title: string }): ReactNode => (
    <button
      key={id}
      type="button"
      className="menu-item"
      aria-current={id === page ? 'page' : undefined}
      onClick={() => openHelp({ page: id })}
    >
      {title}
    </button>
  );
  return (
    <div className="help">
      <nav aria-label="Help pages">
        {manualPages.map(pageButton)}
        <h3>Reference</h3>
        {referencePages.map(pageButton)}
        <a
          className="menu-item"
          href={new URL('licences.txt', siteUrl()).href}
          target="_blank"
          rel="noreferrer"
        >
          Licences
        </a>
      </nav>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard */}
      <article key={page} tabIndex={0}>
        <Page page={page} anchor={anchor} />
      </article>
    </div>
  );
}
