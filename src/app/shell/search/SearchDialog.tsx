import { type KeyboardEvent, type ReactNode, useEffect, useId, useMemo, useState } from 'react';
import { bringIntoView } from '../../common/hostPage.ts';
import type { SearchItem } from './store/items.ts';
import type { LoadedSearch } from './store/loadSearch.ts';
import { asksFirst } from '../../common/store/askFirst.ts';
import { closeDialog, openHelp } from '../../common/store/dialogs.ts';
import { navigate } from '../../common/store/route.ts';
import { Dialog } from '../../common/Dialog.tsx';
import './search.css';

const MAX_QUERY_LENGTH = 200;

function openItem({ target }: SearchItem): void {
  if (typeof target === 'object') return openHelp(target);
  closeDialog();
  if (typeof target === 'string') navigate(target);
  else target();
}

function statusText(index: LoadedSearch | null, query: string, count: number): string {
  if (!index) return 'Loading…';
  if (!index.isComplete) return 'Some content could not be loaded, so results may be missing.';
  if (count > 0) return '↑ ↓ to choose, Enter to open';
  if (query.trim() === '') return 'Try “Raft”, “learning rate” or “my database stops scaling”.';
  return `No results for “${query}”.`;
}

/** The field appears at once, so that no keystroke is lost while the index loads. */
export function SearchDialog({ demosOf }: { demosOf?: string }): ReactNode {
  const listId = useId();
  const [index, setIndex] = useState<LoadedSearch | null>(null);
  const [query, setQuery] = useState('');
  const [active, setActive] = useState(0);
  const results = useMemo(() => index?.search(query, demosOf) ?? [], [index, query, demosOf]);

  // A screen reader reads the active option only when it is another element, so each result needs its own.
  const idOf = (position: number): string =>
    `${listId}-${position}-${results[position].title.replaceAll(/\s/g, '-')}`;

  useEffect(() => {
    import('./store/loadSearch.ts')
      .then(({ loadSearch }) => loadSearch())
      .then(setIndex, () => setIndex({ search: () => [], isComplete: false }));
  }, []);

  const handleKey = (event: KeyboardEvent): void => {
    if (results.length === 0) return;
    if (event.key === 'Enter') openItem(results[active]);
    else if (event.key === 'ArrowDown') setActive((active + 1) % results.length);
    else if (event.key === 'ArrowUp') setActive((active + results.length - 1) % results.length);
    else return;
    event.preventDefault();
  };

  return (
    <Dialog title="Search" className="site-search" onClose={closeDialog}>
      <input
        data-autofocus
        className="input"
        role="combobox"
        aria-label="Search"
        aria-controls={listId}
        aria-expanded={results.length > 0}
        aria-activedescendant={results.length > 0 ? idOf(active) : undefined}
        placeholder="A question, an example, a parameter or an agent"
        maxLength={MAX_QUERY_LENGTH}
        value={query}
        onChange={(event) => {
          setQuery(event.target.value);
          setActive(0);
        }}
        onKeyDown={handleKey}
      />
      <div id={listId} role="listbox" aria-label="Results" hidden={results.length === 0}>
        {results.map((item, position) => (
          // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/interactive-supports-focus -- the input has the focus
          <div
            key={idOf(position)}
            id={idOf(position)}
            ref={position === active ? bringIntoView : undefined}
            role="option"
            aria-selected={position === active}
            onPointerMove={() => setActive(position)}
            onClick={() => openItem(item)}
          >
            <strong>{item.title}</strong>
            <span className="muted">{item.kind}</span>
            <p className="muted">{(asksFirst() ? item.withoutFinding : undefined) ?? item.description}</p>
          </div>
        ))}
      </div>
      <p className="muted" role="status">
        {statusText(index, query, results.length)}
      </p>
    </Dialog>
  );
}
