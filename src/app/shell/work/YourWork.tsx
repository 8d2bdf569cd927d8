import { Copy, Download, Pencil, Trash2 } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { formatCount } from '../../common/format.ts';
import { announce } from '../../common/store/announce.ts';
import { closeDialog, dialogStore } from '../../common/store/dialogs.ts';
import { showError } from '../../common/store/errors.ts';
import { navigate } from '../../common/store/route.ts';
import { backupStore } from '../../common/store/work/backup.ts';
import {
  deleteItem,
  emptyDeleted,
  isUnsaved,
  restoreItem,
  type WorkRow,
} from '../../common/store/work/collection.ts';
import { itemStore, keyOf, unsavedStore } from '../../common/store/work/items.ts';
import { errorText } from '../../../engine/contract/values.ts';
import { chooseFile } from '../../common/chooseFile.ts';
import { openInPlayground, openOwnFiles, readOwnFormat } from '../../common/store/handover.ts';
import { DownloadAll } from './DownloadAll.tsx';
import { adoptStrays, canDuplicate, duplicateItem, renameItem, selectItem } from './store/actions.ts';
import { describeRow, listWork, matchesQuery } from './store/rows.ts';
import './work.css';

/** Rows are added in pages, so that a long list opens at once. */
const PAGE_ROWS = 50;
/** A shorter list needs no filter. */
const MIN_FILTERED_ROWS = 10;
/** As in the form that edits a title on its page. */
const MAX_TITLE_LENGTH = 120;

function Name({ row: { title, link, item } }: { row: WorkRow }): ReactNode {
  if (!link || item.deletedAt) return <strong>{title}</strong>;
  return (
    <a
      href={`#${link}`}
      onClick={(event) => {
        selectItem(item);
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        // The browser would ignore a link to the present address.
        event.preventDefault();
        closeDialog();
        navigate(link);
      }}
    >
      {title}
    </a>
  );
}

/** Enter or a click elsewhere renames the item, and Escape leaves it. An empty name brings its title back. */
function NameField({ row: { item, title }, onClose }: { row: WorkRow; onClose(): void }): ReactNode {
  return (
    <input
      // oxlint-disable-next-line jsx-a11y/no-autofocus -- the user has just asked for this field
      autoFocus
      className="input"
      aria-label="Name"
      defaultValue={title}
      maxLength={MAX_TITLE_LENGTH}
      onFocus={({ target }) => target.select()}
      onBlur={({ target: { value } }) => {
        if (value !== title) renameItem(item, value.trim());
        onClose();
      }}
      onKeyDown={(event) => {
        if (!['Enter', 'Escape'].includes(event.key) || event.nativeEvent.isComposing) return;
        // Escape would close the dialog, and Enter would press the button that gets the focus.
        event.preventDefault();
        if (event.key === 'Escape') event.currentTarget.value = title;
        event.currentTarget.closest('li')?.querySelector('button')?.focus();
      }}
    />
  );
}

function Row({ row }: { row: WorkRow }): ReactNode {
  const { item, title } = row;
  const [isRenaming, setRenaming] = useState(false);
  const [error, setError] = useState('');
  const isAtRisk = useStore(unsavedStore, () => isUnsaved(item));
  const showCause = (cause: unknown): void => setError(errorText(cause));
  const action = (label: string, icon: ReactNode, run: () => void): ReactNode => (
    <button
      type="button"
      className="icon-button"
      aria-label={`${label} ${title}`}
      title={label}
      // The first click can move the rows, so that a double click's second lands on another item.
      onClick={({ detail }) => detail <= 1 && run()}
    >
      {icon}
    </button>
  );
  return (
    <li>
      <div className="work-text">
        {isRenaming ? <NameField row={row} onClose={() => setRenaming(false)} /> : <Name row={row} />}
        <p className="muted">{describeRow(row)}</p>
        {(error || isAtRisk) && (
          <p className="control-error">{error || 'Not saved. Download it to keep it.'}</p>
        )}
      </div>
      {!item.deletedAt && !row.isDamaged && action('Rename', <Pencil />, () => setRenaming(true))}
      {!item.deletedAt &&
        canDuplicate(row) &&
        action('Duplicate', <Copy />, () => void duplicateItem(row).catch(showCause))}
      {action('Download', <Download />, () => void row.download().catch(showCause))}
      {item.deletedAt ? (
        <button
          type="button"
          className="button"
          aria-label={`Restore ${title}`}
          onClick={() => restoreItem(item)}
        >
          Restore
        </button>
      ) : (
        action('Delete', <Trash2 />, () => {
          deleteItem(item);
          announce(`Deleted “${title}”.`);
        })
      )}
    </li>
  );
}

/** A row that has just been deleted keeps its place, so that a second click cannot hit the next row. */
function DeletedRow({ row: { item, title } }: { row: WorkRow }): ReactNode {
  return (
    <li>
      <p className="work-text muted">Deleted “{title}”.</p>
      {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- it replaces the button that had the focus */}
      <button type="button" className="button" autoFocus onClick={() => restoreItem(item)}>
        Undo
      </button>
    </li>
  );
}

function Rows({ rows, offersUndo }: { rows: readonly WorkRow[]; offersUndo: boolean }): ReactNode {
  const [count, setCount] = useState(PAGE_ROWS);
  return (
    <>
      <ul className="work-rows">
        {rows.slice(0, count).map((row) => {
          const Item = offersUndo && row.item.deletedAt ? DeletedRow : Row;
          return <Item key={keyOf(row.item)} row={row} />;
        })}
      </ul>
      {rows.length > count && (
        <button type="button" className="button" onClick={() => setCount(2 * count)}>
          Show more
        </button>
      )}
    </>
  );
}

function Folded({
  label,
  count,
  children,
}: {
  label: string;
  count: number;
  children: ReactNode;
}): ReactNode {
  const [isOpen, setOpen] = useState(false);
  if (count === 0) return null;
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        {label} ({count})
      </summary>
      {isOpen && children}
    </details>
  );
}

/** Opens a file of Your work into the list, and any other file in its place. */
async function openChosen(file: File): Promise<void> {
  if ((await readOwnFormat(file)) !== 'murmuration-work') closeDialog();
  if (!(await openOwnFiles([file]))) openInPlayground(file);
}

function Transfer({ hasItems }: { hasItems: boolean }): ReactNode {
  const [error, setError] = useState('');
  function attempt(act: () => Promise<void>): void {
    setError('');
    // Notices lie behind an open dialog.
    act().catch((cause) => (dialogStore.getState().dialog ? setError(errorText(cause)) : showError(cause)));
  }
  return (
    <div className="work-transfer">
      {hasItems && <DownloadAll attempt={attempt} />}
      <button
        type="button"
        className="button"
        onClick={() => chooseFile((file) => attempt(() => openChosen(file)))}
      >
        Open a file
      </button>
      {error && (
        <p className="control-error" role="alert">
          {error}
        </p>
      )}
    </div>
  );
}

/** Everything that the user has made in this browser, newest first. */
export function YourWork(): ReactNode {
  const all = listWork(useStore(itemStore));
  const [openedAt] = useState(Date.now);
  const [{ isOffered }] = useState(backupStore.getState);
  const [query, setQuery] = useState('');
  // A blocked database has nothing to adopt.
  useEffect(() => void adoptStrays().catch(() => null), []);
  const rows = all.filter((row) => matchesQuery(row, query));
  const listed = rows.filter(({ item }) => (item.deletedAt ?? openedAt) >= openedAt);
  const minor = listed.filter(({ tag }) => tag === 'minor');
  const deleted = rows.filter(({ item }) => item.deletedAt);
  return (
    <div className="work">
      <p className="muted">
        {all.length === 0 && 'Nothing yet. '}Your scenarios, programs, lessons and answers are saved as you
        go, in this browser only{isOffered && ', which may erase them'}. Download all keeps a copy, which
        another browser can open.
      </p>
      <Transfer hasItems={all.length > 0} />
      {all.length >= MIN_FILTERED_ROWS && (
        <input
          className="input"
          type="search"
          aria-label="Filter"
          placeholder="Filter"
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
      )}
      <Rows rows={listed.filter(({ tag }) => tag !== 'minor')} offersUndo />
      <Folded label="Small changes" count={minor.length}>
        <Rows rows={minor} offersUndo />
      </Folded>
      <Folded label="Deleted" count={deleted.length}>
        <Rows rows={deleted} offersUndo={false} />
        <button
          type="button"
          className="button"
          onClick={() => emptyDeleted(deleted.map(({ item }) => item))}
        >
          Erase {formatCount(deleted.length, 'item')} for good
        </button>
      </Folded>
    </div>
  );
}
