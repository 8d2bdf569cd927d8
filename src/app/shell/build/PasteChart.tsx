import { type ReactNode, useEffect, useState } from 'react';
import { Dialog } from '../../common/Dialog.tsx';
import { showError } from '../../common/store/errors.ts';
import { offerPastedChart } from '../../common/store/flowcharts.ts';

const PLACEHOLDER = 'flowchart LR\n  Plan --> Write --> Review\n  Review -->|rejected| Write';

/** Takes a Mermaid chart as text, and opens it in the Playground. */
export function PasteChart({ onClose }: { onClose(): void }): ReactNode {
  const [text, setText] = useState('');
  const [isRefused, setRefused] = useState(false);
  useEffect(() => {
    // Opening the chart reports a failure.
    import('../../playground/preloadChart.ts').then(({ preloadChart }) => preloadChart()).catch(() => null);
  }, []);
  async function open(): Promise<void> {
    setRefused(!(await offerPastedChart(text)));
  }
  return (
    <Dialog title="Paste a Mermaid chart" onClose={onClose}>
      <form
        className="build-paste"
        onSubmit={(event) => {
          event.preventDefault();
          open().catch(showError);
        }}
      >
        <textarea
          className="input"
          aria-label="Mermaid chart"
          rows={10}
          spellCheck={false}
          placeholder={PLACEHOLDER}
          value={text}
          onChange={({ target }) => {
            setText(target.value);
            setRefused(false);
          }}
        />
        {isRefused && (
          <p role="alert">
            This is not a Mermaid chart. Its first line must begin with flowchart, graph or stateDiagram.
          </p>
        )}
        <button type="submit" className="button primary" disabled={text.trim() === ''}>
          Open
        </button>
      </form>
    </Dialog>
  );
}
