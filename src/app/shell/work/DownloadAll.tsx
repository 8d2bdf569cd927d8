import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { itemStore, keyOf } from '../../common/store/work/items.ts';
import { listEarlierLearners, listItemsOf } from '../../lessons/store/storedProgress.ts';
import { Checkbox } from '../../share/Checkbox.tsx';
import { downloadAll } from './store/actions.ts';
import { describeRow } from './store/rows.ts';

/** Saves all of Your work. On a shared computer, earlier learners may be other people, so each needs a tick. */
export function DownloadAll({ attempt }: { attempt: (act: () => Promise<void>) => void }): ReactNode {
  const items = useStore(itemStore);
  const earlier = listEarlierLearners(items);
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const [report, setReport] = useState('');
  async function download(): Promise<void> {
    const leftOut = earlier.filter(({ item }) => !ticked.includes(item.id));
    const theirs = new Set(leftOut.flatMap(({ item }) => listItemsOf(item.id)).map(keyOf));
    await downloadAll((item) => theirs.has(keyOf(item)));
    setReport(
      leftOut.length > 0 ? `The file leaves out ${leftOut.map(({ title }) => `“${title}”`).join(', ')}.` : '',
    );
  }
  return (
    <>
      <button type="button" className="button" onClick={() => attempt(download)}>
        Download all
      </button>
      {earlier.length > 0 && (
        <fieldset className="work-learners">
          <legend>Download all leaves out these earlier learners, unless you tick them:</legend>
          <div>
            {earlier.map((row) => (
              <Checkbox
                key={row.item.id}
                label={`${row.title} · ${describeRow(row)}`}
                checked={ticked.includes(row.item.id)}
                onChange={(isOn) =>
                  setTicked(isOn ? [...ticked, row.item.id] : ticked.filter((id) => id !== row.item.id))
                }
              />
            ))}
          </div>
          <p className="muted" role="status">
            {report}
          </p>
        </fieldset>
      )}
    </>
  );
}
