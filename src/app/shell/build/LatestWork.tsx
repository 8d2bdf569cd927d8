import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { openYourWork } from '../../common/store/dialogs.ts';
import { itemStore } from '../../common/store/work/items.ts';
import { describeRow, listWork } from '../work/store/rows.ts';

const MAX_ROWS = 4;

/** The scenarios and programs that the user has changed last. */
export function LatestWork(): ReactNode {
  const rows = listWork(useStore(itemStore))
    .filter(({ item }) => !item.deletedAt && (item.kind === 'scenario' || item.kind === 'program'))
    .filter(({ link }) => link)
    .slice(0, MAX_ROWS);
  if (rows.length === 0) return null;
  return (
    <section className="build-latest" aria-label="Your latest work">
      <h2>Your latest work</h2>
      <ul>
        {rows.map((row) => (
          <li key={`${row.item.kind}:${row.item.id}`}>
            <a href={`#${row.link}`}>{row.title}</a> <span className="muted">{describeRow(row)}</span>
          </li>
        ))}
      </ul>
      <button type="button" className="link" onClick={openYourWork}>
        All of your work
      </button>
    </section>
  );
}
