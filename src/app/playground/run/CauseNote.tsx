import { type ReactNode, useMemo } from 'react';
import { runsOf } from '../../../findings/document/designs.ts';
import { hasKnownCause, nameCause } from '../../../findings/runs/cause.ts';
import { usePlayground } from '../context.ts';
import { useSnapshot } from '../result/useSnapshot.ts';
import './causeNote.css';

/** Whether every run has a note. One over only some of the pictures would read as the difference between them. */
export function useHasCause(): boolean {
  const catalog = usePlayground('catalog');
  const latest = usePlayground('document');
  const document = useSnapshot()?.document ?? latest;
  return useMemo(
    () => runsOf(document).every((_, one) => hasKnownCause(catalog, document, one)),
    [catalog, document],
  );
}

/** Why a run gets its result, in large type. `run` is 0 for the current run. */
export function CauseNote({ run }: { run: number }): ReactNode {
  const catalog = usePlayground('catalog');
  const latest = usePlayground('document');
  const snapshot = useSnapshot();
  if (!useHasCause() || run > (snapshot?.document ?? latest).pinned.length) return null;
  const note = snapshot && nameCause(catalog, snapshot, run);
  return (
    <span className="playground-cause" data-bad={note?.isBad}>
      {note?.text}
    </span>
  );
}
