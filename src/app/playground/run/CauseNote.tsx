import { type ReactNode, useMemo } from 'react';
import { hasKnownCause, nameCause } from '../../../findings/runs/cause.ts';
import { usePlayground } from '../context.ts';
import { useSnapshot } from '../result/useSnapshot.ts';
import './causeNote.css';

/** Why a run gets its result, in large type. `run` is 0 for the current run. */
export function CauseNote({ run }: { run: number }): ReactNode {
  const catalog = usePlayground('catalog');
  const latest = usePlayground('document');
  const snapshot = useSnapshot();
  const document = snapshot?.document ?? latest;
  const isKnown = useMemo(() => hasKnownCause(catalog, document, run), [catalog, document, run]);
  if (!isKnown) return null;
  const note = snapshot && nameCause(catalog, snapshot, run);
  return (
    <span className="playground-cause" data-bad={note?.isBad}>
      {note?.text}
    </span>
  );
}
