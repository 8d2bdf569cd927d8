import { type ChangeEvent, type ClipboardEvent, type KeyboardEvent, useState } from 'react';
import { checkValue } from '../engine/contract/values.ts';
import type { WorldDial } from '../store/dials.ts';
import { useControls } from './context.ts';

/** Signs that stand in the field: a browser takes seconds to lay out millions. */
const SHOWN_AT_MOST = 20_000;

/** A text of several lines, such as a table or a graph: typed, pasted or taken from a file. A long one is only replaced, as a whole. */
export function Lines({ dial: { path, param, value, part }, atMost }: { dial: WorldDial; atMost: number }) {
  const { changing, store } = useControls();
  const [draft, setDraft] = useState<string | null>(null);
  const text = String(value);
  const isShown = text.length <= SHOWN_AT_MOST;
  const refuse = (came: string): void =>
    store.setState({ trouble: `${param.label}: ${came}; expected a text of at most ${atMost} characters.` });
  const take = (next: string | null): void => {
    if (next !== null && next.length > atMost)
      return store.setState({ trouble: checkValue(param, next, param.label) ?? '' });
    if (next !== null && next !== text) changing.turn(path, next);
    setDraft(null);
  };
  const onPaste = (event: ClipboardEvent): void => {
    const pasted = event.clipboardData.getData('text');
    if (pasted === '' || (isShown && pasted.length <= SHOWN_AT_MOST)) return;
    event.preventDefault();
    take(pasted);
  };
  const onFile = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    const file = target.files?.[0];
    if (!file) return;
    // A character takes three bytes at most.
    if (file.size > 3 * atMost) refuse(`${file.size} bytes`);
    else file.text().then(take, () => refuse('a file that cannot be read'));
    target.value = '';
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && draft === null) return;
    // No key here is a shortcut; Escape leads back to the old text, and not through the door.
    event.stopPropagation();
    if (event.key === 'Escape') setDraft(null);
  };
  return (
    <>
      <textarea
        className="typed"
        rows={2}
        spellCheck={false}
        aria-label={`${param.label}, ${part.label}, as text`}
        readOnly={!isShown}
        value={
          isShown ? (draft ?? text) : `${text.length.toLocaleString('en')} characters. Paste to replace them.`
        }
        onChange={({ target }) => setDraft(target.value)}
        onBlur={() => take(draft)}
        onPaste={onPaste}
        onKeyDown={onKeyDown}
      />
      <p className="dial-ends">
        <label className="open-log">
          From a file
          <input type="file" className="unseen" onChange={onFile} />
        </label>
        {draft !== null && 'Leave the field to use it'}
      </p>
    </>
  );
}
