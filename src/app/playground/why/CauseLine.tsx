import { type ReactNode, useMemo } from 'react';
import { say, type Wording } from '../../../content/examples/finding.ts';
import { type GeneralNote, joinNote } from '../../../findings/general/note.ts';
import { changesMoreThanAxis } from '../../../findings/why/trials.ts';
import { useController, usePlayground } from '../context.ts';
import { Phrase } from '../headline/Phrase.tsx';
import { useSlidePart } from '../slideParts.ts';
import { type TrialsProps, useCauses } from './useCauses.ts';

interface CauseLineProps extends TrialsProps {
  note?: GeneralNote;
  /** A sentence that goes first. */
  preface?: Wording;
}

/** The words of the line under the headline, which lead to the panel. It is dimmed until those of new settings are known. */
export function CauseLine({ setup, isReady, note, preface }: CauseLineProps): ReactNode {
  const { store } = useController();
  const showsWhy = usePlayground('showsWhy');
  const due = setup && changesMoreThanAxis(setup) ? setup : undefined;
  const { line: change, isAwaited } = useCauses({ setup: due, isReady });
  const line = useMemo(() => {
    const rest = joinNote(note, due || !isReady ? change : undefined);
    return preface ? say`${preface}${rest.length > 0 && ' '}${rest}` : rest;
  }, [note, due, isReady, change, preface]);
  useSlidePart(
    'cause',
    useMemo(() => ({ wording: line, isBusy: isAwaited }), [line, isAwaited]),
  );
  if (line.length === 0) return null;
  return (
    <span data-stale={isAwaited}>
      <Phrase phrase={line} />
      <span className="cause-link">
        {' · '}
        <button
          type="button"
          className="link why-button"
          aria-label="Why? What each change did"
          aria-expanded={showsWhy}
          onClick={() => store.setState({ showsWhy: !showsWhy })}
        >
          Why?
        </button>
      </span>
    </span>
  );
}
