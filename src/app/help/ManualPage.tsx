import Markdown from 'markdown-to-jsx/react';
import { type ReactNode, useEffect, useState } from 'react';
import { fetchManualPage } from './store/manual.ts';
import { type HelpLocation, openHelp } from '../common/store/dialogs.ts';
import { helpElementId, useScrollToAnchor } from './anchors.ts';

interface ManualLinkProps {
  /** The page that contains the link. */
  page: string;
  href?: string;
  children?: ReactNode;
}

/** Links within the manual stay in Help; all others open a new tab, so that the run is not lost. */
function ManualLink({ page, href = '', children }: ManualLinkProps): ReactNode {
  // "page.md", "#anchor" or both.
  const match = /^(?:([\w-]+)\.md)?(?:#(.*))?$/.exec(href);
  // "../#address" is a place in the page itself, which may be an exported file.
  const url = href.startsWith('../#')
    ? href.slice('../'.length)
    : new URL(href, new URL(`docs/${page}.md`, location.href)).href;
  if (!match)
    return (
      <a href={url} target="_blank" rel="noreferrer">
        {children}
      </a>
    );
  return (
    <a
      href={url}
      onClick={(event) => {
        event.preventDefault();
        openHelp({ page: match[1] ?? page, anchor: match[2] });
      }}
    >
      {children}
    </a>
  );
}

/** An exported HTML file leaves the manual's pictures out, and shows their descriptions instead. */
function ManualImage({ src = '', alt = '' }: { src?: string; alt?: string }): ReactNode {
  const [hasFailed, setFailed] = useState(false);
  const isExportedFile = 'site' in document.documentElement.dataset;
  if (hasFailed || isExportedFile) return <em className="muted">Picture: {alt}</em>;
  return <img src={`./docs/${src}`} alt={alt} loading="lazy" onError={() => setFailed(true)} />;
}

/** Fetches a Markdown page of the manual, and shows it in Help. */
export function ManualPage({ page, anchor }: HelpLocation): ReactNode {
  const [content, setContent] = useState<string | Error | null>(null);
  useEffect(() => {
    fetchManualPage(page).then(setContent, setContent);
  }, [page]);
  useScrollToAnchor(content === null ? undefined : anchor);

  if (content === null) return <p className="muted">Loading…</p>;
  if (content instanceof Error) return <p role="alert">This page could not be loaded. {content.message}</p>;
  const overrides = {
    a: { component: ManualLink, props: { page } },
    img: ManualImage,
    table: { props: { className: 'table' } },
  };
  return (
    <Markdown options={{ disableParsingRawHTML: true, slugify: helpElementId, overrides }}>
      {content}
    </Markdown>
  );
}
