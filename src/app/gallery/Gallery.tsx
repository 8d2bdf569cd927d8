import { type ReactNode, useRef, useState } from 'react';
import { filterTopics, findTopic, type ItemKind, itemKinds } from '../../content/gallery/contents.ts';
import { formatCount } from '../common/format.ts';
import { useAsync } from '../common/useAsync.ts';
import { usePageTitle } from '../common/usePageTitle.ts';
import { describeCatalog } from '../session/client.ts';
import { RelatedLinks } from './RelatedLinks.tsx';
import { TopicSection, type TopicSectionProps } from './TopicSection.tsx';
import './gallery.css';

/** What the page lists, by the URL fragment that shows it. */
export const galleryViews = {
  examples: { label: 'All', kinds: itemKinds },
  findings: { label: 'Findings', kinds: [] },
  questions: { label: 'Questions', kinds: ['question'] },
} satisfies Record<string, { label: string; kinds: readonly ItemKind[] }>;

export type GalleryView = keyof typeof galleryViews;

interface GalleryProps extends Pick<TopicSectionProps, 'current' | 'renderProgress'> {
  view: GalleryView;
  /** A notice above the topics. */
  children?: ReactNode;
}

/** The Examples page: every topic's finding, examples, questions and lessons. */
export function Gallery({ view, current, renderProgress, children }: GalleryProps): ReactNode {
  usePageTitle('Examples');
  const [query, setQuery] = useState('');
  const list = useRef<HTMLDivElement>(null);
  // Only the filter needs the catalog, which starts the engine.
  const needsCatalog = query !== '';
  const catalog = useAsync(String(needsCatalog), async () => (needsCatalog ? describeCatalog() : [])).value;
  const { kinds } = galleryViews[view];
  const shown = filterTopics(query, catalog, kinds);
  const counts = kinds.map((kind) => {
    const ids = new Set(shown.flatMap(({ contents }) => contents[kind].map(({ id }) => id)));
    return formatCount(ids.size, kind);
  });

  function showTopic(index: number): void {
    const heading = list.current?.querySelectorAll('h2')[index];
    heading?.focus({ preventScroll: true });
    heading?.scrollIntoView();
  }

  return (
    <div className="gallery" data-view={view}>
      <div className="gallery-index">
        <h1>Examples</h1>
        <div className="muted">
          Watch an example run, or predict the answer to a question and see it tested.
        </div>
        <nav className="segments" aria-label="Show">
          {Object.entries(galleryViews).map(([id, { label }]) => (
            <a key={id} href={`#${id}`} aria-current={id === view || undefined}>
              {label}
            </a>
          ))}
        </nav>
        <input
          type="search"
          className="input"
          aria-label="Filter examples"
          placeholder="Filter, such as “Raft”"
          value={query}
          onChange={(event) => {
            setQuery(event.target.value);
            list.current?.scrollTo(0, 0);
          }}
        />
        <nav className="gallery-topics" aria-label="Topics">
          {shown.map(({ topic }, index) => (
            <button key={topic.title} type="button" className="menu-item" onClick={() => showTopic(index)}>
              {topic.title}
            </button>
          ))}
        </nav>
        <p className="muted" role="status">
          {counts.join(', ') || formatCount(shown.length, 'finding')}
        </p>
      </div>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the findings have no link to scroll by */}
      <div key={view} ref={list} className="gallery-list" tabIndex={kinds.length === 0 ? 0 : undefined}>
        {children}
        {current && findTopic('example', current) && query === '' && (
          <section className="gallery-related" aria-label="Related">
            <p className="muted">Related to the open example</p>
            <RelatedLinks kind="example" id={current} />
          </section>
        )}
        {shown.map((match) => (
          <TopicSection
            key={match.topic.title}
            {...match}
            current={current}
            // A finding would give away the answers to guess.
            showsFinding={view !== 'questions'}
            renderProgress={renderProgress}
          />
        ))}
        {shown.length === 0 && (
          <p>
            Nothing matches “{query}”. Search, in the page’s header, also finds algorithms that have no
            example.
          </p>
        )}
      </div>
    </div>
  );
}
