import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { allowSingleKeys, allowsSingleKeys, settingsStore } from '../common/store/singleKeys.ts';

/** For each group, the actions and their alternative keys. */
const shortcuts: Record<string, Record<string, readonly string[]>> = {
  Everywhere: {
    Search: ['/', 'Ctrl+K'],
    Help: ['?', 'F1'],
    'Close a dialog or clear the selection': ['Esc'],
  },
  Playback: {
    'Play or pause': ['Space'],
    'Step one event forward': ['.'],
    'Step one event back': [','],
    Reset: ['R'],
  },
  Playground: {
    'Switch view': ['1–7'],
    'Enlarge the view': ['F'],
    'Keep the run for comparison': ['P'],
    'Make the headline be about the next design': ['D'],
    Undo: ['Ctrl+Z'],
    Redo: ['Ctrl+Shift+Z'],
    'Open a file': ['Ctrl+O'],
    Save: ['Ctrl+S'],
  },
  Lessons: {
    'Reveal the answer, or go to the next step': ['Page Down', '→'],
    'Previous step': ['Page Up', '←'],
  },
  Presenting: {
    'Show the QR code': ['Q'],
    'Blank the screen': ['B'],
    'Play or pause, outside a lesson': ['Page Down'],
    'Reset, outside a lesson': ['Page Up'],
    Exit: ['Esc'],
  },
};

export function Shortcuts(): ReactNode {
  const isOn = useStore(settingsStore, allowsSingleKeys);
  return (
    <>
      <h1>Keyboard shortcuts</h1>
      <p>On macOS, use Command in place of Ctrl.</p>
      <label>
        <input type="checkbox" checked={isOn} onChange={({ target }) => allowSingleKeys(target.checked)} />{' '}
        Use single-key shortcuts, such as R, / and Space
      </label>
      {Object.entries(shortcuts).map(([group, actions]) => (
        <section key={group}>
          <h2>{group}</h2>
          <dl>
            {Object.entries(actions).map(([action, keys]) => (
              <div key={action}>
                <dt>
                  {keys.map((key) => (
                    <kbd key={key}>{key}</kbd>
                  ))}
                </dt>
                <dd>{action}</dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
    </>
  );
}
