import { type KeyboardEvent, useState } from 'react';
import { checkValue } from '../engine/contract/values.ts';
import { readValue } from '../questions/words/dials.ts';
import type { WorldDial } from '../store/dials.ts';
import { useControls } from './context.ts';

/** The value of a dial, to be written over: so it takes any that its parameter does, beyond the ends of its curve too. */
export function Typed({ dial }: { dial: WorldDial }) {
  const { changing, store } = useControls();
  const { path, param, value, part } = dial;
  const [draft, setDraft] = useState<string | null>(null);
  // What is no number is named as it was typed.
  const wrong =
    draft === null
      ? null
      : (checkValue(param, readValue(param, draft), param.label)?.replace(
          'NaN',
          draft.slice(0, 40) || 'nothing',
        ) ?? null);
  const keep = (): void => {
    // What will not do stays, marked, and above stands what was expected.
    if (wrong) return store.setState({ trouble: wrong });
    if (draft !== null && draft !== dial.word(value)) changing.turn(path, readValue(param, draft));
    setDraft(null);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    if (event.key === 'Enter') keep();
    if (event.key !== 'Escape' || draft === null) return;
    // Back to the old value, and not through the door.
    event.stopPropagation();
    setDraft(null);
  };
  return (
    <input
      className="typed"
      maxLength={4000}
      aria-label={`${param.label}, ${part.label}, as text`}
      aria-invalid={wrong !== null}
      title={wrong ?? undefined}
      value={draft ?? dial.word(value)}
      size={Math.max(2, Math.min(24, (draft ?? dial.word(value)).length))}
      onChange={({ target }) => setDraft(target.value)}
      onFocus={({ target }) => target.select()}
      onBlur={keep}
      onKeyDown={onKeyDown}
    />
  );
}
